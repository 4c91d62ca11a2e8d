/** Reads one service of a Compose project. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { checkLimit } from '../../base/limits.js';
import { IMAGE_VARIABLE } from '../hadoop/image-env.js';
import { readIfRelevant } from '../input-file.js';
import { lenientTextIn } from '../text-file.js';
import type { ComposeService } from './project.js';
import { splitCommand } from './split-command.js';
import { layersAt, namesIn, textOf, type Layers, type Value } from './value.js';

const NAME = /^\w[\w.-]{0,127}$/;
const SITE_FILES = ['core-site.xml', 'hdfs-site.xml'];
const MAX_PORT_RANGE = 1000;

/** The directories from which these mounts take site files. */
export const siteDirsOf = ({ mounts }: Pick<ComposeService, 'mounts'>): readonly string[] =>
  mounts.flatMap(([source]) => {
    if (SITE_FILES.includes(basename(source))) return dirname(source);
    return source.startsWith('/') && SITE_FILES.some((name) => existsSync(join(source, name))) ? source : [];
  });

const wordsOf = (value: Value | undefined): readonly string[] =>
  value?.kind === 'list' ? value.names() : splitCommand(value?.text() ?? '');

function portsOf(value: Value): ComposeService['ports'] {
  const field = (key: string): string => value.get(key)?.text() ?? '';
  const text =
    value.kind === 'mapping' ? `${field('published')}:${field('target')}/${field('protocol')}` : value.text();
  const [, published, first, last = first, protocol] =
    /^(?:(?:.*:)?(\d*)(?:-\d+)?:)?(\d+)(?:-(\d+))?(?:\/(\w*))?$/.exec(text) ?? [];
  if (first === undefined) throw value.error(`"${text}" is not a port, such as 9871:9870`);
  if (!Number(published) || (protocol || 'tcp').toLowerCase() !== 'tcp') return [];
  const length = Math.min(Number(last) - Number(first) + 1, MAX_PORT_RANGE);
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

const assignmentsOf = (value: Value): readonly string[] =>
  value.kind === 'mapping'
    ? [...value.entries()].map(([name, each]) => `${name}=${each.raw()}`)
    : value.items().map((item) => item.raw());

/** A client may use a DataNode's image or wait for one, so a mere mention is not enough. */
function daemonOf(
  { name, entrypoint, command, image }: Omit<ComposeService, 'runs'>,
  environment: readonly string[],
): ComposeService['runs'] {
  const line = [...entrypoint, ...command].join(' ');
  const isIn = (text: string, pattern: string): boolean => new RegExp(pattern, 'i').test(text);
  const isHelper = isIn(name, 'client|exporter|format|init');
  return (['datanode', 'zkfc'] as const).find(
    (daemon) =>
      isIn(line, String.raw`(^|hdfs +|start[ _-]+|\.sh +|/)${daemon}\b(?![:-]| +(-format|\d))`) ||
      environment.some((each) => isIn(each, String.raw`^\w*(role|type|mode|service)\w*=${daemon}$`)) ||
      (!isHelper && isIn(name, `(^|[_.-])(${daemon === 'datanode' ? 'data[_-]?node|dn' : daemon})([^a-z]|$)`)) ||
      (!isHelper && line === '' && image.includes(daemon)),
  );
}

/** `roots` are the project's files. Throws LabError. */
export function readService(project: string, roots: Layers, name: string, layers: Layers): ComposeService {
  const at = (key: string, ...rest: readonly string[]): Layers => layersAt(layers, key, ...rest);
  const items = (key: string): Layers => at(key).flatMap((layer) => layer.items());
  const mappings = (key: string): Layers => at(key).filter(({ kind }) => kind === 'mapping');
  const checked = (value: Value | undefined, text = value?.text()): string | undefined => {
    if (value && text && !NAME.test(text)) throw value.error(`"${text}" is not a valid name`);
    return text || undefined;
  };
  const externalOf = (kind: string, key: string): string =>
    layersAt(roots, kind, key, 'external').at(-1)?.shortFor('name')?.text() ?? 'false';
  const resource = (kind: string, key: string): string => {
    const external = externalOf(kind, key);
    const implied = external === 'false' ? `${project}_${key}` : external === 'true' ? key : external;
    return textOf(layersAt(roots, kind, key, 'name')) ?? implied;
  };
  checked(layers.at(-1), name);
  const scale = [...at('scale'), ...at('deploy', 'replicas')].at(-1);
  if (scale && !/^\d+$/.test(scale.text())) throw scale.error('the number of replicas is not a whole number');
  const length = Number(scale?.text() ?? 1);
  checkLimit('hosts', length, scale?.place ?? name);
  const fixedName = checked(at('container_name').at(-1));
  const mode = textOf(at('network_mode'));
  const sharesNetworkOf = /^service:(.+)/.exec(mode ?? '')?.[1];
  const networks = namesIn(at('networks'));
  const context = at('build')
    .flatMap((layer) => layer.shortFor('context') ?? [])
    .at(-1);
  const buildDir = context?.path() ?? at('build')[0]?.path('.');
  const lastOfEach = <T>(all: readonly T[], key: (each: T) => unknown): readonly T[] => [
    ...new Map(all.map((each) => [key(each), each])).values(),
  ];
  const written = lastOfEach(items('volumes').flatMap(mountOf), ([, target]) => target);
  const mounts = written.map(
    ([key, target]) => [key.startsWith('/') ? key : resource('volumes', key), target] as const,
  );
  const environment = at('environment').flatMap(assignmentsOf);
  const hasVariables = (file: Value): boolean =>
    !!readIfRelevant(file.shortFor('path')?.path() ?? '', (bytes) => IMAGE_VARIABLE.test(lenientTextIn(bytes)));
  const service = {
    name,
    containers: fixedName ? [fixedName] : Array.from({ length }, (_, index) => `${project}-${name}-${index + 1}`),
    hostname: checked(at('hostname').at(-1)),
    domainname: checked(at('domainname').at(-1)),
    aliases: networks
      .flatMap((key) => [
        ...layersAt(mappings('networks'), key, 'aliases').flatMap((layer) => layer.items()),
        ...layersAt(mappings('networks'), key, 'ipv4_address').slice(-1),
      ])
      .flatMap((value) => checked(value) ?? []),
    networks: (networks.length > 0 || mode ? networks : ['default']).map((key) => resource('networks', key)),
    sharesNetworkOf,
    image: textOf(at('image')) ?? `${project}-${name}`,
    dockerfile: buildDir && resolve(buildDir, textOf(layersAt(mappings('build'), 'dockerfile')) ?? 'Dockerfile'),
    ports: lastOfEach(items('ports').flatMap(portsOf), String),
    mounts,
    externalTargets: written.flatMap(([key, target]) => (externalOf('volumes', key) === 'false' ? [] : target)),
    entrypoint: wordsOf(at('entrypoint').at(-1)),
    command: wordsOf(at('command').at(-1)),
    workingDir: textOf(at('working_dir')),
    dependsOn: [...namesIn([...at('depends_on'), ...at('links')]), sharesNetworkOf ?? []]
      .flat()
      .map((each) => each.replace(/:.*/, '')),
    profiles: namesIn(at('profiles')),
    hasHealthcheck: at('healthcheck').length > 0 && textOf(at('healthcheck', 'disable')) !== 'true',
    hasSiteFiles:
      siteDirsOf({ mounts }).length > 0 ||
      environment.some((each) => IMAGE_VARIABLE.test(each)) ||
      items('env_file').some(hasVariables),
  };
  return { ...service, runs: daemonOf(service, environment) };
}
