/** Definitions of the commands that inject and heal faults. command.ts explains the methods. */
import {
  HELD_STATES,
  OLD_ADDRESS_MODES,
  type DiskFault,
  type FaultType,
  type NetworkFault,
  type ProcessFault,
} from '../../base/fault.js';
import type { HalabCommand } from '../command.js';

export const TARGETS =
  'Roles (nn1, jn2, zk3, zkfc1), hosts (m1), kinds of role (journalnode), or aliases: active, standby, active-zkfc, ' +
  'active-host, zk-leader, zk-follower, jn:minority, all';
const PARTY =
  'Roles, hosts or aliases, separated by commas (nn1,m2,zk-leader); ' +
  'client is every program outside the hosts, and * is every process';
const OTHER_PARTY = 'The other side, in the same form';
const FOR = ['--for <duration>', 'Heal the fault after this time (20s, 2m)'] as const;
const ONE_WAY = ['--one-way', 'Affect only traffic from <a> to <b>'] as const;
const JITTER = ['--jitter <duration>', 'Add a random delay of up to this time'] as const;

const HOLD_HELP = `States (default target):
  no-active     Every NameNode is a standby (namenode)
  startup       RPC is refused, and WebHDFS reports startup mode (active)
  safe-mode     Writes fail with SafeModeException (namenode)
  unresponsive  Calls are accepted and never answered; no failover (active)
  lost-reply    The next write is applied, its reply is lost, and the other
                NameNode takes over (active)`;

const READDRESS_HELP = `The JVMs of a lab do not cache host names. For Java's default cache, start it
with --set halab.networkaddress.cache.ttl=30.`;

/** The default of `heal --wait`. */
export const HEAL_WAIT = '30';

type ActionName = keyof typeof import('../actions/faults.js');

/** Commands by the names of their actions. */
type Commands<Name extends string> = Readonly<Record<Name, HalabCommand>>;

/** Each kind of fault needs a command, and an action with the name of its type. */
function attachActions(commands: Commands<FaultType | ActionName>): void {
  for (const name of Object.keys(commands) as (keyof typeof commands)[])
    commands[name]
      .jsonOption()
      .labOptions()
      .acts(async () => (await import('../actions/faults.js'))[name]);
}

/** Adds `--for` to each command. */
function lasting<Name extends string>(commands: Commands<Name>): Commands<Name> {
  for (const command of Object.values<HalabCommand>(commands)) command.option(...FOR);
  return commands;
}

function addParent(halab: HalabCommand, name: string, description: string): HalabCommand {
  return halab
    .command(name)
    .group('faults')
    .description(description)
    .option(...FOR)
    .jsonOption()
    .labOptions();
}

export function addFaultCommands(halab: HalabCommand): void {
  attachActions({ ...networkCommands(halab), ...diskCommands(halab), ...processCommands(halab) });
  addHealCommand(halab);
}

function processCommands(halab: HalabCommand): Commands<ProcessFault['type'] | 'expire'> {
  const clock = addParent(halab, 'clock', 'Shift the wall clock of roles or hosts').example(
    'halab clock step m1 +90s',
    'Set the clock of a host 90 seconds ahead',
  );
  return {
    clock: clock
      .command('step')
      .description('Step the wall clock forwards or backwards')
      .argument('<target>', TARGETS)
      .argument('<by>', 'Offset, such as +90s; put -- before a negative one')
      .option(...FOR)
      .example('halab clock step m1 +90s', 'Set the clock of a host 90 seconds ahead')
      .example('halab clock step -- nn1 -90s', 'Set the clock of a NameNode 90 seconds back'),
    hold: halab
      .command('hold')
      .group('faults')
      .summary('Keep NameNodes in a state that clients must handle')
      .description('Keep NameNodes in a state that clients must handle, until the fault is healed.')
      .argument('<state>', 'One of the states below')
      .argument('[target]', 'NameNodes to affect')
      .option(...FOR)
      .completes({
        state: { words: HELD_STATES },
        target: 'namenode',
      })
      .note(HOLD_HELP)
      .example('halab hold no-active --for 30s', 'Leave the cluster without an active NameNode for 30 seconds'),
    staleKeytab: halab
      .command('stale-keytab')
      .group('faults')
      .summary('Rotate the Kerberos key, but not in some keytabs')
      .description(
        "In a lab with --kerberos, rotate the HDFS daemons' key and update every keytab but those of the targets. " +
          'Healing the fault appends the new key to them.',
      )
      .argument('<targets...>', TARGETS)
      .option(...FOR)
      .example('halab stale-keytab standby', 'Make the standby NameNode reject new tickets'),
    expire: halab
      .command('expire')
      .group('faults')
      .description('Expire the ZooKeeper sessions of ZKFCs or clients')
      .argument(
        '<targets...>',
        'ZKFCs (zkfc1, active-zkfc), session ids in hexadecimal or decimal (after -- if negative), ' +
          'or client for every session from outside the hosts',
      )
      .completes({ targets: 'session' })
      .example('halab expire active-zkfc', "Make the active NameNode's ZKFC lose the election lock")
      .example('halab expire client', 'Make your ZooKeeper client lose its ephemeral znodes'),
  };
}

