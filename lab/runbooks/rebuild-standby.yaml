title: Rebuild a standby NameNode
when: >-
  A NameNode cannot start or cannot apply an edit, because its name directory is empty, incomplete or corrupt, and
  another NameNode is active. Do not run -format, and do not restart the active NameNode first.
impact: None, unless the journal has a gap. Then writes fail while a new image is saved.
limits: {writes: blocked, promotions: 0}
variables:
  STANDBY_ID: The ID of the NameNode to rebuild, such as nn2
  BLOCK_POOL_ID: The blockpoolID of $ACTIVE_ID, which a precondition prints
choices: [STANDBY_ID]
preconditions:
  - use: active-is-active
  - use: active-rpc-is-right
  - {use: namenode-is-ready, on: active}
  - use: zkfc-runs-if-automatic
  - {use: room-for-image, on: namenodes}
  - use: active-block-pool
  - use: standby-has-no-other-namespace
  - use: active-has-every-edit
backup:
  - {use: stop-standby, title: Stop $STANDBY_ID}
repair:
  - {use: fetch-image, first: active-is-active, title: Fetch the image of $ACTIVE_ID}
  - use: note-needs-image
  - use: suspend-failover
    title: Only after exit code 6, save a new image, and fetch that
    if: &needs-image echo "$NEEDS_IMAGE" | grep -x yes
  - {use: save-image, if: *needs-image, only: needed}
  - {use: resume-failover, if: *needs-image}
  - {use: fetch-image, if: *needs-image, only: needed}
  - use: replace-name-dirs
    title: Swap the directories, and start $STANDBY_ID
    first: [standby-has-no-other-namespace, active-has-every-edit, incoming-has-namespace]
  - {use: restore-observers, on: standby}
check:
  - {use: namenode-is-ready, on: standby}
  - {use: zkfc-runs-if-automatic, on: standby}
rehearsal:
  about: A standby is stopped, and its name directories are deleted. It then refuses to start.
  cause:
    - stop: $standby
    - wipe: $standby
    - {start: $standby, fails: /exited|died/}
