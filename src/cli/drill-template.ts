/** What `halab drill new FILE` writes: a drill that runs as it stands, and says what else could be there. */
export function drillTemplate(name: string, schema: string): string {
  return `# yaml-language-server: $schema=${schema}
drill: ${name}
title: The active NameNode is killed        # one line
lesson: |
  Describe what this drill demonstrates.

topology: book          # or fast, the path of a topology or configuration directory, or {nameNodes: 3}
# profile: production   # the timers of the files. Default: fast on book, and your timers on your own files
# config: {hadoop: {ha.zookeeper.session-timeout.ms: 4000}, zoo: {tickTime: 500}}
# workload: {hdfs: {lanes: 2, every: 20ms, client: configured}, ensemble: {}}

# Steps run in order. A step starts immediately, "at" a time since the start, or "after" a step or a condition.
# Actions: kill, stop, start, restart, pause, resume, powerLoss, restorePower, net, disk, clock, expire, wipe, corrupt,
# dropSegment, heal, run, wait. Targets: nn1, m2, active, standby, active-zkfc, zk-leader, jn:minority and others.
# $active and $standby are the NameNodes that had those states at the start.
steps:
  - name: fault
    at: 2s
    kill: active
    for: 10s                               # restart it after this time
# - after: {event: BecameActive, role: $standby, plus: 1s}
#   net: {cut: {from: standby-zkfc, to: zookeeper, oneWay: true}}

# Expectations are checked from the first step on. Every drill also checks that no acknowledged write is lost and
# that two NameNodes never accept writes at the same time.
expect:
  - event: BecameActive
    role: $standby
    within: 5s
  - outage: {atMost: 6s}
  - {event: SessionExpired, never: true}
  - {state: {$standby: active, cluster: settled}, within: 30s}
`;
}
