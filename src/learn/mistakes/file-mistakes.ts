/** Rules that corrupt a file on all hosts or on one. `clients` rules change what mainly clients read. */
import { HOSTS } from '../live/lesson.js';
import type { Choices } from './choices.js';
import {
  BROKEN_XML,
  type Corruption,
  hostTypo,
  keyTypo,
  replacing,
  tutorialName,
  typo,
  wrongPort,
} from './corruptions.js';
import { CORE, type FileName, HDFS, myidOf, type Procedure, type ProcedureStep, render, ZOO } from './procedure.js';
import type { Mistaken, Rule } from './rule.js';

/** Matches the keys that begin with `prefix`, and lists the corruptions of their `values`. */
interface Target {
  readonly file: FileName;
  readonly prefix: RegExp;
  readonly values: readonly Corruption[];
  /** The hosts where the key has most effect. */
  readonly on?: readonly ('first' | 'second' | 'third')[];
  /** The key's default works. */
  readonly optional?: boolean;
}

type Pool = 'serious' | 'clients' | 'mild';
type Entry = readonly [key: string, value: string];
/** `chooseHosts` returns the hosts that get the mistake. */
type FileRule = (
  correct: Procedure,
  random: Choices,
  chooseHosts: (candidates?: readonly string[]) => readonly string[],
) => Mistaken;

