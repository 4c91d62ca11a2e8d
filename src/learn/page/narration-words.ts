/** The sentences that explain a failover. Hadoop's own terms, such as active, epoch and ZKFC, are not translated. */
import { PHASE_SENTENCES, type PhaseSentences, type Sentence } from '../../account/sentences.js';
import { FAULT_TYPES, kindOf } from '../../base/fault-kinds/kinds.js';
import type { FaultType } from '../../base/fault.js';
import type {
  PictureCause,
  PictureProblem,
  PictureTakeover,
  PictureWait,
} from '../../dashboard/sim/picture-failover.js';
import type { FindingId } from '../../readiness/readiness.js';
import type { Language } from '../types.js';

type FaultSentence = (a: string, b: string) => string;

type State = PictureTakeover['state'];

export interface NarrationWords extends PhaseSentences {
  readonly overview: string;
  /** Shown until the first failover. */
  readonly basics: readonly (readonly [term: string, sentence: string])[];
  readonly legend: Readonly<Record<'writes' | 'lock' | 'awaiting' | 'used' | 'idle' | 'faulty', string>>;
  readonly titles: Readonly<Record<State, (pair: string, isGraceful: boolean) => string>>;
  /** The titles if the candidate is the old active itself. */
  readonly returns: Readonly<Record<'proceeding' | 'attempting' | 'finished', (id: string) => string>>;
  /** The titles of a problem that has caused no failover. */
  readonly problems: Readonly<Record<PictureProblem['effect'], string>>;
  readonly ensemble: Readonly<Record<'electing' | 'elected', (leader: string) => string>>;
  unaffected(active: string): string;
  readonly cause: string;
  readonly causes: Readonly<Record<Exclude<PictureCause['kind'], 'fault'>, (subject: string) => string>>;
  readonly faults: Readonly<Record<FaultType | 'isolation', FaultSentence>>;
  /** The label of another fault, and the sentences that follow it. */
  readonly holdup: string;
  readonly holdsUp: string;
  heldUp(step: string, time: string): string;
  stoppedWrites(time: string): string;
  readonly replaced: {
    stale(id: string): string;
    rejected(id: string, epoch: string, promised: string): string;
    unanswered(id: string): string;
  };
  readonly waits: Readonly<Record<PictureWait['kind'], (wait: Pick<PictureWait, 'role' | 'target'>) => string>>;
  /** A wait's short name. */
  readonly timers: Readonly<Record<PictureWait['kind'], string>>;
  attempt(number: number, limit: number): string;
  callout(timer: string, countdown: string): string;
  readonly left: Readonly<Record<'exactly' | 'about' | 'atMost', (time: string) => string>>;
  elapsed(time: string): string;
  readonly due: string;
  readonly overdue: string;
  readonly results: Readonly<Record<Exclude<State, 'proceeding'>, Sentence>>;
  readonly setbacks: Readonly<Record<'fencing' | 'promotion', (target: string, count: number) => string>>;
  waited(time: string): string;
  frozen(id: string): string;
  readonly obstacles: Readonly<Partial<Record<FindingId, string>>>;
  /** For findings that prevent nothing yet. */
  readonly risks: Readonly<Partial<Record<FindingId, string>>>;
  readonly otherObstacle: string;
  readonly all: string;
  list(items: readonly string[]): string;
  sentences(items: readonly string[]): string;
}

const faultSentences = (language: Language): Record<FaultType, FaultSentence> =>
  Object.fromEntries(FAULT_TYPES.map((type) => [type, kindOf({ type }).sentence[language]])) as Record<
    FaultType,
    FaultSentence
  >;

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

