/** Adds the checks that follow from a runbook's steps, so that no author can forget them. */
import { copyCommand, hasRoomFor } from './backups.js';
import { canBeStopped, confirmed, controlIn, isLocal } from './idioms.js';
import { commandsOf, type RunbookCommand, type RunbookStep, SECTIONS, type Sections } from './runbook.js';
import { HOST_GROUPS, type HostGroup, includesGroup, variablesIn } from './vocabulary.js';

/** For each group that leaves out a host of its kind. Without a command here, a runbook that uses it supplies one. */
export const HOST_CHECKS: Readonly<Partial<Record<HostGroup, string | undefined>>> = {
  'active': 'test "$THIS_ID" = "$ACTIVE_ID"',
  'standby': 'test "$THIS_ID" = "$STANDBY_ID" && test "$THIS_ID" != "$ACTIVE_ID"',
  'namenode': undefined,
  'other-namenodes': 'test "$THIS_ID" != "$ACTIVE_ID"',
  'journalnode': 'test "$THIS_HOST" = "$JN_HOST"',
  'good-journalnode': 'test "$THIS_HOST" = "$GOOD_JN_HOST"',
  'other-journalnodes': 'test "$THIS_HOST" != "$JN_HOST"',
  'zookeeper': undefined,
  'new': 'test "$THIS_HOST" = "$NEW_HOST"',
};

// biome-ignore lint/suspicious/noTemplateCurlyInString: this is bash.
const IS_NAMENODE_HOST = isLocal('${THIS_RPC%:*}');
const IS_THIS_HOST = isLocal('$THIS_HOST');

/** An operator can also paste one host's variables into another host's shell, so this asks the machine too. */
function withAddress(check: string): string {
  const names = variablesIn(check);
  if (names.includes('THIS_ID')) return `${check} &&\n  ${IS_NAMENODE_HOST}`;
  return names.includes('THIS_HOST') ? `${check} &&\n  ${IS_THIS_HOST}` : check;
}

const stepOn = (
  on: HostGroup,
  text: string,
  commands: readonly RunbookCommand[],
  kind: Pick<RunbookStep, 'byHand' | 'checks'> = { byHand: true },
): RunbookStep => ({
  ...kind,
  text,
  on,
  where: HOST_GROUPS[on],
  kind: 'commands',
  commands,
});

/** The fewest groups that have the same hosts. */
function merged(groups: readonly HostGroup[]): readonly HostGroup[] {
  const all = new Set(groups);
  if (all.has('active') && all.has('other-namenodes')) all.add('namenodes');
  if (all.has('journalnode') && all.has('other-journalnodes')) all.add('journalnodes');
  return [...all].filter((inner) => ![...all].some((outer) => outer !== inner && includesGroup(outer, inner)));
}

const groupsWith = (steps: readonly RunbookStep[], has: (command: string) => boolean): readonly HostGroup[] =>
  merged(steps.filter((step) => commandsOf(step).some(({ command }) => has(command))).map(({ on }) => on));

/** Wrong values of these variables are found before anything is changed. */
function identityChecks(steps: readonly RunbookStep[]): readonly RunbookStep[] {
  const using = (...names: readonly string[]): readonly HostGroup[] =>
    groupsWith(steps, (command) => variablesIn(command).some((name) => names.includes(name)));
  // A new NameNode is not in the configuration yet.
  const nameNodes = using('THIS_ID', 'THIS_RPC').filter((group) => includesGroup('namenodes', group));
  const address = 'hdfs getconf -confKey "dfs.namenode.rpc-address.$NAMESERVICE.$THIS_ID" | grep -Fx "$THIS_RPC"';
  return [
    ...nameNodes.map((on) =>
      stepOn(on, "Check that THIS_ID and THIS_RPC are this host's. Later steps use them to notice a wrong host.", [
        { command: address },
        confirmed(IS_NAMENODE_HOST),
      ]),
    ),
    ...using('THIS_HOST').map((on) =>
      stepOn(on, 'Check that THIS_HOST is this host. Later steps use it to notice a wrong host.', [
        confirmed(IS_THIS_HOST),
      ]),
    ),
  ];
}

function controlChecks(steps: readonly RunbookStep[]): readonly RunbookStep[] {
  const stops = (['journalnode', 'namenode', 'zkfc', 'datanode'] as const).flatMap((daemon) =>
    groupsWith(steps, (command) => controlIn(command, 'stop')?.daemon === daemon).map((on) => ({ on, daemon })),
  );
  const text =
    "Check that Hadoop's script can stop the daemons here. If a supervisor such as systemd manages them, stop and " +
    'start them through it, with STOP_COMMAND and START_COMMAND in the script. If a pid file is missing, write the ' +
    'process ID into it, in HADOOP_PID_DIR.';
  const check = canBeStopped([...new Set(stops.map(({ daemon }) => daemon))]);
  return merged(stops.map(({ on }) => on)).map((on) =>
    stepOn(on, text, [check], { checks: 'the daemons can be stopped' }),
  );
}

/** A login is not enough: since OpenSSH 9, scp needs the server's SFTP subsystem. */
const scpChecks = (steps: readonly RunbookStep[]): readonly RunbookStep[] =>
  groupsWith(steps, (command) => /\bscp /.test(command)).map((on) =>
    stepOn(
      on,
      'Check that this user can copy a file from there. A key that you remove afterwards is enough.',
      [confirmed('scp -p "$GOOD_JN_HOST:/etc/hosts" "$(mktemp -d)"')],
      { checks: 'scp from $GOOD_JN_HOST works' },
    ),
  );

const roomChecks = (steps: readonly RunbookStep[]): readonly RunbookStep[] =>
  (['NAME_DIR', 'NAME_DIRS', 'JOURNAL_DIR'] as const).flatMap((directory) =>
    groupsWith(steps, (command) => command === copyCommand(directory)).map((on) =>
      stepOn(
        on,
        "Check that the copy leaves a NameNode's reserve, and room for an image. Otherwise choose another BACKUP_DIR.",
        [hasRoomFor(directory)],
        { checks: 'BACKUP_DIR has room' },
      ),
    ),
  );

/** `own` replaces the host checks of some groups. The final check only reads, so its steps get none. */
export function withSafeguards(written: Sections, own: ReadonlyMap<string, string>): Sections {
  const guard = (step: RunbookStep, isChanging: boolean): RunbookStep => {
    const check = own.get(step.on) ?? HOST_CHECKS[step.on];
    if (check === undefined || !('commands' in step)) return step;
    const command = confirmed(isChanging ? withAddress(check) : check);
    // The script chooses the host itself.
    const byHand = !own.has(step.on);
    return { ...step, commands: [{ ...command, checksHost: true, ...(byHand && { byHand }) }, ...step.commands] };
  };
  const guarded = (step: RunbookStep): RunbookStep => guard(step, false);
  const sections = {
    preconditions: written.preconditions.map(guarded),
    backup: written.backup.map((step) => guard(step, true)),
    repair: written.repair.map((step) => guard(step, true)),
    check: written.check,
  };
  const steps = SECTIONS.flatMap((section) => sections[section]);
  // What a change will need is verified before the first one.
  const preconditions = [identityChecks, controlChecks, scpChecks, roomChecks].flatMap((of) => of(steps)).map(guarded);
  return { ...sections, preconditions: [...preconditions, ...sections.preconditions] };
}
