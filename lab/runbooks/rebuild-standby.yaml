title: Rebuild a standby NameNode
when: >-
  A NameNode cannot start or cannot apply an edit, because its name directory is empty, incomplete or corrupt, and
  another NameNode is active. Do not run -format, and do not restart the active NameNode first.
impact: Writes are blocked while the image is saved and copied. Reads can stall while it is saved.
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
  - use: room-for-image
  - use: name-dirs-are-listed
  - use: active-block-pool
  - use: standby-has-no-other-namespace
backup:
  - {use: back-up-namenode, title: Back up the name directory of $ACTIVE_ID}
  - {use: stop-standby, title: 'Stop $STANDBY_ID, and back up its directories'}
  - use: back-up-erased-namenode
repair:
  - {use: suspend-failover, title: 'Save an image, and copy it to $STANDBY_ID'}
  - {use: copy-image, first: standby-has-no-other-namespace}
  - use: resume-failover
  - {use: start-namenode, title: Start $STANDBY_ID}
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
