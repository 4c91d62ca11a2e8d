id: failover
kind: live
title:
  en: Your first failover
  zh: 第一次故障转移
summary:
  en: How to ask haadmin for the states, switch NameNodes, kill the active with a script, and read the dashboard
  zh: 如何用 haadmin 查询状态、切换 NameNode、用脚本杀掉 active，并看懂仪表盘
start: running
intro:
  en: >-
    HDFS keeps its list of files in a NameNode. A highly available (HA) cluster has two: the active serves clients, and the
    standby is ready to take over, which is called a failover. You are on m1, the first of three hosts. nn1 runs here, and
    nn2 on m2. The lesson takes about 20 minutes. Feel free to break this cluster, but the shell is real.
  zh: HDFS 的文件目录保存在 NameNode 里。高可用（HA）集群有两个 NameNode：active 为客户端提供服务，standby 随时准备接管，接管的过程叫作故障转移（failover）。你现在位于三台主机中的 m1，nn1 就在这里，nn2 在 m2 上。本课大约需要 20 分钟。这个集群弄坏了也没关系，不过 shell 是真实的。

steps:
  - title: { en: Ask which NameNode is active, zh: 查询哪个 NameNode 是 active }
    text:
      en: "`hdfs haadmin` is the administrator's tool for HA. Ask it for the state of both NameNodes."
      zh: "`hdfs haadmin` 是管理 HA 的工具。用它查询两个 NameNode 的状态。"
    commands:
      - m1: hdfs haadmin -getAllServiceState
    typed: /haadmin .*-get(All)?ServiceState/
    question:
      prompt:
        en: A client sends a write to the standby. What happens?
        zh: 如果客户端把写请求发给了 standby，会怎样？
      choices:
        - { en: The standby forwards it to the active, zh: standby 把请求转发给 active }
        - { en: "The standby refuses it, and the client tries the other NameNode", zh: standby 拒绝请求，客户端改找另一个 NameNode }
        - { en: Both NameNodes apply it, zh: 两个 NameNode 都执行这次写入 }
      answer: 2
    hint:
      en: "`hdfs haadmin -getServiceState nn1` asks one NameNode. The options are case-sensitive."
      zh: "`hdfs haadmin -getServiceState nn1` 只查询一个 NameNode。注意选项区分大小写。"
    done:
      en: Only the active serves clients. A client knows both addresses, and tries them in turn.
      zh: 只有 active 为客户端提供服务。客户端知道两个地址，会轮流尝试。

  - title: { en: Write a file, zh: 写入一个文件 }
    text:
      en: Store something that has to survive the failovers. The command names no NameNode.
      zh: 写入一个文件，稍后看看它能否挺过故障转移。命令里不用指定 NameNode。
    commands:
      - m1: echo hello | hdfs dfs -put - /hello.txt
    goal: [/hello.txt written]
    hint:
      en: The lone `-` makes `-put` read standard input. The file must be /hello.txt and must not be empty; `-put -f` overwrites it.
      zh: 单独的 `-` 表示从标准输入读取。文件必须是 /hello.txt，且不能为空；`-put -f` 可以覆盖已有文件。
    done:
      en: The contents are on the DataNodes. The active has also recorded the change on the three JournalNodes, from which the standby reads it.
      zh: 文件内容存放在 DataNode 上。active 还把这次改动记到了三个 JournalNode 上，standby 会从那里读取。

  - title: { en: Fail over gracefully, zh: 平滑切换 }
    text:
      en: Before maintenance on m1, an administrator moves the active role away. Name the present active first, and then the new one.
      zh: 维护 m1 之前，管理员会先把 active 角色切走。先写现在的 active，再写新的 active。
    commands:
      - m1: hdfs haadmin -failover nn1 nn2
    goal: [nn2 active]
    await: [nn1 standby]
    hint:
      en: Both NameNodes must be running. Afterwards, `hdfs haadmin -getAllServiceState` shows the new states.
      zh: 两个 NameNode 都必须在运行。切换之后，可以用 `hdfs haadmin -getAllServiceState` 查看新的状态。
    done:
      en: nn1 became standby, and only then did nn2 become active. Each NameNode has a failover controller (ZKFC), and the one that holds a lock in ZooKeeper makes its NameNode active.
      zh: nn1 先转为 standby，之后 nn2 才成为 active。每个 NameNode 旁边都有一个故障转移控制器（ZKFC），哪个 ZKFC 持有 ZooKeeper 里的锁，它的 NameNode 就是 active。
    mistakes:
      - typed: -transitionTo
        failed: true
        text:
          en: With automatic failover, the ZKFCs decide who is active, so haadmin refuses a manual transition. Use `-failover`, which asks them.
          zh: 启用自动故障转移后，由 ZKFC 决定谁是 active，所以 haadmin 拒绝手动转换。请使用 `-failover`，它会请 ZKFC 来完成切换。

  - title: { en: Crash the active, zh: 让 active 崩溃 }
    text:
      en: >-
        A crash gives no warning. `ssh m2 jps` lists the daemons on m2, each after its process ID. Kill the NameNode there.
        The second line finds its ID for you.
      zh: 崩溃不会事先通知。`ssh m2 jps` 会列出 m2 上的进程，每行开头是进程号。请杀掉其中的 NameNode。第二行命令会替你找到进程号。
    commands:
      - m1: ssh m2 jps
      - m1: ssh m2 kill -9 $(ssh m2 jps | awk '/ NameNode/ {print $1}')
    goal: [not nn2 running]
    await: [nn1 active]
    hint:
      en: Pass the number in front of NameNode to `ssh m2 kill -9`. Leave the DFSZKFailoverController, which is the ZKFC, running.
      zh: 把 NameNode 前面的数字传给 `ssh m2 kill -9`。DFSZKFailoverController 就是 ZKFC，不要停掉它。
    done:
      en: nn1 is active again, and you typed no failover. The ZKFC on m2 noticed the crash and released the lock, and the ZKFC on m1 took it.
      zh: 你没有输入任何切换命令，nn1 又成了 active。m2 上的 ZKFC 发现崩溃后释放了锁，m1 上的 ZKFC 拿到了它。
    mistakes:
      - when: [nn2 active, not nn1 running]
        text:
          en: That was the standby, so there is no failover. Start it again with `ssh m1 hdfs --daemon start namenode`, and then kill the one on m2.
          zh: 你杀掉的是 standby，所以不会发生故障转移。请用 `ssh m1 hdfs --daemon start namenode` 重新启动它，再去杀 m2 上的那个。

  - title: { en: Read the file back, zh: 读回文件 }
    text:
      en: The active has changed twice since you wrote the file. Is it still there?
      zh: 写入文件之后，active 已经换了两次。文件还在吗？
    commands:
      - m1: hdfs dfs -cat /hello.txt
    typed: /-(cat|text|head|tail) .*hello.txt/
    question:
      prompt:
        en: Next, you start nn2 again. Which state will it have?
        zh: 接下来你要重新启动 nn2。它会是什么状态？
      choices:
        - { en: "Active, because it was active when it crashed", zh: active，因为它崩溃时是 active }
        - { en: "Standby, because nn1's ZKFC holds the lock", zh: standby，因为锁在 nn1 的 ZKFC 手里 }
      answer: 2
    hint:
      en: The client finds the active by itself.
      zh: 客户端会自己找到 active。
    done:
      en: Nothing was lost. Before it serves, a new active reads the remaining changes from the JournalNodes.
      zh: 数据没有丢。新的 active 在对外服务之前，会先从 JournalNode 读完剩余的改动。

  - title: { en: Bring nn2 back, zh: 让 nn2 重新加入 }
    text:
      en: With one NameNode left, the cluster cannot survive another crash.
      zh: 只剩一个 NameNode，集群经不起下一次崩溃。
    commands:
      - m1: ssh m2 hdfs --daemon start namenode
    goal: [nn2 running]
    await: [nn2 standby]
    hint:
      en: nn2 still has its metadata. Never format it.
      zh: nn2 的元数据还在，千万不要格式化。
    done:
      en: A NameNode always starts as standby, and HDFS does not fail back by itself.
      zh: NameNode 启动时总是 standby，HDFS 也不会自动切回。

  - title: { en: Kill the active with your own script, zh: 用自己的脚本杀掉 active }
    text:
      en: >-
        Write a script that kills the active NameNode, on whichever host it is. It can ask haadmin for the host, and then
        do what you did in step 4. `halab kill-active` runs your script while a client writes, measures the outage, and
        starts the killed NameNode again. Use any editor.
      zh: 写一个脚本，不论 active NameNode 在哪台主机上，都能把它杀掉。脚本可以先用 haadmin 查出主机，再照第 4 步去做。`halab kill-active` 会一边让客户端写入，一边运行你的脚本，测出中断时间，最后重新启动被杀掉的 NameNode。用任意编辑器即可。
    commands:
      - m1: vi kill.sh
      - m1: halab kill-active --with 'bash kill.sh'
    typed: /kill-active .*--with/
    question:
      prompt:
        en: The client kept writing during the outage. What does the line Writes report?
        zh: 中断期间客户端一直在写入。报告里的 Writes 一行说明了什么？
      choices:
        - { en: Every write that HDFS had acknowledged is still there, zh: HDFS 确认过的写入全都还在 }
        - { en: The writes of the last second before the kill are lost, zh: 被杀之前最后一秒的写入丢失了 }
        - { en: The standby acknowledged the writes meanwhile, zh: 这段时间的写入由 standby 确认 }
      answer: 1
    hint:
      en: >-
        Two lines are enough. The first is `host=$(hdfs haadmin -getAllServiceState | awk -F: '/active/ {print $1}')`.
        The second is the kill of step 4, with `$host` in place of m2. Without an editor, type `cat > kill.sh`, then the
        lines, then Ctrl-D.
      zh: >-
        两行就够了。第一行是 `host=$(hdfs haadmin -getAllServiceState | awk -F: '/active/ {print $1}')`。第二行是第 4 步的 kill 命令，把 m2 换成 `$host`。没有编辑器时，可以输入 `cat > kill.sh`，逐行输入内容后按 Ctrl-D。
    done:
      en: HDFS acknowledges a write only after a majority of the JournalNodes has stored it. A client therefore waits during a failover, but loses nothing.
      zh: 只有过半的 JournalNode 保存了改动，HDFS 才会确认这次写入。所以故障转移期间客户端需要等待，但不会丢数据。

  - title: { en: Read the phases in the dashboard, zh: 在仪表盘里查看各个阶段 }
    text:
      en: >-
        The dashboard shows every daemon, and below them the phases of the last failover, with the time that each took.
        Note their order. The NameNode that was started again waits in safe mode for 30 seconds, and cannot take over meanwhile. Press `?` for the terms on the screen, and `q` to return here.
      zh: 仪表盘会显示所有进程，下方是上一次故障转移的各个阶段和各自的耗时。请留意它们的顺序。刚重新启动的 NameNode 会在安全模式中等待 30 秒，其间还不能接管。按 `?` 查看屏幕上的术语，按 `q` 回到这里。
    commands:
      - m1: halab dash
    typed: halab dash
    question:
      prompt:
        en: The other ZKFC has just taken the lock, in the phase `elect`. Which phase comes next?
        zh: 在 `elect` 阶段，另一个 ZKFC 刚刚拿到了锁。紧接着是哪个阶段？
      choices:
        - { en: "`serve`: the new active acknowledges a write", zh: "`serve`：新的 active 确认第一次写入" }
        - { en: "`catch up`: the new active applies the remaining changes", zh: "`catch up`：新的 active 应用剩余的改动" }
        - { en: "`fence`: the old active is prevented from serving", zh: "`fence`：确保旧的 active 不再提供服务" }
      answer: 3
    hint:
      en: If the dashboard shows no failover, run `halab kill-active` and open it again.
      zh: 如果仪表盘里没有故障转移，请先执行 `halab kill-active`，再重新打开它。
    done:
      en: A NameNode that does not answer may only be slow. The ZKFC therefore fences it before it promotes its own, so that the two are not active at once.
      zh: 没有应答的 NameNode 也可能只是太慢。所以 ZKFC 要先隔离（fence）它，再提升自己的 NameNode，免得两个同时提供服务。

outro:
  en: >-
    You have used haadmin, a script that kills the active, and the dashboard. Outside a lesson, `halab up` starts the same
    cluster. To repair a broken one, continue with `halab learn repair`; to see how ZooKeeper works, with `halab learn znodes`.
  zh: 你已经用过了 haadmin、杀掉 active 的脚本和仪表盘。在课程之外，`halab up` 可以启动同样的集群。想练习修复故障集群，请继续 `halab learn repair`；想了解 ZooKeeper 的原理，请继续 `halab learn znodes`。