const NAME_NODES = ['first', 'second'] as const;
const KEYS: Readonly<Record<Pool, readonly Target[]>> = {
  serious: [
    { file: ZOO, prefix: /^(init|sync)Limit/, values: [replacing(/$/, 's', ' # ticks')] },
    { file: ZOO, prefix: /^dataDir/, values: [typo, replacing(/.+/, '/tmp/zookeeper')] },
    { file: ZOO, prefix: /^clientPort/, values: [wrongPort, wrongPort] },
    {
      file: ZOO,
      prefix: /^server/,
      values: [hostTypo, hostTypo, replacing(/:\d+$/, ''), replacing(/:(\d+)$/, ';$1', '.$1', ',$1')],
    },
    {
      file: CORE,
      prefix: /^ha.zookeeper.quorum/,
      on: NAME_NODES,
      values: [wrongPort, replacing(/,/g, ';', ' '), replacing(/\bm(\d)/g, 'zk$1', 'node$1')],
    },
    { file: HDFS, prefix: /^dfs.nameservices/, values: [typo, tutorialName] },
    {
      file: HDFS,
      prefix: /^dfs.ha.namenodes/,
      on: NAME_NODES,
      values: [replacing(',', ';', ' ', '.'), replacing(/,.*/, '')],
    },
    { file: HDFS, prefix: /^dfs.namenode.rpc-address/, values: [hostTypo, hostTypo, replacing(':', ';', '.')] },
    { file: HDFS, prefix: /^dfs.namenode.http-address/, on: NAME_NODES, optional: true, values: [hostTypo] },
    {
      file: HDFS,
      prefix: /^dfs.namenode.shared.edits.dir/,
      on: NAME_NODES,
      values: [hostTypo, wrongPort, replacing(/;/g, ','), replacing(/\/[\w-]+$/, ''), replacing('qjournal', 'journal')],
    },
    { file: HDFS, prefix: /^dfs.journalnode.edits.dir/, optional: true, values: [replacing(/^\//, 'file:///', '')] },
    {
      file: HDFS,
      prefix: /^dfs.(name|data)node.\w+.dir/,
      on: NAME_NODES,
      optional: true,
      values: [replacing(/^(file:\/\/)?\//, 'file://')],
    },
    {
      file: HDFS,
      prefix: /^dfs.ha.fencing.methods/,
      on: NAME_NODES,
      values: [
        replacing(')', ''),
        replacing('shell', 'shel', 'Shell'),
        replacing(/^(sshfence\n)?/, 'sshfence,', 'sshfence '),
      ],
    },
    {
      file: HDFS,
      prefix: /^dfs.ha.automatic-failover/,
      on: NAME_NODES,
      values: [typo, replacing('true', 'false', 'yes')],
    },
  ],
  clients: [
    {
      file: HDFS,
      prefix: /^dfs.client.failover.proxy.provider/,
      values: [typo, replacing('.ha.', '.'), replacing('Configured', 'Configure'), replacing(/.*\./, '')],
    },
    { file: CORE, prefix: /^fs.defaultFS/, on: ['third'], values: [typo, tutorialName, replacing('://', ':/', '//')] },
  ],
  mild: [
    { file: ZOO, prefix: /^tickTime/, values: [replacing('2000', '3000')] },
    { file: CORE, prefix: /^hadoop.tmp.dir/, values: [typo] },
    { file: HDFS, prefix: /^dfs.replication/, values: [replacing(/\d/, '1', '4')] },
    { file: HDFS, prefix: /^dfs.(name|data)node.\w+.dir/, on: NAME_NODES, values: [typo] },
  ],
};

/** Returns the entry that replaces this one, or nothing if the key is left out. */
function corruptEntry(
  [key, value]: Entry,
  { values, optional }: Target,
  nameservice: string,
  random: Choices,
): Entry | undefined {
  const suffix = `.${nameservice}`;
  const hasSuffix = key.includes(suffix);
  const ofKey = [
    (): undefined => undefined,
    (): Entry => [keyTypo(key, random), value],
    ...(hasSuffix ? [(): Entry => [key.replace(suffix, random.pick(['', '.mycluster'])), value]] : []),
  ];
  const ofValue = values.map((corrupt) => (): Entry => [key, corrupt(value, random)]);
  return random.pick(optional ? ofValue : [...ofKey, ...ofValue])();
}

const rewrite = (
  steps: readonly ProcedureStep[],
  file: string,
  hosts: readonly string[],
  text: string,
): ProcedureStep[] =>
  steps.map((step) => (step.write === file && hosts.includes(step.host) ? { ...step, text } : step));

const corruptKey =
  (target: Target): FileRule =>
  ({ steps, properties, values }, random, chooseHosts) => {
    const { file, prefix, on } = target;
    const hosts = chooseHosts(on?.map((role) => values[role]));
    const entries = Object.entries(properties[file]);
    const entry = random.pick(entries.filter(([key]) => prefix.test(key)));
    const wrong = corruptEntry(entry, target, values.nameservice, random);
    const changed = entries.map((it) => (it === entry ? wrong : it)).filter((it) => it !== undefined);
    const text = render(file, Object.fromEntries(changed));
    const [key] = entry;
    const change = wrong ? `has ${JSON.stringify(wrong.join('='))} for` : 'lacks';
    const description = `${file} on ${hosts.join(', ')} ${change} ${key}.`;
    const written = wrong && { written: { key: wrong[0], value: wrong[1] } };
    return { steps: rewrite(steps, file, hosts, text), truth: { description, hosts, file, key, ...written } };
  };

const breakXml =
  (file: FileName): FileRule =>
  ({ steps, files }, random, chooseHosts) => {
    const hosts = chooseHosts();
    const [defect, corrupt] = random.pick(Object.entries(BROKEN_XML));
    return {
      steps: rewrite(steps, file, hosts, corrupt(files[file], random)),
      truth: { description: `In ${file} on ${hosts.join(', ')}, ${defect}.`, hosts, file },
    };
  };

const wrongMyid: FileRule = ({ steps, values }, { pick }, chooseHosts) => {
  const hosts = chooseHosts();
  const idOf = pick<(host: string) => string | number>([
    (host) => host,
    (host) => `server.${myidOf(host)}`,
    (host) => myidOf(host) + 10,
    () => (hosts[0] === HOSTS[0] ? 2 : 1),
  ]);
  const isWrong = ({ name, host }: ProcedureStep): boolean => name === 'myid' && hosts.includes(host);
  const description = `myid contains ${hosts.map((host) => `${idOf(host)} on ${host}`).join(', ')}.`;
  return {
    steps: steps.map((it) => (isWrong(it) ? { ...it, run: `echo ${idOf(it.host)} > ${values.dataDir}/myid` } : it)),
    truth: { description, hosts, file: 'myid', step: 'myid' },
  };
};

const notCopied =
  (file: FileName): FileRule =>
  ({ steps }, _random, chooseHosts) => {
    const hosts = chooseHosts();
    return {
      steps: steps.filter((step) => step.write !== file || !hosts.includes(step.host)),
      truth: { description: `${file} is not copied to ${hosts[0]}.`, hosts, file },
    };
  };

function rulesOf(
  choose: (hosts: readonly string[], random: Choices) => readonly string[],
  more: readonly FileRule[],
): Readonly<Record<Pool, readonly Rule[]>> {
  const bind =
    (rule: FileRule): Rule =>
    (correct, random) =>
      rule(correct, random, (hosts = HOSTS) => choose(hosts, random));
  return {
    serious: [...KEYS.serious.map(corruptKey), ...[CORE, HDFS].map(breakXml), wrongMyid, ...more].map(bind),
    clients: KEYS.clients.map(corruptKey).map(bind),
    mild: KEYS.mild.map(corruptKey).map(bind),
  };
}

export const ON_ALL_HOSTS = rulesOf(() => HOSTS, []);
export const ON_ONE_HOST = rulesOf((hosts, { pick }) => [pick(hosts)], [ZOO, CORE, HDFS].map(notCopied));

export const pasteTwice =
  (file: FileName): Rule =>
  ({ steps, files }) => ({
    steps: rewrite(steps, file, HOSTS, files[file] + files[file].replace(/^<\?xml.*\n/, '')),
    truth: { description: `The contents of ${file} are pasted twice.`, hosts: HOSTS, file, step: file },
  });