const ENGLISH: NarrationWords = {
  overview: 'How the cluster works',
  basics: [
    ['NameNodes', 'Only the active one accepts writes. A standby is ready to take over.'],
    ['JournalNodes', 'A write is acknowledged once a majority of them has stored it.'],
    ['ZKFCs', 'Each checks the health of its NameNode, and competes for a lock.'],
    ['ZooKeeper', 'It grants the lock to one ZKFC, which makes its NameNode active.'],
  ],
  legend: {
    writes: 'writes',
    lock: 'lock',
    awaiting: 'waiting',
    used: 'heartbeats',
    idle: 'idle',
    faulty: 'cut',
  },
  titles: {
    proceeding: (pair) => `Failing over ${pair}`,
    attempting: (pair) => `Trying to fail over ${pair}`,
    stuck: () => 'The failover is stuck',
    impossible: () => 'The failover cannot complete',
    possible: () => 'A failover may follow',
    leaderless: () => 'No failover can proceed now',
    none: () => 'No failover can happen',
    withdrawn: () => 'No failover was needed',
    finished: (pair, isGraceful) => `${isGraceful ? 'Graceful failover' : 'Failover'} ${pair}`,
  },
  returns: {
    proceeding: (id) => `Promoting ${id} again`,
    attempting: (id) => `Trying to promote ${id} again`,
    finished: (id) => `${id} became active again`,
  },
  problems: {
    none: 'No failover is needed',
    failover: 'The cluster could not fail over now',
    writes: 'HDFS cannot accept writes',
  },
  ensemble: {
    electing: () => 'The remaining ZooKeeper servers must elect a new leader.',
    elected: (leader) => `ZooKeeper elected ${leader} as its new leader.`,
  },
  unaffected: (active) => `${active} is still active.`,
  cause: 'Cause',
  causes: {
    killed: (id) => `${id} was killed.`,
    down: (id) => `${id} went down.`,
    aborted: (id) => `${id} aborted.`,
    paused: (id) => `${id} was frozen.`,
    silent: (id) => `${id} stopped answering.`,
    hostDown: (host) => `Host ${host} lost power.`,
    request: () => 'An operator requested the failover.',
    session: () => "The lock's ZooKeeper session ended.",
    unknown: () => 'It is not known.',
  },
  faults: {
    isolation: (a) => `${a} was isolated from the network.`,
    ...faultSentences('en'),
  },
  holdup: 'Delay',
  holdsUp: 'That holds up the failover.',
  heldUp: (step, time) => `That held up the ${step} phase for about ${time}.`,
  stoppedWrites: (time) => `That stopped writes for about ${time}.`,
  replaced: {
    stale: (id) => `${id} still acts as the active: it serves stale reads and cannot commit edits.`,
    rejected: (id, epoch, promised) =>
      `${id} aborted: it wrote with its outdated epoch ${epoch}, and the JournalNodes had promised epoch ${promised}.`,
    unanswered: (id) => `${id} aborted: no majority of the JournalNodes acknowledged its last write.`,
  },
  ...PHASE_SENTENCES,
  waits: {
    'health-check': ({ role, target }) => `${role} is waiting for ${target} to answer a health check.`,
    'thread-dump': ({ role, target }) => `${role} is waiting for a thread dump of ${target}.`,
    'graceful-fence': ({ role, target }) => `${role} is trying to ask ${target} to become standby.`,
    'fence-method': ({ role, target }) => `${role} is running a fencing method against ${target}.`,
    activation: ({ role, target }) => `${role} is waiting for ${target} to become active.`,
    'rejoin-election': ({ role }) => `${role} is pausing before it rejoins the election.`,
    'journal-quorum': ({ role }) => `${role} is waiting for a majority of the JournalNodes.`,
    'leader-contact': ({ role }) => `${role} is waiting to hear from its ZooKeeper leader.`,
    'safe-mode': ({ role }) => `${role} accepts no writes until it leaves safe mode.`,
    election: () => 'ZooKeeper must first elect a leader.',
    session: ({ target }) => `ZooKeeper gets no heartbeats from ${target}, and waits for its session to expire.`,
    lock: ({ target }) => `${target} still holds the lock.`,
  },
  timers: {
    'health-check': 'Health check',
    'thread-dump': 'Thread dump',
    'graceful-fence': 'Graceful fencing',
    'fence-method': 'Fencing method',
    activation: 'Promotion',
    'rejoin-election': 'Pause',
    'journal-quorum': 'Journal quorum',
    'leader-contact': 'Leader timeout',
    'safe-mode': 'Safe mode',
    election: 'Leader election',
    session: 'Session timeout',
    lock: 'Lock',
  },
  attempt: (number, limit) => `This is attempt ${number} of ${limit}.`,
  callout: (timer, countdown) => `${timer}: ${countdown}`,
  left: {
    exactly: (time) => `${time} left`,
    about: (time) => `about ${time} left`,
    atMost: (time) => `at most ${time} left`,
  },
  elapsed: (time) => `${time} so far`,
  due: 'due now',
  overdue: 'overdue',
  results: {
    attempting: () => 'A fault may keep it from completing.',
    stuck: () => 'No attempt has succeeded so far.',
    impossible: () => 'No attempt can succeed without a repair.',
    possible: () => 'It is not certain that another NameNode will take over.',
    leaderless: () => 'The lock cannot move until ZooKeeper has a leader.',
    none: () => 'No NameNode can take over without a repair or a command.',
    withdrawn: ({ from }) => `The fault ended in time, so ${from} stayed active.`,
    finished: ({ from, to }) => (from === to ? 'No other NameNode took over.' : `${to} took over.`),
  },
  setbacks: {
    fencing: (target, count) =>
      `Fencing of ${target} has failed ${times(count)}, and no NameNode is promoted without it.`,
    promotion: (target, count) => `The promotion of ${target} has failed ${times(count)}.`,
  },
  waited: (time) => `This page's client waited ${time}.`,
  frozen: (id) => `A default Hadoop client stays blocked on ${id}: unlike this page's client, it has no RPC timeout.`,
  obstacles: {
    'no-standby': 'No standby is left. Repair one, so that it can take over.',
    'zookeeper-quorum': 'ZooKeeper has no working majority, so the lock cannot move.',
    'journal-quorum': 'A majority of the JournalNodes is not available.',
    'standby-unhealthy': 'The standby fails its health check, so it cannot take over.',
    'standby-storage': 'The standby cannot use its disk, so it cannot take over.',
    'standby-unreachable': 'The standby cannot reach the roles that it needs to take over.',
    'standby-zkfc': "The standby's ZKFC cannot take part in the election.",
    'active-rejects-writes': 'The active NameNode cannot accept writes.',
    'manual-failover': 'Automatic failover is off.',
    fencing: 'No fencing method can succeed.',
    'no-datanode': 'Too few DataNodes can store blocks.',
  },
  risks: {
    'zookeeper-degraded': 'ZooKeeper works as long as a majority of its servers does.',
    'journal-degraded': 'Writes succeed as long as a majority of the JournalNodes stores them.',
    'journal-out-of-sync': 'A JournalNode has missed edits, and rejoins when the edit log is next rolled.',
  },
  otherObstacle: 'The cluster is not ready for a failover. The dashboard below says why.',
  all: 'all hosts',
  list: (items) => items.join(', '),
  sentences: (items) => items.join(' '),
};

