/** What the repair exercise says, in English and Chinese. */
import { durationText } from '../../base/duration.js';
import type { Remark } from '../live/coach.js';
import { DAEMON_NAMES } from '../live/remarks.js';
import { ZOO } from '../mistakes/procedure.js';
import type { Solution } from '../player/progress.js';
import type { Text } from '../types.js';
import { LAST_STAGE } from './attempts.js';
import type { Hunk } from './differences.js';
import { readLine } from './examine.js';
import type { Exercise } from './exercise.js';
import { type Edit, type Problem, type Repair, typedPath } from './problem.js';
import type { Failure } from './verify.js';

const plain = (en: string, zh: string): Remark => ({ type: 'text', text: { en, zh } });
const quoted = (lines: readonly string[]): Remark => ({ type: 'verbatim', lines });

export const building = (seed: string): Remark =>
  plain(`Building the cluster of the seed ${seed}...`, `正在搭建种子 ${seed} 对应的集群……`);

export const restarting = (seed: string): Remark =>
  plain(`Restarting the hosts of the seed ${seed}...`, `正在重启种子 ${seed} 对应的主机……`);

export const KILLING = plain(
  'Killing the active NameNode twice, under load (Ctrl-C to stop)...',
  '正在一边写入，一边先后两次杀掉 active NameNode（按 Ctrl-C 停止）……',
);

function daemonText({ reader, host, isRunning, repair }: Problem): Text {
  if (reader === 'client')
    return {
      en: `The daemons run, but the \`hdfs\` client on ${host} does not get the files.`,
      zh: `各个进程都在运行，但 ${host} 上的 \`hdfs\` 客户端读不到文件。`,
    };
  const name = DAEMON_NAMES[reader];
  const state =
    repair.cause === 'outdated'
      ? { en: 'It has not been started since its files changed.', zh: '配置文件改动之后，它还没有重新启动过。' }
      : isRunning
        ? { en: 'It runs, but does not do its job.', zh: '它在运行，但没有正常工作。' }
        : { en: 'It is not running.', zh: '它没有运行。' };
  return { en: `Look at the ${name} on ${host}. ${state.en}`, zh: `看看 ${host} 上的 ${name}。${state.zh}` };
}

function logText({ host, log, complaint }: Problem, exercise: Exercise): Text {
  if (log === undefined) {
    const [en, zh] = complaint.length > 0 ? ['prints:', '的输出是：'] : ['prints other contents.', '读到的内容不对。'];
    return { en: `On ${host}, \`${readLine(exercise)}\` ${en}`, zh: `在 ${host} 上，\`${readLine(exercise)}\` ${zh}` };
  }
  const [en, zh] =
    complaint.length > 0 ? ['says:', '中写着：'] : ['has no error since its last start.', '在上次启动之后没有报错。'];
  return { en: `Its log on ${host}, ${log}, ${en}`, zh: `它在 ${host} 上的日志 ${log} ${zh}` };
}

function hunkRemarks({ line, removed, added }: Hunk): readonly Remark[] {
  const [en, zh] =
    removed > 1
      ? [`lines ${line} to ${line + removed - 1}`, `第 ${line} 至 ${line + removed - 1} 行`]
      : [`line ${line}`, `第 ${line} 行`];
  if (added.length === 0) return [plain(`Delete ${en}.`, `删除${zh}。`)];
  if (removed === 0) return [plain(`Insert this as ${en}:`, `插入以下内容，作为${zh}：`), quoted(added)];
  return [plain(`Replace ${en} with:`, `把${zh}改成：`), quoted(added)];
}

function editRemarks(edit: Edit): readonly Remark[] {
  // From the end of the file, so that no change moves the lines of the next.
  if (edit.type === 'lines') return edit.hunks.toReversed().flatMap(hunkRemarks);
  const { file, key, value, replaces } = edit;
  const setting = file === ZOO ? `${key}=${value}` : `<name>${key}</name>\n<value>${value}</value>`;
  return [
    replaces === undefined
      ? plain('This setting is wrong or missing. It must be:', '这项配置写错了或者缺失。正确的写法是：')
      : plain(`The key \`${replaces}\` is wrong. The setting must be:`, `键名 \`${replaces}\` 写错了。正确的写法是：`),
    quoted(setting.split('\n')),
  ];
}

