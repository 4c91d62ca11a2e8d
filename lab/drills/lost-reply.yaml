# yaml-language-server: $schema=schema.json
drill: lost-reply
title: A write is applied, but its reply is lost in a failover
lesson: |
  The active NameNode logs a write and steps down before it replies. The client cannot know whether the write was
  applied. If it repeats the call with the same client id and call id, the new active answers from its retry cache.
  With a new call id, a repeated create, rename or delete fails, because the first one succeeded.
steps:
  - name: hold
    at: 2s
    hold: lost-reply
  - after: {event: ReplyLost, plus: 3s, limit: 30s}
    heal: hold
expect:
  - {event: BecameActive, role: $standby, within: 35s}
  - failed: {atMost: 0}
