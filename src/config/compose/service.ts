/** Reads one service of a Compose project. */
import { resolve } from 'node:path';
import { ACCEPTED, namesOfEntry } from '../../base/accepted.js';
import { compoundDurationMs } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { checkLimit } from '../../base/limits.js';
import { orElse } from '../../base/or-else.js';
import { settingOf } from '../hadoop/image-env.js';
import { readIfRelevant } from '../input-file.js';
import { envFilesOf, type Environments } from './environment.js';
import { mountedFile } from './mounts.js';
import { LAB_USER, type ComposeService, type ReadService } from './project.js';
import { splitComposeCommand } from './split-command.js';
import { layersAt, namesIn, textOf, type Layers, type Value } from './value.js';

const NAME = /^\w[\w.-]{0,127}$/;
/** A service's further published ports are left out. */
const MAX_PORTS = 1000;

/** What the services of one project share while they are read. */
export interface Reading {
  readonly project: string;
  /** The top-level mappings of its files. */
  readonly roots: Layers;
  readonly environments: Environments;
  /** The invalid values so far. Each is left out of its service. */
  readonly problems: LabError[];
  containers: number;
}

const wordsOf = (value: Value | undefined): readonly string[] =>
  value?.kind === 'list' ? value.names() : splitComposeCommand(value?.text() ?? '');

function rangeOf(value: Value, most: number): ComposeService['ports'] {
  const field = (key: string): string => value.get(key)?.text() ?? '';
  const text =
    value.kind === 'mapping' ? `${field('published')}:${field('target')}/${field('protocol')}` : value.text();
  const [, published, first, last = first, protocol] =
    /^(?:(?:.*:)?(\d*)(?:-\d+)?:)?(\d+)(?:-(\d+))?(?:\/(\w*))?$/.exec(text) ?? [];
  if (first === undefined) throw value.error(`"${text}" is not a port, such as 9871:9870`);
  if (!Number(published) || (protocol || 'tcp').toLowerCase() !== 'tcp') return [];
  const length = Math.min(Number(last) - Number(first) + 1, most);
  return Array.from({ length }, (_, at) => [Number(published) + at, Number(first) + at]);
}

/** The source of a volume is its key in the file. */
function mountOf(value: Value): ComposeService['mounts'] {
  const isLong = value.kind === 'mapping';
  const [source, target] = isLong ? ['source', 'target'].map((key) => value.get(key)?.text()) : value.text().split(':');
  if (!source || !target) return [];
  const isBind = isLong ? value.get('type')?.text() === 'bind' : /^[./~]/.test(source);
  return [[isBind ? value.path(source) : source, resolve('/', target)]];
}

function configOf(value: Value, roots: Layers): ComposeService['mounts'] {
  const name = value.shortFor('source')?.text() ?? '';
  const file = layersAt(roots, 'configs', name, 'file').at(-1)?.path();
  const target = value.kind === 'mapping' ? value.get('target')?.text() : undefined;
  return file === undefined ? [] : [[file, resolve('/', target ?? name)]];
}

const ROLE = /^(?=\w+$).*(role|type|mode|service)/i;

/** A client may use a DataNode's image or wait for one, so a mere mention is not enough. */
function daemonOf(
  { name, image, environment }: Pick<ReadService, 'name' | 'image' | 'environment'>,
  line: string,
): ComposeService['runs'] {
  const roles = [...environment].flatMap(([key, { value }]) => (ROLE.test(key) ? value.toLowerCase() : []));
  const isIn = (text: string, pattern: string): boolean => new RegExp(pattern, 'i').test(text);
  const isHelper = isIn(name, 'client|exporter|format|init');
  return (['datanode', 'zkfc'] as const).find(
    (daemon) =>
      isIn(line, String.raw`(^|hdfs +|start[ _-]+|\.sh +|/)${daemon}\b(?![:-]| +(-format|\d))`) ||
      roles.includes(daemon) ||
      (!isHelper && isIn(name, `(^|[_.-])(${daemon === 'datanode' ? 'data[_-]?node|dn' : daemon})([^a-z]|$)`)) ||
      (!isHelper && line === '' && image.includes(daemon)),
  );
}

const lastOfEach = <T>(all: readonly T[], key: (each: T) => unknown): readonly T[] => [
  ...new Map(all.map((each) => [key(each), each])).values(),
];

function checked(value: Value | undefined, text = value?.text()): string | undefined {
  if (value && text && !NAME.test(text)) throw value.error(`"${text}" is not a valid name`);
  return text || undefined;
}