function addHealCommand(halab: HalabCommand): void {
  halab
    .command('heal')
    .group('faults')
    .summary('Remove faults and bring killed or frozen processes back')
    .description(
      'Remove the faults with these ids. Without ids, remove every fault, resume frozen processes, start killed ' +
        'ones, and restore power to hosts. When no fault is left, wait for the cluster to settle, restart a replaced ' +
        'active NameNode that aborts, and print what remains.',
    )
    .argument('[ids...]', 'Fault ids, as `halab status` shows them (f1 f2)')
    .option('--wait <seconds>', 'Wait up to this long; 0 neither waits nor restarts', HEAL_WAIT)
    .completes({ ids: 'fault' })
    .commonOptions('--wait')
    .example('halab heal', 'Undo every fault; stopped roles stay down')
    .example('halab heal f1', 'Remove one fault')
    .jsonOption()
    .labOptions()
    .acts(async () => (await import('../actions/heal.js')).heal);
}

function networkCommands(
  halab: HalabCommand,
): Commands<NetworkFault['type'] | 'readdress' | 'isolate' | 'halves' | 'bridge' | 'dark'> {
  const net = addParent(halab, 'net', 'Inject network faults: partitions, latency, packet loss')
    .example('halab net isolate active-host --for 30s', "Disconnect the active NameNode's host for 30 seconds")
    .example('halab net delay active journalnode 200ms', 'Slow down the edit log');
  const between = (name: string, description: string): HalabCommand =>
    net
      .command(name)
      .description(description)
      .argument('<a>', PARTY)
      .argument('<b>', OTHER_PARTY)
      .completes({ a: 'party', b: 'party' });
  const around = (name: string, description: string): HalabCommand =>
    net.command(name).description(description).argument('<targets...>', PARTY).completes({ targets: 'party' });

  return lasting({
    cut: between('cut', 'Silently drop all traffic between two sides')
      .option(...ONE_WAY)
      .example('halab net cut active journalnode', 'Cut the active NameNode off from the JournalNodes')
      .example('halab net cut client zookeeper --for 5s', 'Disconnect your ZooKeeper client'),
    isolate: around('isolate', 'Silently drop all traffic to and from the targets')
      .option('--one-way', 'Drop only what the targets send')
      .example('halab net isolate active-host --for 30s', "Disconnect the active NameNode's host for 30 seconds"),
    halves: between('halves', 'Partition the cluster in two').example(
      'halab net halves m1 m2,m3',
      'Put m1 in a minority partition',
    ),
    bridge: between('bridge', 'Partition two sides that can both still reach a third')
      .requiredOption('--over <party>', 'The side that both can reach')
      .example('halab net bridge m1 m2 --over m3', 'Leave only m3 connected to both'),
    dark: net
      .command('dark')
      .description('Make whole hosts unreachable')
      .argument('<hosts...>', 'Hosts (m1, active-host)')
      .example('halab net dark m1', 'Take a host off the network'),
    delay: between('delay', 'Add latency')
      .argument('<duration>', 'Latency to add, such as 200ms')
      .option(...JITTER)
      .option(...ONE_WAY)
      .example('halab net delay active journalnode 200ms --jitter 50ms', 'Slow down the edit log'),
    loss: between('loss', 'Drop packets, so that connections stall while they retransmit')
      .argument('<part>', 'Share of packets to drop, such as 30%')
      .option(...ONE_WAY)
      .example('halab net loss m1 m2 30%', 'Make the link between two hosts unreliable'),
    bandwidth: between('bandwidth', 'Limit the bandwidth of each connection')
      .argument('<rate>', 'Bytes per second, such as 64K')
      .option(...ONE_WAY)
      .example('halab net bandwidth standby active 64K', 'Slow down checkpoint uploads'),
    refuse: around('refuse', 'Refuse connections to the targets')
      .option('--port <port>', 'Refuse connections only to this port')
      .option('--from <party>', 'Refuse connections only from these roles or hosts, or from client')
      .example('halab net refuse jn1 --from active', 'Make a JournalNode refuse the active NameNode'),
    halfOpen: between('half-open', 'Silence established connections; new ones still work').example(
      'halab net half-open active-zkfc zookeeper',
      "Silence a ZKFC's connection to ZooKeeper",
    ),
    unresolved: around('unresolve', "Make the DNS names of the targets' hosts stop resolving")
      .option('--from <party>', 'Affect only lookups by these roles or hosts')
      .option('--own-name', "Affect lookups on the targets' own hosts too")
      .example('halab net unresolve m3', 'Remove a host from DNS'),
    readdress: around('readdress', "Give the targets' hosts new addresses (Apache's daemons)")
      .option('--old <mode>', 'What the old address does: silent (default) or refusing')
      .completes({ old: { words: OLD_ADDRESS_MODES } })
      .note(READDRESS_HELP)
      .example('halab net readdress m3', 'Move a host, as when its pod is replaced'),
  });
}

