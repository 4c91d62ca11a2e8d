/** The commands of `halab` that break a lab and heal it: their words and options. What they do is in commands/. */
import { Option, type Command } from 'commander';
import type { BreakOptions } from './inflict.js';

export const TARGETS =
  'roles (nn1, jn2, zk3, zkfc1), hosts (m1), kinds, or active, standby, active-zkfc, active-host, zk-leader, ' +
  'zk-follower, jn:minority, all';
const PARTY = 'roles, hosts (m1), names as active or zk-leader, * for everybody; several with commas';

const HOLD_HELP = `
States (default target):
  no-active     every NameNode is a standby (namenode)
  startup       RPC is refused, and WebHDFS reports startup mode (active)
  safe-mode     writes fail with SafeModeException (namenode)
  unresponsive  calls are accepted and never answered; no failover (active)
  lost-reply    the next write is applied, its reply is lost, and the other
                NameNode takes over (active)`;

/** What main.ts gives every command. */
interface Tools {
  run<A extends unknown[]>(load: () => Promise<(...args: A) => Promise<number | void>>): (...args: A) => Promise<void>;
  placed(command: Command): Command;
  json(command: Command): Command;
}

type Act = (...args: never[]) => Promise<void>;

export function addFaultCommands(halab: Command, { run, placed, json }: Tools): void {
  const group = (name: string, description: string): Command =>
    json(placed(halab.command(name)))
      .description(description)
      .addOption(FOR());

  /** `words`: `cut <a> <b>`. Options stand before or after the words: the group's count as well. */
  const add = (parent: Command, words: string, description: string, load: () => Promise<Act>): Command => {
    const command = json(placed(parent.command(words))).description(description);
    // Commander hands over the words, the command's own options, and the command.
    return command.action(
      run(async () => {
        const act = (await load()) as (...args: unknown[]) => Promise<void>;
        return (...given: unknown[]) =>
          act(...given.slice(0, command.registeredArguments.length), command.optsWithGlobals());
      }),
    );
  };

  const net = group('net', 'break the network between roles, hosts or everybody');
  const onNet = (words: string, description: string, load: () => Promise<Act>): Command => {
    const command = add(net, words, description, load).addOption(FOR());
    for (const argument of command.registeredArguments)
      if (['a', 'b', 'targets'].includes(argument.name())) argument.description = PARTY;
    return command;
  };
  const commands = () => import('./commands/net.js');
  const oneWay = (): Option => new Option('--one-way', 'only what goes from the first to the second');
  onNet(
    'cut <a> <b>',
    'nothing gets through between them: no reset, no refusal',
    async () => (await commands()).cut,
  ).addOption(oneWay());
  onNet('isolate <targets...>', 'cut them off from everybody', async () => (await commands()).isolate).addOption(
    new Option('--one-way', 'only what they send'),
  );
  onNet('halves <a> <b>', 'part a cluster in two: m1,m2 m3', async () => (await commands()).halves);
  onNet(
    'bridge <a> <b>',
    'they cannot see each other, and both see a third',
    async () => (await commands()).bridge,
  ).requiredOption('--over <party>', 'whom both see');
  onNet('dark <hosts...>', 'whole hosts of which nobody hears any more', async () => (await commands()).dark);
  onNet('delay <a> <b> <time>', 'what passes is later by so much (200ms)', async () => (await commands()).delay)
    .option('--jitter <time>', 'and by up to so much more')
    .addOption(oneWay());
  onNet(
    'loss <a> <b> <part>',
    'so much is lost (30%) and sent again: streams stall',
    async () => (await commands()).loss,
  ).addOption(oneWay());
  onNet(
    'bandwidth <a> <b> <rate>',
    'at most so many bytes a second a connection (64K)',
    async () => (await commands()).bandwidth,
  ).addOption(oneWay());
  onNet('refuse <targets...>', 'connections to them are refused', async () => (await commands()).refuse)
    .option('--port <port>', 'to this port alone')
    .option('--from <party>', 'of these alone');
  onNet(
    'half-open <a> <b>',
    'connections that are open stay silent; new ones are fine',
    async () => (await commands()).halfOpen,
  );
  onNet(
    'unresolve <targets...>',
    'make the DNS names of hosts stop resolving (a role stands for its host)',
    async () => (await commands()).unresolve,
  ).option('--from <party>', 'only for these roles or hosts');

  const disk = group('disk', 'break the disk of roles or hosts');
  const disks = () => import('./commands/disk.js');
  const onDisk = (words: string, description: string, load: () => Promise<Act>): Command => {
    const command = add(disk, words, description, load);
    command.registeredArguments[0]!.description = TARGETS;
    return command;
  };
  onDisk('slow <target> <time>', 'every write and every sync takes so much longer (50ms)', async () => {
    const { slow } = await disks();
    return (target: string, time: string, options: BreakOptions) => slow([target], time, options);
  })
    .option('--jitter <time>', 'and up to so much more')
    .addOption(FOR());
  const kinds = [
    ['full', 'fullDisk', 'no space is left'],
    ['readonly', 'readOnlyDisk', 'nothing can be written'],
    ['fail-sync', 'failingSync', 'writes go well, every sync fails'],
    ['lose-unsynced', 'unsyncedLost', 'a kill loses what is not synced, as a loss of power does'],
  ] as const;
  for (const [word, type, description] of kinds)
    onDisk(`${word} <targets...>`, description, async () => {
      const { broken } = await disks();
      return (targets: string[], options: BreakOptions) => broken(type, targets, options);
    }).addOption(FOR());
  for (const [word, description] of [
    ['wipe', 'remove what roles that do not run keep on their disk'],
    ['corrupt', 'damage the newest file of data of a role'],
    ['drop-segment', 'remove the newest finalized segment of edits of JournalNodes'],
  ] as const)
    onDisk(`${word} <targets...>`, description, async () => {
      const { atOnce } = await disks();
      return (targets: string[], options: BreakOptions) => atOnce(word, targets, options);
    });

  const clock = group('clock', 'set the wall clock of roles or hosts wrong');
  add(
    clock,
    'step <target> <by>',
    'by +90s (for a step back: -- target -90s)',
    async () => (await import('./commands/clock.js')).step,
  ).addOption(FOR());

  add(
    halab,
    'hold <state> [target]',
    'hold NameNodes in a state that clients must handle, until it is healed',
    async () => (await import('./commands/hold.js')).hold,
  )
    .addOption(FOR())
    .addHelpText('after', HOLD_HELP);
  add(
    halab,
    'expire <targets...>',
    'end the ZooKeeper session of ZKFCs (zkfc1, active-zkfc)',
    async () => (await import('./commands/expire.js')).expire,
  );
  add(
    halab,
    'heal [ids...]',
    'end faults (f1 f2); without ids everything that is broken: faults, paused and killed roles, hosts without power',
    async () => (await import('./commands/heal.js')).heal,
  );
  add(
    halab,
    'relay <role> <routes...>',
    "stand between a process of Apache's, which plays this role, and its peers, so that it meets the faults in " +
      'force; a route is LISTEN=TO (127.0.1.9:2888=m2:2888)',
    async () => (await import('./commands/relay.js')).relay,
  );
}

const FOR = (): Option => new Option('--for <time>', 'it ends by itself after it (20s, 2m)');
