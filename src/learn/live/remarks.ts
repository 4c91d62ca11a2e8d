/** Words and lays out the coach's remarks. A bar in the margin sets them apart from the output of commands. */
import { printableLine } from '../../base/printable.js';
import { type Plan, rolesOfPlan } from '../../cluster/plan/plan.js';
import { terminalText } from '../../dashboard/terminal-text.js';
import { type Line, plainText, type Style, span } from '../../dashboard/text.js';
import { verdictLabel } from '../player/labels.js';
import { hanging } from '../player/paragraph.js';
import type { Language, Text } from '../types.js';
import type { Remark } from './coach.js';
import type { Condition, LiveLesson, Predicate } from './lesson.js';

export interface RemarkView {
  readonly lesson: LiveLesson;
  readonly plan: Plan;
  readonly language: Language;
  readonly columns: number;
  readonly color: boolean;
}

const WORDS = {
  usage: {
    en:
      'The lesson checks the cluster after each command. Type `hint` for help, ' +
      '`task` to see the step again, `restart` to start over, or `quit` to stop and resume later.',
    zh: '每执行一条命令，课程都会检查集群状态。输入 `hint` 查看提示，`task` 重看当前步骤，`restart` 从头再来，`quit` 退出（下次可以继续）。',
  },
  repairUsage: {
    en:
      'Type `verify` when you think that it is repaired, `hint` for help, `task` to see the task again, ' +
      '`restart` to start over, or `quit` to stop and resume later.',
    zh: '觉得修好了就输入 `verify`。输入 `hint` 查看提示，`task` 重看任务，`restart` 从头再来，`quit` 退出（下次可以继续）。',
  },
  starting: { en: 'Starting the cluster...', zh: '正在启动集群……' },
  noQuestion: {
    en: 'No question is open. Type `task` to see the step.',
    zh: '现在没有要回答的问题。输入 `task` 查看当前步骤。',
  },
  failed: { en: 'That command failed. Type `hint` for help.', zh: '这条命令失败了。输入 `hint` 查看提示。' },
  waiting: {
    en: 'Waiting for the cluster (Ctrl-C to stop waiting)...',
    zh: '正在等待集群就绪（按 Ctrl-C 停止等待）……',
  },
  explore: {
    en: 'The cluster is yours to explore. Type `quit` to stop and remove it.',
    zh: '你可以继续随意试验。输入 `quit` 停止并删除集群。',
  },
  removed: { en: "The lesson's cluster has been stopped and removed.", zh: '本课的集群已停止并删除。' },
  saved: {
    en: 'The cluster has been stopped, and your files and data are saved. Open this lesson again to resume.',
    zh: '集群已停止，你的配置文件和数据都已保存。再次打开本课即可继续。',
  },
  resumed: {
    en: 'Resumed where you left off. Type `hint` for help, `restart` to start over, or `quit` to leave.',
    zh: '已回到上次的进度。输入 `hint` 查看提示，`restart` 从头再来，`quit` 退出。',
  },
  restarting: { en: 'Starting the daemons that you had running...', zh: '正在重新启动你上次运行的进程……' },
  exit: {
    en: 'This is the first shell on m1. To end the lesson for now, type `quit`.',
    zh: '这里已经是 m1 上最初的 shell。要暂时离开本课，请输入 `quit`。',
  },
  missing: { en: 'Not done yet: ', zh: '尚未完成：' },
  stopped: { en: 'Start these daemons again: ', zh: '请重新启动这些进程：' },
} satisfies Record<string, Text>;

/** What is the case while a condition is unmet, and while its negation is unmet. */
const UNMET: Readonly<Record<Predicate, Readonly<Record<Language, readonly [string, string]>>>> = {
  running: { en: ['is not running', 'is still running'], zh: ['没有运行', '仍在运行'] },
  serving: { en: ['is not ready', 'is still serving'], zh: ['尚未就绪', '仍在提供服务'] },
  formatted: { en: ['is not initialized', 'is still formatted'], zh: ['尚未初始化', '已被格式化'] },
  mismatched: { en: ['has no other cluster ID', 'has another cluster ID'], zh: ['的 ID 一致', '的 ID 不一致'] },
  active: { en: ['is not active', 'is still active'], zh: ['不是 active', '仍是 active'] },
  standby: { en: ['is not standby', 'is still standby'], zh: ['不是 standby', '仍是 standby'] },
  configured: { en: ['is not configured', 'is still configured'], zh: ['尚未配置好', '仍有配置'] },
  written: { en: ['is missing or empty', 'still exists'], zh: ['不存在或为空', '仍然存在'] },
};

export const DAEMON_NAMES: Readonly<Record<string, string>> = {
  zookeeper: 'ZooKeeper',
  journalnode: 'JournalNode',
  namenode: 'NameNode',
  zkfc: 'ZKFC',
  datanode: 'DataNode',
};

export function remarksText(remarks: readonly Remark[], view: RemarkView): string {
  return remarks
    .flatMap((remark) => linesOf(remark, view))
    .map((line) => [span('| ', 'dim'), ...line])
    .map((line) => `${view.color ? terminalText(line, { hasColor: true, hasUnicode: true }) : plainText(line)}\n`)
    .join('');
}