function diskCommands(halab: HalabCommand): Commands<DiskFault['type'] | 'wipe' | 'corrupt' | 'dropSegment'> {
  const disk = addParent(halab, 'disk', 'Inject disk faults: slow, full, read-only, corrupt')
    .example('halab disk slow jn1 500ms', 'Slow down the disk of a JournalNode')
    .example('halab disk full jn1 jn2 --for 20s', 'Fill the disks of a JournalNode majority for 20 seconds');
  const add = (name: string, description: string, purpose: string): HalabCommand =>
    disk
      .command(name)
      .description(description)
      .argument('<targets...>', TARGETS)
      .example(`halab disk ${name} jn1`, purpose);

  const faults = lasting({
    slowDisk: disk
      .command('slow')
      .description('Add latency to every write and sync')
      .argument('<target>', TARGETS)
      .argument('<duration>', 'Latency to add, such as 50ms')
      .option(...JITTER)
      .example('halab disk slow jn1 500ms', 'Slow down the disk of a JournalNode'),
    fullDisk: add('full', 'Fail writes with "no space left on device"', 'Fill the disk of a JournalNode'),
    readOnlyDisk: add('readonly', 'Make the file system read-only', 'Make the disk of a JournalNode read-only'),
    failingSync: add('fail-sync', 'Accept writes but fail every sync', 'Make fsync fail on a JournalNode'),
    unsyncedLost: add('lose-unsynced', 'Discard unsynced data when the process is killed', 'Prepare a power loss'),
  });

  const wipe = add('wipe', 'Delete the data of stopped roles', 'Replace the disk of a stopped JournalNode');
  disk
    .command('copy')
    .description("Replace a stopped role's data with a copy of another's")
    .argument('<source>', 'Role to copy from')
    .argument('<target>', 'Stopped role of the same kind')
    .example('halab disk copy jn1 jn3', 'Refill a JournalNode that has lost its disk')
    .jsonOption()
    .labOptions()
    .acts(async () => (await import('../actions/copy.js')).copy);
  const corrupt = add('corrupt', "Corrupt a role's newest data file", 'Corrupt the edit log of a JournalNode');
  const drop = "Delete a JournalNode's newest finalized segment";
  const dropSegment = add('drop-segment', drop, 'Leave a gap in the edit log of a JournalNode');
  return { ...faults, wipe, corrupt, dropSegment };
}
