/** The programs that a runbook may call, with the arguments that cannot erase anything, and what each call does. */
import type { Command } from 'unbash';
import { nodesOf } from '../base/shell-syntax.js';

/**
 * - `changes-hdfs`: anything that Hadoop's or ZooKeeper's commands change, apart from a roll of the edit log.
 * - `restores`: the cluster continues from a namespace that no live active NameNode has supplied.
 * - `discards`: it discards data by nature. `rolls-back` also discards acknowledged writes.
 * - `moves-storage`: it renames something that the runbook has not created.
 */
export type Effect =
  | 'reads-ha-state'
  | 'changes-hdfs'
  | 'moves-active'
  | 'enters-safe-mode'
  | 'leaves-safe-mode'
  | 'restores'
  | 'discards'
  | 'rolls-back'
  | 'moves-storage';

/** A pattern for all the arguments, without their quotes, and the effects of such a call. */
type Form = readonly [args: string, ...effects: Effect[]];

const HAADMIN = String.raw`haadmin -ns \S+`;
const DFSADMIN = String.raw`dfsadmin( -D \S+)? -fs \S+`;
const OVERRIDES = String.raw`( -D \S+)*`;

const changing = (args: string, ...effects: Effect[]): Form => [args, 'changes-hdfs', ...effects];

const HDFS: readonly Form[] = [
  [String.raw`version|getconf .*|--daemon status \S+|fsck -fs \S+ / -list-corruptfileblocks`],
  [String.raw`oev( -v| -p stats) -i \S+ -o /dev/null|oiv -p XML -i \S+`],
  [String.raw`${HAADMIN} -(getAllServiceState|checkHealth \S+)`],
  [String.raw`${HAADMIN} -getServiceState \S+`, 'reads-ha-state'],
  [String.raw`${DFSADMIN} -(safemode get|report -\w+|rollEdits|rollingUpgrade query)`],
  changing(String.raw`--daemon st(art|op) \w+${OVERRIDES}`),
  changing('--daemon start (namenode -rollingUpgrade started|datanode -rollback)'),
  changing('--daemon start namenode -rollingUpgrade rollback', 'discards', 'rolls-back'),
  changing(
    String.raw`${HAADMIN} -(failover \$\w+|transitionTo(Active|Standby)( --forcemanual)?) \$\w+`,
    'moves-active',
  ),
  changing(String.raw`${HAADMIN} -transitionToObserver --forcemanual \$\w+`),
  changing(`${DFSADMIN} -safemode enter`, 'enters-safe-mode'),
  changing(`${DFSADMIN} -safemode leave`, 'leaves-safe-mode'),
  changing(`${DFSADMIN} -(saveNamespace|restoreFailedStorage true|rollingUpgrade prepare)`),
  changing(String.raw`${DFSADMIN} -((refreshNamenodes|triggerBlockReport) \S+|shutdownDatanode \S+ upgrade)`),
  changing(`${DFSADMIN} -rollingUpgrade finalize`, 'discards'),
  // Without -nonInteractive, Hadoop offers to erase.
  changing(`namenode${OVERRIDES} -bootstrapStandby -nonInteractive`),
  changing('namenode -initializeSharedEdits -nonInteractive', 'restores'),
  // The election znode holds only the name of the last active NameNode, and cannot be renamed.
  changing(`zkfc${OVERRIDES} -formatZK -(force|nonInteractive)`),
];

/** No argument makes these overwrite or remove a file that has contents. */
const HARMLESS = `break cat continue cut df dirname du echo exit getent grep head ls mkdir mktemp od pgrep printf read
  rmdir seq sleep stat tail test touch tr true wc`.split(/\s+/);

const ALLOWED: ReadonlyMap<string, readonly Form[]> = new Map([
  ...HARMLESS.map((name): [string, readonly Form[]] => [name, [['.*']]]),
  ...Object.entries<readonly Form[]>({
    'awk': [[String.raw`(?!.*(system|getline|-i |\bprintf?\b[^;}]*[>|])).*`]],
    'cp': [[String.raw`-[RHLp]+ \S+ \$copy(/current)?`]],
    'curl': [[String.raw`((-[fsS]+|-m \d+|-o /dev/null) )+[^-\s]\S*`]],
    'find': [
      ['(?!.* -(?!(name|newer|newermt|size|maxdepth|prune|print|o)( |$))).*'],
      [String.raw`\$BACKUP_DIR/\S+ -name \S+ -exec mv -n \{\} \$BACKUP_DIR/\S+ ;`],
    ],
    'hdfs': HDFS,
    'hostname': [['-[iI]']],
    'ln': [[String.raw`\$\S+ \$\S+|-sfn .* \$BACKUP_DIR/newest-journal`]],
    'mv': [[String.raw`-n \$\w+/incoming\S* \$.*`], [String.raw`-n \$\S+ \$\S+`, 'moves-storage']],
    'scp': [[String.raw`-r?p \S+ (\$\w+/incoming/|\$\(mktemp -d\))`]],
    'sed': [[String.raw`(-[nE] )*(?!-|.*( -\w|\bw )).*`]],
    'sort': [['(-[nru]+)?']],
    'systemctl': [['show .*']],
    'zkCli.sh': [[String.raw`-server \S+ (ls|get|stat) \S+`]],
    'zkServer.sh': [['status'], changing('start|stop')],
  }),
]);

export interface Use {
  readonly programs: ReadonlySet<string>;
  readonly effects: ReadonlySet<Effect>;
  /** The calls and redirections that are not allowed. */
  readonly refused: readonly string[];
}

const argumentsOf = ({ suffix }: Command): string =>
  suffix.flatMap((part) => (part.type === 'Word' ? part.value : [])).join(' ');

const known = new Map<string, Use>();

/** `line` is for bash. */
export function useOf(line: string): Use {
  const use = known.get(line) ?? analyse(line);
  known.set(line, use);
  return use;
}

function analyse(line: string): Use {
  const use = { programs: new Set<string>(), effects: new Set<Effect>(), refused: [] as string[] };
  for (const node of nodesOf(line)) {
    if (node.type === 'Redirect') {
      const text = `${node.operator}${node.target?.value}`;
      if (!/^(>\/dev\/null|>&[12])$/.test(text)) use.refused.push(text);
    }
    if (node.type !== 'Command' || node.name === undefined) continue;
    const [program, args] = [node.name.value, argumentsOf(node)];
    const [form, ...effects] = ALLOWED.get(program)?.find(([each]) => new RegExp(`^(${each})$`, 's').test(args)) ?? [];
    use.programs.add(program);
    if (form === undefined) use.refused.push(`${program} ${args}`);
    for (const effect of effects) use.effects.add(effect);
  }
  return use;
}