function linesOf(remark: Remark, view: RemarkView): readonly Line[] {
  const { lesson, language } = view;
  const width = Math.max(30, Math.min(view.columns, 100) - 3);
  // Without colour, only quotes can set a command apart from the sentence around it.
  const marked = (text: string): string => (view.color ? text : text.replaceAll('`', '"'));
  const prose = (text: Text, style: Style = 'plain'): readonly Line[] =>
    hanging([], marked(text[language]), width, style);
  const tagged = (tag: Text, style: Style, text: string): readonly Line[] =>
    hanging([span(tag[language], style)], marked(text), width);
  const note = (text: Text): readonly Line[] => tagged({ en: 'Note: ', zh: '注意：' }, 'wait', text[language]);
  switch (remark.type) {
    case 'intro':
      return [
        ...prose(lesson.title, 'strong'),
        ...prose(lesson.intro),
        [],
        ...prose(lesson.start === 'broken' ? WORDS.repairUsage : WORDS.usage),
      ];
    case 'task': {
      const { title, text, commands } = remark.step;
      const count = `${lesson.steps.indexOf(remark.step) + 1}/${lesson.steps.length}`;
      return [
        [],
        ...prose(
          lesson.steps.length === 1 ? title : { en: `Step ${count}: ${title.en}`, zh: `第 ${count} 步：${title.zh}` },
          'strong',
        ),
        ...prose(text),
        ...commands.map(({ host, line }) => [
          span({ en: `  on ${host}:  `, zh: `  在 ${host} 上：` }[language], 'dim'),
          span(line, 'mark'),
        ]),
      ];
    }
    case 'done':
      return tagged({ en: 'Done: ', zh: '完成：' }, 'good', remark.text[language]);
    case 'hint': {
      const stage = remark.stage === undefined ? '' : ` ${remark.stage}`;
      return tagged({ en: `Hint${stage}: `, zh: `提示${stage}：` }, 'mark', remark.text[language]);
    }
    case 'text':
      return prose(remark.text);
    case 'verbatim':
      return remark.lines.map((line) => [span(`  ${printableLine(line)}`, 'mark')]);
    case 'question': {
      const { prompt, choices } = remark.question;
      return [
        ...tagged({ en: 'Question: ', zh: '问题：' }, 'strong', prompt[language]),
        ...choices.flatMap((choice, index) =>
          hanging([span(`  ${index + 1}. `, 'key')], marked(choice[language]), width),
        ),
        ...prose({
          en: 'Type `answer` and the number, as in `answer 1`.',
          zh: '输入 `answer` 和选项的编号，例如 `answer 1`。',
        }),
      ];
    }
    case 'verdict': {
      const { text, tone } = verdictLabel(remark.question, remark.choice, language);
      return hanging([], marked(text.replace(/^[✓✕] /, '')), width, tone);
    }
    case 'keptFiles':
      return [
        ...prose({ en: 'Your own files stay in:', zh: '你自己的文件保留在：' }),
        ...linesOf({ type: 'verbatim', lines: [remark.dir] }, view),
      ];
    case 'mistake':
      return note(remark.text);
    case 'configuration':
      return tagged({ en: 'Check: ', zh: '检查：' }, 'wait', remark.text[language]);
    case 'resumed':
      return [...prose(lesson.title, 'strong'), ...prose(WORDS.resumed)];
    case 'wrongHost': {
      const { host, wanted } = remark;
      return note({
        en: `You ran this on ${host}, but it belongs on ${wanted.join(' and ')}. Type \`ssh ${wanted[0]}\` first.`,
        zh: `这条命令应在 ${wanted.join(' 和 ')} 上执行，而不是 ${host}。输入 \`ssh ${wanted[0]}\` 切换过去。`,
      });
    }
    case 'missing':
    case 'stopped': {
      const items = remark.conditions.map((each) =>
        remark.type === 'stopped' ? subjectText(each, view) : unmetText(each, view),
      );
      return tagged(WORDS[remark.type], 'wait', { en: `${items.join('; ')}.`, zh: `${items.join('；')}。` }[language]);
    }
    case 'finished':
      return [
        [],
        ...prose({ en: 'Lesson complete', zh: '本课完成' }, 'good'),
        ...prose(lesson.outro),
        ...prose(WORDS.explore),
      ];
    default:
      return prose(WORDS[remark.type]);
  }
}

function subjectText({ subject }: Condition, { plan, language }: RemarkView): string {
  const role = rolesOfPlan(plan).find(({ id }) => id === subject);
  if (role === undefined) return DAEMON_NAMES[subject] ?? subject;
  return { en: `${DAEMON_NAMES[role.kind]} on ${role.host}`, zh: `${role.host} 上的 ${DAEMON_NAMES[role.kind]}` }[
    language
  ];
}

function unmetText(condition: Condition, view: RemarkView): string {
  return `${subjectText(condition, view)} ${UNMET[condition.predicate][view.language][condition.negated ? 1 : 0]}`;
}
