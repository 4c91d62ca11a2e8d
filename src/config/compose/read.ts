/** Reads a Compose project as `docker compose config` does, with `.env`, override files, `extends` and `include`. */
import { basename, dirname, join } from 'node:path';
import type { LabError } from '../../base/errors.js';
import { checkLimit } from '../../base/limits.js';
import { withEnvFile, type Variables } from './variables.js';
import { Environments } from './environment.js';
import type { ReadProject } from './project.js';
import { readService, type Reading } from './service.js';
import { layersAt, namesIn, textOf, Value, type Layers } from './value.js';

/** The top-level mappings of these files, each after those that it includes. */
function rootsOf(files: readonly string[], variables: Variables, depth = 0, count = { includes: 0 }): Layers {
  return files.flatMap((file) => {
    const root = Value.read(file, variables, dirname(files[0] ?? file));
    const included = (root.get('include')?.items() ?? []).flatMap((item) => {
      checkLimit('includeDepth', depth + 1, item.place);
      checkLimit('includes', ++count.includes, item.place);
      const paths = (item.shortFor('path')?.items() ?? []).map((path) => path.file());
      return rootsOf(paths, withEnvFile(variables, join(dirname(paths[0] ?? file), '.env')), depth + 1, count);
    });
    return [...included, root];
  });
}

/** A service's definition, after those that it extends. */
function withBases(service: Value, root: Value | undefined, read: (file: Value) => Value, depth = 0): Layers {
  const base = service.get('extends');
  if (base === undefined) return [service];
  checkLimit('includeDepth', depth + 1, base.place);
  const file = base.kind === 'mapping' ? base.get('file') : undefined;
  const other = file === undefined ? root : read(file);
  const name = base.shortFor('service')?.text() ?? '';
  const found = other?.get('services')?.get(name);
  if (found === undefined) throw base.error(`extends: there is no service ${name}`);
  return [...withBases(found, other, read, depth + 1), service];
}

export interface Read {
  readonly project: ReadProject;
  /** The first value with which Compose would refuse the project. Its other values are usable. */
  readonly problem: LabError | undefined;
}

/** `files` are absolute paths. Throws LabError with the file and line if their structure cannot be read. */
export function readLeniently(files: readonly string[], env: NodeJS.ProcessEnv, dir = dirname(files[0] ?? '')): Read {
  const given = withEnvFile({ get: (key) => (Object.hasOwn(env, key) ? env[key] : undefined) }, join(dir, '.env'));
  let name: string | undefined;
  const variables: Variables = { get: (key) => (key === 'COMPOSE_PROJECT_NAME' && name) || given.get(key) };
  const roots = rootsOf(files, variables);
  const own = roots.filter(({ source }) => files.includes(source.file));
  name = (variables.get('COMPOSE_PROJECT_NAME') || textOf(layersAt(own, 'name')) || basename(dir))
    .toLowerCase()
    .replace(/^[^a-z0-9]+|[^\w-]/g, '');
  const reading: Reading = {
    project: name,
    roots,
    environments: new Environments(variables),
    problems: [],
    containers: 0,
  };
  if (name === '' && own[0])
    reading.problems.push(own[0].error('the project has no valid name; set COMPOSE_PROJECT_NAME'));
  const rootOf = (value: Value): Value | undefined => roots.find(({ source }) => source === value.source);
  const bases = new Map<string, Value>();
  const readBase = (path: Value): Value => {
    const known = bases.get(path.path());
    const base =
      known?.source.variables === path.source.variables ? known : Value.read(path.file(), path.source.variables);
    checkLimit('includes', bases.set(path.path(), base).size, path.place);
    return base;
  };
  const names = namesIn(layersAt(roots, 'services'));
  checkLimit('hosts', names.length, `${files[0]}: services`);
  const written = names.flatMap((service) => {
    const layers = layersAt(roots, 'services', service).flatMap((layer) => withBases(layer, rootOf(layer), readBase));
    return layers.length === 0 ? [] : readService(reading, service, layers);
  });
  // What other services wait for shows what an image does.
  const isAwaited = (service: string, condition: string): boolean =>
    written.some(({ conditions }) => conditions.get(service) === condition);
  const services = written.map((service) => ({
    ...service,
    hasHealthcheck: service.hasHealthcheck || isAwaited(service.name, 'service_healthy'),
    isJob: service.isJob || isAwaited(service.name, 'service_completed_successfully'),
  }));
  const profiles = variables.get('COMPOSE_PROFILES')?.match(/[^,\s]+/g) ?? [];
  return { project: { name, files, profiles, services }, problem: reading.problems[0] };
}