const CAUSES: Readonly<Record<Exclude<Repair['cause'], 'edit'>, Text>> = {
  copy: { en: 'A file was never copied to this host.', zh: '有一个配置文件没有分发到这台主机。' },
  myid: {
    en: "Each ZooKeeper server needs the N of its server.N line in dataDir's file myid.",
    zh: '每台 ZooKeeper 服务器都要在 dataDir 下的 myid 文件里，写上自己那行 server.N 中的 N。',
  },
  bootstrap: {
    en: "This NameNode lacks the cluster's metadata. Copy it from the other one; a format would destroy the files.",
    zh: '这个 NameNode 没有集群的元数据。请从另一个 NameNode 复制；格式化会毁掉所有文件。',
  },
  formatZK: {
    en: 'ZooKeeper lacks the znode in which the ZKFCs hold their election.',
    zh: 'ZooKeeper 里缺少 ZKFC 用来选举的 znode。',
  },
  outdated: { en: 'A daemon reads its files only when it starts.', zh: '进程只在启动时读取配置文件。' },
  start: { en: 'No mistake was found in its files. Start it again.', zh: '它的配置文件里没有发现错误。请重新启动它。' },
  lost: {
    en:
      'The original data is gone, or the cause is unknown. ' +
      'This discards your changes and builds the same broken cluster again.',
    zh: '原有的数据已经丢失，或者原因不明。下面的命令会丢弃你的改动，重新搭建同一个故障集群。',
  },
};

function repairText({ repair }: Problem): Text {
  if (repair.cause !== 'edit') return CAUSES[repair.cause];
  const { hosts, file } = repair.edit;
  return {
    en: `On ${hosts.join(', ')}, edit ${typedPath(file)}.`,
    zh: `在 ${hosts.join('、')} 上编辑 ${typedPath(file)}。`,
  };
}

export function hintRemarks(problem: Problem, stage: number, exercise: Exercise): readonly Remark[] {
  const hint = (text: Text): Remark => ({ type: 'hint', text, stage: `${stage}/${LAST_STAGE}` });
  if (stage === 1) return [hint(daemonText(problem))];
  if (stage === 2) return [hint(logText(problem, exercise)), quoted(problem.complaint)];
  const { repair, commands } = problem;
  const typing = repair.cause === 'edit' ? plain('Then type:', '然后执行：') : plain('Type:', '请执行：');
  return [
    hint(repairText(problem)),
    ...(repair.cause === 'edit' ? editRemarks(repair.edit) : []),
    ...(commands.length > 0 ? [typing, quoted(commands)] : []),
  ];
}

function failureText(failure: Failure): Text {
  switch (failure.failed) {
    case 'daemons': {
      const { running, all } = failure;
      return { en: `${running} of ${all} daemons are running.`, zh: `${all} 个进程中只有 ${running} 个在运行。` };
    }
    case 'serving':
      return { en: 'All daemons are running, but not all of them work.', zh: '所有进程都在运行，但有的没有正常工作。' };
    case 'files':
      return {
        en: `A client on ${failure.hosts.join(', ')} does not get the files that HDFS had.`,
        zh: `${failure.hosts.join('、')} 上的客户端读不到 HDFS 里原有的文件。`,
      };
    case 'failover':
      return { en: 'The failover test did not pass.', zh: '故障转移测试没有通过。' };
  }
}

export function failureRemark(failure: Failure): Remark {
  const { en, zh } = failureText(failure);
  return { type: 'mistake', text: { en: `Not repaired yet. ${en}`, zh: `还没有修好。${zh}` } };
}

export function solutionRemarks({ failovers, mistakes }: Solution): readonly Remark[] {
  return [
    ...failovers.map(({ from, to, outageMs, acknowledged, lost }) =>
      plain(
        `Failover from ${from} to ${to}: outage ${durationText(outageMs)}, ${acknowledged} writes, ${lost} lost.`,
        `从 ${from} 切换到 ${to}：中断 ${durationText(outageMs)}，写入 ${acknowledged} 次，丢失 ${lost} 次。`,
      ),
    ),
    plain('The mistakes were:', '集群里的错误是：'),
    quoted(mistakes),
  ];
}
