/** What a command line of systemctl, service, supervisorctl, reboot or poweroff asks of a lab host. Pure. */
import { ACCEPTED } from '../../../base/accepted.js';
import type { RoleName } from '../../../config/topology.js';
import { readOptions, type Options } from '../options.js';

export interface UnitRequest {
  readonly type: 'systemctl' | 'supervisorctl';
  readonly verb: string;
  readonly units: readonly string[];
  readonly signal: string;
  readonly options: Options;
}

export type ServiceRequest =
  | UnitRequest
  | { readonly type: 'power'; readonly reboots: boolean; readonly isForced: boolean; readonly options: Options }
  /** It asks for what is true already. */
  | { readonly type: 'done'; readonly output: string | undefined }
  | { readonly type: 'refused'; readonly advice: string };

const SERVICE_ADVICE =
  "A lab host can start, stop, restart, kill and query a unit with a role's name, such as hadoop-hdfs-namenode.";

/** The first match counts, because a ZKFC's unit may be named after its NameNode or ZooKeeper. */
const KINDS: readonly (readonly [RegExp, RoleName | undefined])[] = [
  [/secondary|exporter|\.(timer|socket|mount|path)$/i, undefined],
  [/zkfc|failover[_-]?controller/i, 'zkfc'],
  [/name[_-]?node/i, 'namenode'],
  [/journal[_-]?node/i, 'journalnode'],
  [/data[_-]?node/i, 'datanode'],
  [/zookeeper/i, 'zookeeper'],
];

export const kindOfUnit = (unit: string): RoleName | undefined => KINDS.find(([pattern]) => pattern.test(unit))?.[1];

const VERBS = {
  systemctl: [
    'start',
    'stop',
    'restart',
    'kill',
    'status',
    'is-active',
    'is-enabled',
    'is-failed',
    'reset-failed',
    'show',
  ],
  supervisorctl: ['start', 'stop', 'restart', 'signal', 'status', 'pid'],
} as const;

/** ssh between a lab's hosts always works. */
const SSH_ANSWERS: ReadonlyMap<string, string | undefined> = new Map([
  ...['start', 'restart', 'reload', 'enable'].map((verb) => [verb, undefined] as const),
  ['is-active', 'active'],
  ['is-enabled', 'enabled'],
  ['status', 'Active: active (running)'],
]);

const POWER = ['halt', 'poweroff', 'reboot'];

function powerRequest(program: string, argv: readonly string[]): ServiceRequest {
  const options = readOptions(argv, ACCEPTED.options.poweroff);
  const isNow = /^(now|\+?0)$/.test(options.operands[0] ?? (program === 'shutdown' ? '' : 'now'));
  if (!isNow || options.unknown.length > 0)
    return { type: 'refused', advice: '`poweroff` and `reboot` act on the lab host at once.' };
  return {
    type: 'power',
    reboots: (program === 'reboot' || options.has('reboot')) && !options.has('halt'),
    // To `shutdown`, it only means to skip the check of the disks.
    isForced: options.has('force') && program !== 'shutdown',
    options,
  };
}

export function serviceRequest(program: string, argv: readonly string[], host = 'HOST'): ServiceRequest {
  if (program === 'service') return serviceRequest('systemctl', [argv[1] ?? '', argv[0] ?? ''], host);
  if (program !== 'systemctl' && program !== 'supervisorctl') return powerRequest(program, argv);
  const options = readOptions(argv, ACCEPTED.options[program]);
  const [verb = '', ...units] = options.operands;
  // A role is its unit's only process.
  const whom = ['kill-who', 'kill-whom'].find((name) => !/^(main|all)$/.test(options.last(name) ?? 'all'));
  const [unknown = whom && `--${whom}=${options.last(whom)}`] = options.unknown;
  if (program === 'systemctl' && POWER.includes(verb) && unknown === undefined)
    return { type: 'power', reboots: verb === 'reboot', isForced: options.has('force'), options };
  // A lab has no unit files to read again.
  if (`${program} ${options.operands.join(' ')}` === 'systemctl daemon-reload' && unknown === undefined)
    return { type: program, verb, units, signal: '', options };
  const signal = (verb === 'signal' ? units.shift() : options.last('signal')) ?? 'TERM';
  if (program === 'supervisorctl' && verb === 'status' && units.length === 0) units.push('all');
  const isOfSsh =
    program === 'systemctl' && units.length > 0 && units.every((unit) => /^sshd?(\.service)?$/.test(unit));
  if (isOfSsh && SSH_ANSWERS.has(verb))
    return { type: 'done', output: options.has('quiet') ? undefined : SSH_ANSWERS.get(verb) };
  const other = units.find((unit) => !kindOfUnit(unit) && `${program} ${unit}` !== 'supervisorctl all');
  if (/network/i.test(other ?? ''))
    return { type: 'refused', advice: `To simulate it, run: halab net isolate ${host}` };
  if (other !== undefined || units.length === 0 || !VERBS[program].some((each) => each === verb))
    return { type: 'refused', advice: SERVICE_ADVICE };
  if (unknown !== undefined) return { type: 'refused', advice: `Without ${unknown}, it acts on the lab host.` };
  return { type: program, verb, units, signal, options };
}

/** A host can have several roles of a kind. A unit such as `namenode@nn2` or `zookeeper-2` means one of them. */
export function rolesOfUnit<Role extends { readonly id: string; readonly kind: string }>(
  unit: string,
  roles: readonly Role[],
): readonly Role[] {
  const all = roles.filter(({ kind }) => kind === kindOfUnit(unit));
  const numberOf = (name: string): string | undefined => /(\d+)(\.service)?$/.exec(name)?.[1];
  if (all.length < 2 || numberOf(unit) === undefined) return all;
  const words = unit.split(/[^a-z\d]+/i);
  const scores = all.map(({ id }) => id.split('.').filter((part) => words.includes(part)).length);
  const best = Math.max(...scores);
  return all.filter(({ id }, at) => (best > 0 ? scores[at] === best : numberOf(id) === numberOf(unit)));
}