function replicaCount(scale: Value | undefined): number {
  if (scale === undefined) return 1;
  if (!/^\d+$/.test(scale.text())) throw scale.error('the number of replicas is not a whole number');
  checkLimit('hosts', Number(scale.text()), scale.place);
  return Number(scale.text());
}

const NO_DAEMON = /^(exec )?(\S*\/)?(hdfs|hadoop) (d?fs|\w+admin|fsck|(namenode|zkfc) -(format|bootstrap|init))/;

/** Whether the line ends with one of Hadoop's commands that exit. */
const isJob = (line: string): boolean =>
  NO_DAEMON.test(
    line
      .trim()
      .split(/[;&|\n]|sh -\w*c /)
      .at(-1)
      ?.trim() ?? '',
  );

/** Its own health check, or else that of its Dockerfile. */
function hasHealthcheck(checks: Layers, dockerfile: string | undefined): boolean {
  const isOff =
    textOf(layersAt(checks, 'disable')) === 'true' || wordsOf(layersAt(checks, 'test').at(-1))[0] === 'NONE';
  if (checks.length > 0 || dockerfile === undefined) return checks.length > 0 && !isOff;
  return /^ *HEALTHCHECK +(?! |NONE)/im.test(readIfRelevant(dockerfile, () => true)?.toString() ?? '');
}

function labelsIn(layer: Value): readonly (readonly [string, string])[] {
  if (layer.kind === 'mapping') return [...layer.entries()].map(([key, value]) => [key, value.text()]);
  return layer.names().map((item) => [item.replace(/=.*/s, ''), item.replace(/^[^=]*=?/, '')]);
}

const isLabUser = (layers: Layers): boolean =>
  orElse(() => LAB_USER.test(textOf(layersAt(layers, 'user')) ?? ''), false);

/** The keys that a lab reads only in part. A value that it cannot read must not stop a lab that started before. */
function behaviourOf(
  layers: Layers,
): Pick<ComposeService, 'restart' | 'stopSignal' | 'stopGraceMs' | 'labels' | 'unapplied'> {
  const keys = namesIn(layers).filter((key) => !key.startsWith('x-') && layersAt(layers, key).length > 0);
  const warned = namesOfEntry(ACCEPTED.serviceKeys, 'warned');
  const silent = namesOfEntry(ACCEPTED.serviceKeys).filter((key) => !warned.includes(key));
  const unapplied = keys.filter((key) => !silent.includes(key) && !(key === 'user' && isLabUser(layers)));
  const read = <T>(key: string, parse: (its: Layers) => T): T | undefined => {
    const found = orElse(() => [parse(layersAt(layers, key))], []);
    if (found.length === 0) unapplied.push(key);
    return found[0];
  };
  const condition = read('deploy', (its) => {
    unapplied.push(...namesIn(its).flatMap((key) => (key === 'replicas' ? [] : `deploy.${key}`)));
    return textOf(layersAt(its, 'restart_policy', 'condition'));
  });
  const restart = condition?.replace(/^any$/, 'always').replace(/^none$/, 'no') ?? read('restart', textOf) ?? 'no';
  if (restart !== 'no' && condition === undefined) unapplied.push('restart');
  if (read('network_mode', textOf) === 'none') unapplied.push('network_mode');
  const stopGraceMs = read('stop_grace_period', (its) => {
    const text = textOf(its);
    return text === undefined ? undefined : compoundDurationMs(text, 'stop_grace_period');
  });
  const labels = read('labels', (its) => Object.fromEntries(its.flatMap(labelsIn)));
  return { restart, stopSignal: read('stop_signal', textOf), stopGraceMs, labels, unapplied };
}