const CHINESE: NarrationWords = {
  overview: '集群如何工作',
  basics: [
    ['NameNode', '只有 active 节点接受写入，standby 节点随时准备接管。'],
    ['JournalNode', '一次写入要由过半数的 JournalNode 保存后才会被确认。'],
    ['ZKFC', '每个 ZKFC 检查自己的 NameNode 是否健康，并争夺同一把锁。'],
    ['ZooKeeper', '它只把锁交给一个 ZKFC，后者把自己的 NameNode 提升为 active。'],
  ],
  legend: { writes: '写入', lock: '锁', awaiting: '等待', used: '心跳', idle: '空闲', faulty: '已切断' },
  titles: {
    proceeding: (pair) => `正在故障转移 ${pair}`,
    attempting: (pair) => `正在尝试故障转移 ${pair}`,
    stuck: () => '故障转移卡住了',
    impossible: () => '故障转移无法完成',
    possible: () => '可能发生故障转移',
    leaderless: () => '暂时无法故障转移',
    none: () => '无法进行故障转移',
    withdrawn: () => '无需故障转移',
    finished: (pair, isGraceful) => `${isGraceful ? '优雅故障转移' : '故障转移'} ${pair}`,
  },
  returns: {
    proceeding: (id) => `正在重新提升 ${id}`,
    attempting: (id) => `正在尝试重新提升 ${id}`,
    finished: (id) => `${id} 重新成为 active`,
  },
  problems: { none: '无需故障转移', failover: '集群目前无法故障转移', writes: 'HDFS 无法接受写入' },
  ensemble: {
    electing: () => '其余的 ZooKeeper 服务器需要选出新的 leader。',
    elected: (leader) => `ZooKeeper 已选出 ${leader} 作为新的 leader。`,
  },
  unaffected: (active) => `${active} 仍是 active。`,
  cause: '起因',
  causes: {
    killed: (id) => `${id} 被杀死。`,
    down: (id) => `${id} 的进程终止了。`,
    aborted: (id) => `${id} 异常退出。`,
    paused: (id) => `${id} 被冻结。`,
    silent: (id) => `${id} 不再应答。`,
    hostDown: (host) => `主机 ${host} 断电。`,
    request: () => '管理员发起了主备切换。',
    session: () => '持锁的 ZooKeeper 会话结束了。',
    unknown: () => '原因不明。',
  },
  faults: {
    isolation: (a) => `${a} 被断网。`,
    ...faultSentences('zh'),
  },
  holdup: '延误',
  holdsUp: '故障转移因此受阻。',
  heldUp: (step, time) => `“${step}”阶段因此延误了约 ${time}。`,
  stoppedWrites: (time) => `写入因此中断了约 ${time}。`,
  replaced: {
    stale: (id) => `${id} 仍以 active 自居：它会返回过时的数据，但无法提交编辑日志。`,
    rejected: (id, epoch, promised) =>
      `${id} 已自行退出：它用过期的 epoch ${epoch} 写入，而 JournalNode 已承诺 epoch ${promised}。`,
    unanswered: (id) => `${id} 已自行退出：它的最后一次写入没有得到过半数 JournalNode 的确认。`,
  },
  steps: {
    detect: {
      name: '发现故障',
      current: ({ fromZkfc }) => `要等 ${fromZkfc} 发现故障，切换才会开始。`,
      ended: ({ fromZkfc }) => `${fromZkfc} 察觉异常，退出了选举。`,
    },
    expire: {
      name: '会话结束',
      current: ({ fromZkfc }) => `会话结束之前，锁仍归 ${fromZkfc} 所有。`,
      ended: ({ fromZkfc }) => `${fromZkfc} 的会话结束，锁随之释放。`,
    },
    elect: {
      name: '选举',
      current: () => '锁已空出，NameNode 健康的 ZKFC 都可以争夺。',
      ended: ({ toZkfc }) => `${toZkfc} 抢到了锁。`,
    },
    fence: {
      name: '隔离旧主',
      current: ({ from }) => `必须确保 ${from} 不再提供服务，以免脑裂。`,
      ended: ({ from }) => `已尝试隔离 ${from}。`,
    },
    recover: {
      name: '恢复日志',
      current: ({ to }) => `${to} 需要从 JournalNode 取得新的 epoch。`,
      ended: ({ to }) => `${to} 取得新的 epoch，JournalNode 从此拒绝旧 epoch 的写入。`,
    },
    catchUp: {
      name: '追赶日志',
      current: ({ to }) => `${to} 正在重放尚未读到的编辑日志。`,
      ended: ({ to }) => `${to} 重放剩余的编辑日志，成为 active。`,
    },
    serve: {
      name: '恢复服务',
      current: ({ to }) => `客户端还没有连上 ${to}。`,
      ended: ({ to }) => `${to} 确认了第一次写入。`,
    },
    demote: {
      name: '降级',
      current: ({ from, fromZkfc }) => `${fromZkfc} 请 ${from} 退为 standby。`,
      ended: ({ from, fromZkfc }) => `${from} 应 ${fromZkfc} 的请求退为 standby。`,
    },
    release: {
      name: '释放锁',
      current: ({ fromZkfc }) => `${fromZkfc} 正在交出锁。`,
      ended: ({ fromZkfc }) => `${fromZkfc} 主动交出了锁。`,
    },
    leave: {
      name: '退出选举',
      current: ({ fromZkfc }) => `${fromZkfc} 正在退出选举。`,
      ended: ({ fromZkfc }) => `健康检查没有失败，但 ${fromZkfc} 退出了选举。`,
    },
    announce: {
      name: '登记',
      current: ({ to }) => `正在把 ${to} 登记到 ZooKeeper 中。`,
      ended: ({ to, toZkfc }) => `${toZkfc} 把 ${to} 登记到 ZooKeeper 中，无需隔离。`,
    },
    retry: {
      name: '提升失败',
      current: ({ to }) => `${to} 未能成为 Active。`,
      ended: ({ to }) => `${to} 未能成为 Active，只能重新抢锁。`,
    },
  },
  aborted: ({ from }) => `${from} 等待 JournalNode 超时，随即自行退出。`,
  released: {
    expired: ({ fromZkfc }) => `${fromZkfc} 的会话超时，锁随之释放。`,
    closed: ({ fromZkfc }) => `${fromZkfc} 的会话被关闭，锁随之释放。`,
  },
  fenced: {
    obeyed: ({ by, target }) => `${target} 应 ${by} 的请求退为 standby。`,
    down: ({ by, target, method }) => `${target} 的进程已终止，无法应答，于是 ${by} 执行了隔离方法 ${method}。`,
    unconfirmed: ({ by, target, method }) => `${target} 没有确认已退为 standby，于是 ${by} 执行了隔离方法 ${method}。`,
  },
  waits: {
    'health-check': ({ role, target }) => `${role} 正在等待 ${target} 应答健康检查。`,
    'thread-dump': ({ role, target }) => `${role} 正在等待 ${target} 的线程转储。`,
    'graceful-fence': ({ role, target }) => `${role} 正在尝试请 ${target} 退为 standby。`,
    'fence-method': ({ role, target }) => `${role} 正在对 ${target} 执行隔离方法。`,
    activation: ({ role, target }) => `${role} 正在等待 ${target} 成为 active。`,
    'rejoin-election': ({ role }) => `${role} 稍候才会重新参加选举。`,
    'journal-quorum': ({ role }) => `${role} 正在等待过半数的 JournalNode 应答。`,
    'leader-contact': ({ role }) => `${role} 正在等待 ZooKeeper leader 的消息。`,
    'safe-mode': ({ role }) => `${role} 退出安全模式之前不接受写入。`,
    election: () => 'ZooKeeper 必须先选出 leader。',
    session: ({ target }) => `ZooKeeper 收不到 ${target} 的心跳，正在等待它的会话超时。`,
    lock: ({ target }) => `${target} 仍持有锁。`,
  },
  timers: {
    'health-check': '健康检查',
    'thread-dump': '线程转储',
    'graceful-fence': '优雅隔离',
    'fence-method': '隔离方法',
    activation: '提升',
    'rejoin-election': '暂缓参选',
    'journal-quorum': '等待多数派',
    'leader-contact': '等待 leader',
    'safe-mode': '安全模式',
    election: '选举 leader',
    session: '会话超时',
    lock: '锁',
  },
  attempt: (number, limit) => `这是第 ${number} 次尝试，最多 ${limit} 次。`,
  callout: (timer, countdown) => `${timer}：${countdown}`,
  left: { exactly: (time) => `还剩 ${time}`, about: (time) => `还剩约 ${time}`, atMost: (time) => `最多还剩 ${time}` },
  elapsed: (time) => `已等待 ${time}`,
  due: '即将到期',
  overdue: '已超过时限',
  results: {
    attempting: () => '现有的故障可能使它无法完成。',
    stuck: () => '至今没有一次尝试成功。',
    impossible: () => '不进行修复，任何尝试都不会成功。',
    possible: () => '还不能确定是否会有其他 NameNode 接管。',
    leaderless: () => 'ZooKeeper 选出 leader 之前，锁无法易主。',
    none: () => '除非修复故障或手动切换，否则没有 NameNode 能够接管。',
    withdrawn: ({ from }) => `故障及时消除，${from} 仍是 active。`,
    finished: ({ from, to }) => (from === to ? '没有其他 NameNode 接管。' : `${to} 已接管。`),
  },
  setbacks: {
    fencing: (target, count) => `隔离 ${target} 已失败 ${count} 次；隔离不成功，就不会提升任何 NameNode。`,
    promotion: (target, count) => `提升 ${target} 已失败 ${count} 次。`,
  },
  waited: (time) => `本页的客户端等待了 ${time}。`,
  operatorWaits: {
    repair: (time) => `总耗时中有 ${time} 在等待修复。`,
    transition: (time) => `总耗时中有 ${time} 在等待手动切换。`,
  },
  frozen: (id) => `默认配置的 Hadoop 客户端会一直阻塞在 ${id} 上：与本页的客户端不同，它没有 RPC 超时。`,
  obstacles: {
    'no-standby': '已经没有可用的 standby，修复之后才有节点可以接管。',
    'zookeeper-quorum': 'ZooKeeper 没有可用的多数派，锁无法易主。',
    'journal-quorum': '可用的 JournalNode 没有过半。',
    'standby-unhealthy': '备用节点没有通过健康检查，无法接管。',
    'standby-storage': '备用节点的磁盘不可用，无法接管。',
    'standby-unreachable': '备用节点连不上接管所需的角色。',
    'standby-zkfc': '备用节点的 ZKFC 无法参加选举。',
    'active-rejects-writes': '活动 NameNode 无法接受写入。',
    'manual-failover': '自动故障转移未启用。',
    fencing: '没有一种隔离方法能够成功。',
    'no-datanode': '能保存数据块的 DataNode 不足。',
  },
  risks: {
    'zookeeper-degraded': '只要过半数的服务器正常，ZooKeeper 就能继续工作。',
    'journal-degraded': '只要过半数的 JournalNode 保存了写入，写入就能成功。',
    'journal-out-of-sync': '有 JournalNode 漏掉了编辑日志，要到下一次日志滚动时才会重新加入。',
  },
  otherObstacle: '集群尚不具备故障转移的条件，原因见下方的仪表盘。',
  unnamed: { from: '原活动节点', to: '备用节点', fromZkfc: '它的 ZKFC', toZkfc: '另一个 ZKFC' },
  all: '所有主机',
  list: (items) => items.join('、'),
  sentences: (items) => items.join(''),
};

export const NARRATION_WORDS: Readonly<Record<Language, NarrationWords>> = { en: ENGLISH, zh: CHINESE };
