/** What the rules about a host's files return, and how equal flaws of several hosts become one problem. */
import type { LabError } from '../../../base/errors.js';
import { printableLine } from '../../../base/printable.js';
import type { HostPort } from '../../../config/hadoop/nameservice.js';
import type { SetupProblem } from '../../../observe/cluster-state.js';
import { type Reader, ruleOf } from '../../by-hand/cluster-keys.js';
import { hostNamed } from '../../by-hand/follow.js';
import { hostOf, type Lab, type Plan } from '../../plan/plan.js';
import { CONF_KINDS, confCopyDir, hostRoot } from '../../state/state-dir.js';

/** A Flaw is one thing that is wrong or missing in one host's file. */
export interface Flaw extends Pick<SetupProblem, 'file' | 'key' | 'value' | 'replaces' | 'condition' | 'typed'> {
  readonly host: string;
  /** A clause that begins with the key, if there is one: `dataDir is not set`. */
  readonly text: string;
  /** A sentence without its full stop. By default it says to set the key to `value`, or to correct it. */
  readonly fix?: string | undefined;
  /** The form of a value that only the user can choose. */
  readonly example?: string;
  /** By default they are those of the key. */
  readonly readers?: readonly Reader[];
  /** By default it `stops` something, unless no host that has the flaw reads the key. */
  readonly effect?: SetupProblem['effect'];
}

export const fileOfKey = (key: string): string =>
  /^(fs|ha|hadoop|io|ipc|net)\./.test(key) ? 'core-site.xml' : key.startsWith('dfs.') ? 'hdfs-site.xml' : 'zoo.cfg';

/** The error of one of the configuration readers, without the lab's own directories. */
export function flawOfError(
  { dir }: Lab,
  host: string,
  error: LabError,
  rest: Pick<Flaw, 'readers' | 'condition'>,
): Flaw {
  const prefixes = [...CONF_KINDS.map((kind) => `${confCopyDir({ dir, host, kind })}/`), hostRoot(dir, host)];
  const shorten = (text: string): string => prefixes.reduce((before, prefix) => before.replaceAll(prefix, ''), text);
  const usual = rest.readers?.includes('zookeeper') ? 'zoo.cfg' : 'hdfs-site.xml';
  const [, file = usual, text = ''] = /^(?:(\S+\.(?:xml|cfg)): )?(.*?)\.?$/s.exec(shorten(error.message)) ?? [];
  const fix = error.remedy?.split('\n')[0]?.replace(/\.$/, '');
  return {
    host,
    file,
    text,
    fix: fix && shorten(fix).replace(/^(?!Hadoop|ZooKeeper)[A-Z](?=[a-z])/, (it) => it.toLowerCase()),
    ...rest,
  };
}

/** Why these addresses cannot be those of different hosts of the lab. Undefined if they can. */
export function addressProblem(plan: Plan, addresses: readonly Pick<HostPort, 'host'>[]): string | undefined {
  const hosts = addresses.map(({ host }) => hostNamed(plan, host)?.name);
  const unknown = addresses[hosts.indexOf(undefined)]?.host;
  const names = plan.hosts.map(({ name }) => name).join(', ');
  if (unknown !== undefined) return `names ${unknown}, which is not one of the hosts ${names}`;
  const twice = hosts.find((host, index) => hosts.indexOf(host) < index);
  return twice && `names ${twice} twice`;
}

/** `m1, m2 and m3` */
export const listOf = (names: readonly string[]): string => names.join(', ').replace(/, (?=[^,]*$)/, ' and ');

function fixOf({ key, value, replaces, fix, example }: Flaw): string {
  if (fix !== undefined) return fix;
  if (replaces !== undefined) return `rename ${replaces} to ${key}`;
  if (value !== undefined) return `set ${key} to ${value}`;
  return example === undefined ? `correct ${key ?? 'it'}` : `set ${key}, for example to ${example}`;
}

/** Joins the flaws that differ only in their host, and keeps their order. */
export function problemsOf(plan: Plan, flaws: readonly Flaw[]): readonly SetupProblem[] {
  const groups = new Map<string, readonly Flaw[]>();
  for (const flaw of flaws) {
    const kind = JSON.stringify([flaw.file, flaw.text, fixOf(flaw)]);
    groups.set(kind, [...(groups.get(kind) ?? []), flaw]);
  }
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const { file, key, value, replaces, condition, text } = first;
    const hosts = [...new Set([first, ...others].map(({ host }) => host))];
    const readers = first.readers ?? ruleOf(key ?? '')?.readers ?? [];
    const kinds = hosts.flatMap((host) => hostOf(plan, host).roles.map(({ kind }) => kind));
    const reader = readers.find((each) => each === 'client' || kinds.includes(each));
    const typed = [first, ...others].flatMap((flaw) => flaw.typed ?? []);
    const isAll = hosts.length > 3 && hosts.length === plan.hosts.length;
    const step =
      typed.length > 0 ? fixOf(first) : `In ${file} on ${isAll ? 'all hosts' : listOf(hosts)}, ${fixOf(first)}`;
    return {
      hosts,
      file,
      key,
      value,
      replaces,
      condition,
      reader: reader ?? readers[0] ?? 'client',
      effect: first.effect ?? (reader === undefined && first.readers === undefined ? 'harmless' : 'stops'),
      summary: printableLine(`${isAll ? 'all hosts' : hosts.join(', ')}: ${file}: ${text}`),
      nextStep: printableLine(`${step}.`),
      ...(typed.length > 0 && { typed }),
    };
  });
}
