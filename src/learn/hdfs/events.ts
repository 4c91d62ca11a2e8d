/** The events of an HDFS cluster that appear in the diagram as notes. */
import { methodText } from '../../base/event-text.js';
import type { StampedEvent } from '../../base/events.js';
import type { Text } from '../types.js';

type Pair = readonly [en: string, zh: string];

export function describeHdfsEvent(event: StampedEvent): { readonly label: Text; readonly caption: Text } | undefined {
  const [label, caption] = wording(event) ?? [];
  if (label === undefined || caption === undefined) return undefined;
  return {
    label: { en: label[0], zh: label[1] },
    caption: { en: `${event.role} ${caption[0]}.`, zh: `${event.role} ${caption[1]}。` },
  };
}

/** The label, and the caption without its subject. */
function wording(event: StampedEvent): readonly [Pair, Pair] | undefined {
  switch (event.type) {
    case 'HaStateChanged':
      return [
        [`becomes ${event.to}`, `成为 ${event.to}`],
        [`changes from ${event.from} to ${event.to}`, `从 ${event.from} 变为 ${event.to}`],
      ];
    case 'WriterEpochEstablished':
      return [
        [`owns epoch ${event.epoch}`, `获得 epoch ${event.epoch}`],
        [
          'has promises from a majority of the JournalNodes, so no earlier writer can commit',
          '得到了过半 JournalNode 的承诺，之前的写入者再也无法提交',
        ],
      ];
    case 'EditsCaughtUp':
      return [
        [`replayed up to tx${event.txid}`, `已重放到 tx${event.txid}`],
        ['has applied the edits that it read from the JournalNodes', '已应用从 JournalNode 读到的编辑记录'],
      ];
    case 'QuorumLost':
      return [
        ['has no majority', '无法过半'],
        ['cannot write to a majority of the JournalNodes', '无法写入过半的 JournalNode'],
      ];
    case 'RoleStopped':
      return [
        ['aborts', '退出'],
        [
          'cannot continue and exits. The details of this note give its reason',
          '无法继续运行，于是退出。原因见这一行的详情',
        ],
      ];
    case 'CheckpointSaved':
      return [
        [`saves fsimage_${event.txid}`, `保存 fsimage_${event.txid}`],
        [`stores the namespace as of txid ${event.txid}`, `保存了截至 txid ${event.txid} 的命名空间`],
      ];
    case 'SegmentFetched':
      return [
        [`copied ${event.firstTxid}-${event.lastTxid}`, `已补齐 ${event.firstTxid}-${event.lastTxid}`],
        ['has copied a missing segment from another JournalNode', '从另一个 JournalNode 补齐了缺失的日志段'],
      ];
    case 'HealthChanged':
      return [
        [event.to, event.to],
        [`now rates its NameNode ${event.to}`, `判定它的 NameNode 为 ${event.to}`],
      ];
    case 'SessionExpired':
      return [
        ['session expires', '会话过期'],
        ['expires a silent session and deletes its ephemeral znodes', '让一个失联的会话过期，并删除它的临时节点'],
      ];
    case 'LockCreated':
      return [
        ['holds the lock', '拿到锁'],
        ['has created the lock and won the election', '创建了锁，赢得选举'],
      ];
    case 'LockLost':
      return [
        ['gives up the lock', '放弃锁'],
        ['no longer claims the lock', '不再持有锁'],
      ];
    case 'FencingStarted':
      return [
        [`must fence ${event.target}`, `需要隔离 ${event.target}`],
        [
          `finds ${event.target} in the breadcrumb and must fence it first`,
          `发现 breadcrumb 记录的是 ${event.target}，必须先隔离它`,
        ],
      ];
    case 'FencingAttempted': {
      const { target } = event;
      const method = methodText(event.method);
      const [en, zh] = event.succeeded ? ['succeeded', '成功'] : ['failed', '失败'];
      return [
        [`${method} ${en}`, `${method} ${zh}`],
        [`tried to fence ${target} with ${method}, which ${en}`, `尝试用 ${method} 隔离 ${target}，结果${zh}`],
      ];
    }
    case 'FencingFailed':
      return [
        [`cannot fence ${event.target}`, `无法隔离 ${event.target}`],
        [
          'has no fencing method left, so it must not promote its NameNode',
          '已试遍所有隔离方法，因此不能提升自己的 NameNode',
        ],
      ];
    case 'ActivationFailed':
      return [
        [`cannot promote ${event.target}`, `无法提升 ${event.target}`],
        [
          `could not make ${event.target} active and leaves the election for a moment`,
          `没能让 ${event.target} 成为 active，暂时退出选举`,
        ],
      ];
    default:
      return undefined;
  }
}
