drill: siege
title: The cluster that strangers are let loose on; nothing of this is run but its files
lesson: None.
config:
  zoo: {4lw.commands.whitelist: "*", admin.enableServer: true, maxClientCnxns: 0}
steps:
  - wait: 1s
expect:
  - acknowledged: {atLeast: 1}