/** Throws LabError if the service is not a mapping, or the project has too many containers. */
export function readService(reading: Reading, name: string, layers: Layers): ReadService {
  const { project, roots } = reading;
  const attempt = <T>(read: () => T): T | undefined => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      reading.problems.push(error);
      return undefined;
    }
  };
  const at = (key: string, ...rest: readonly string[]): Layers => layersAt(layers, key, ...rest);
  const items = (key: string): Layers => at(key).flatMap((layer) => layer.items());
  const mappings = (key: string): Layers => at(key).filter(({ kind }) => kind === 'mapping');
  const text = (key: string): string | undefined => attempt(() => textOf(at(key)));
  const names = (...keys: readonly string[]): readonly string[] =>
    attempt(() => namesIn(keys.flatMap((key) => at(key)))) ?? [];
  const nameAt = (key: string): string | undefined => attempt(() => checked(at(key).at(-1)));
  const externalOf = (kind: string, key: string): string =>
    attempt(() => layersAt(roots, kind, key, 'external').at(-1)?.shortFor('name')?.text()) ?? 'false';
  const resource = (kind: string, key: string): string => {
    const external = externalOf(kind, key);
    const implied = external === 'false' ? `${project}_${key}` : external === 'true' ? key : external;
    return attempt(() => textOf(layersAt(roots, kind, key, 'name'))) ?? implied;
  };
  attempt(() => checked(layers.at(-1), name));
  const length = attempt(() => replicaCount([...at('scale'), ...at('deploy', 'replicas')].at(-1))) ?? 1;
  reading.containers += length;
  checkLimit('containers', reading.containers, layers.at(-1)?.place ?? name);
  const fixedName = nameAt('container_name');
  const mode = text('network_mode');
  const sharesNetworkOf = /^service:(.+)/.exec(mode ?? '')?.[1];
  const networks = names('networks');
  const context = at('build')
    .flatMap((layer) => layer.shortFor('context') ?? [])
    .at(-1);
  const buildDir = attempt(() => context?.path() ?? at('build')[0]?.path('.'));
  const dockerfile = attempt(() => textOf(layersAt(mappings('build'), 'dockerfile'))) ?? 'Dockerfile';
  const volumes = items('volumes').flatMap((value) => attempt(() => mountOf(value)) ?? []);
  const written = lastOfEach(volumes, ([, target]) => target);
  const ports: ComposeService['ports'][number][] = [];
  for (const value of items('ports')) ports.push(...(attempt(() => rangeOf(value, MAX_PORTS - ports.length)) ?? []));
  const [entrypoint = [], command = []] = ['entrypoint', 'command'].map((key) =>
    attempt(() => wordsOf(at(key).at(-1))),
  );
  const environment = attempt(() => reading.environments.of(layers)) ?? new Map();
  const dependency = (other: string, key: string): string | undefined =>
    orElse(() => textOf(layersAt(mappings('depends_on'), other, key)), undefined);
  const stated = names('depends_on');
  const dependsOn = [...stated, ...names('links'), ...(sharesNetworkOf ? [sharesNetworkOf] : [])].map((each) =>
    each.replace(/:.*/, ''),
  );
  const line = [...entrypoint, ...command].join(' ');
  const service = {
    ...behaviourOf(layers),
    name,
    containers: fixedName ? [fixedName] : Array.from({ length }, (_, index) => `${project}-${name}-${index + 1}`),
    hostname: nameAt('hostname'),
    domainname: nameAt('domainname'),
    aliases: networks
      .flatMap((key) => [
        ...layersAt(mappings('networks'), key, 'aliases').flatMap((layer) => layer.items()),
        ...layersAt(mappings('networks'), key, 'ipv4_address').slice(-1),
      ])
      .flatMap((value) => attempt(() => checked(value)) ?? []),
    networks: (networks.length > 0 || mode ? networks : ['default']).map((key) => resource('networks', key)),
    sharesNetworkOf,
    networkMode: mode,
    image: text('image') ?? `${project}-${name}`,
    dockerfile: buildDir && resolve(buildDir, dockerfile),
    ports: lastOfEach(ports, String),
    mounts: written.map(([key, target]) => [key.startsWith('/') ? key : resource('volumes', key), target] as const),
    configs: items('configs').flatMap((value) => orElse(() => configOf(value, roots), [])),
    externalTargets: written.flatMap(([key, target]) => (externalOf('volumes', key) === 'false' ? [] : target)),
    entrypoint,
    command,
    environment,
    envFiles: orElse(() => envFilesOf(layers), []).map(({ file }) => file),
    workingDir: text('working_dir'),
    dependsOn: [...new Set(dependsOn)],
    // A link or a shared network implies it.
    restartsWith: dependsOn.filter((other) => !stated.includes(other) || dependency(other, 'restart') === 'true'),
    conditions: new Map(stated.map((other) => [other, dependency(other, 'condition')])),
    variables: [...environment.keys()].filter((variable) => settingOf(variable) === undefined),
    isJob: isJob(line),
    profiles: names('profiles'),
    hasHealthcheck: orElse(() => hasHealthcheck(at('healthcheck'), buildDir && resolve(buildDir, dockerfile)), true),
  };
  const hasSiteFiles =
    ['core-site.xml', 'hdfs-site.xml'].some((file) => mountedFile(service, file) !== undefined) ||
    [...environment.keys()].some((variable) => settingOf(variable) !== undefined);
  return { ...service, hasSiteFiles, runs: daemonOf(service, line) };
}
