/** Checks the structure of a stored plan, so that a damaged lab.json is reported before a command relies on it. */
import { DAEMON_NAMES } from '../../base/cluster-map.js';
import { PROFILES } from '../../config/profile.js';
import type { Plan, PlannedHost, PlannedRole } from './plan.js';

/** Throws if the value at `path` is invalid. */
type Check = (value: unknown, path: string) => void;

function expecting(what: string, isValid: (value: unknown) => boolean): Check {
  return (value, path) => {
    if (!isValid(value)) throw new Error(`${path} ${value === undefined ? 'is missing' : `is not ${what}`}`);
  };
}

const text = expecting('a string', (value) => typeof value === 'string');
const number = expecting('a number', (value) => typeof value === 'number');
const flag = expecting('true or false', (value) => typeof value === 'boolean');
const list = expecting('a list', Array.isArray);
const object = expecting('an object', (value) => typeof value === 'object' && value !== null && !Array.isArray(value));
const oneOf = (words: readonly unknown[]): Check =>
  expecting(`one of ${words.join(', ')}`, (value) => words.includes(value));

function optional(check: Check): Check {
  return (value, path) => (value === undefined ? undefined : check(value, path));
}

function listOf(check: Check): Check {
  return (value, path) => {
    list(value, path);
    for (const [index, item] of (value as readonly unknown[]).entries()) check(item, `${path}[${index}]`);
  };
}

/** With a type argument, the compiler requires a check for each field. */
function fields<T = Record<string, unknown>>(checks: NoInfer<Readonly<Record<keyof T, Check>>>): Check {
  return (value, path) => {
    object(value, path || 'its content');
    for (const [name, check] of Object.entries<Check>(checks))
      check((value as Record<string, unknown>)[name], path === '' ? name : `${path}.${name}`);
  };
}

const texts = listOf(text);

const role = fields<PlannedRole>({
  id: text,
  kind: oneOf(Object.keys(DAEMON_NAMES)),
  host: text,
  ports: listOf(number),
  httpPort: optional(number),
  sid: optional(number),
  nameNodeId: optional(text),
  nameservices: optional(texts),
  count: optional(number),
  settings: optional(object),
  zooFile: optional(text),
  runtime: optional(fields({ version: text })),
});

const host = fields<PlannedHost>({
  name: text,
  address: text,
  portShift: number,
  aliases: optional(texts),
  fixedPorts: optional(object),
  zooFile: optional(text),
  roles: listOf(role),
});

/** Early releases stored no `electionZnode`. */
const service = { nameservice: text, journal: text, automaticFailover: flag, electionZnode: optional(text) };

const selection = fields({ path: text, sites: listOf(fields({ dir: text })), zoo: fields({ byHost: object }) });

const plan = fields<Plan>({
  version: oneOf([1, 2, 3, 4]),
  name: text,
  profile: oneOf(PROFILES),
  source: text,
  hadoopDir: text,
  ...service,
  others: optional(listOf(fields(service))),
  hosts: listOf(host),
  byHand: optional(object),
  selection: optional((value, path) => (value === 'plain' ? undefined : selection(value, path))),
  hasCopies: optional(flag),
  observers: optional(number),
  nameNodeOrder: optional(texts),
  declared: optional(object),
  shape: optional(fields({ topology: optional(text), profile: oneOf(PROFILES) })),
  runtimeOptions: optional(object),
  kerberos: optional(object),
  moves: optional(fields({ roles: object, releases: object, nameDirs: object })),
  compose: optional(fields({ name: text, files: texts, profiles: texts, services: listOf(fields({ name: text })) })),
});

/** Throws an error that names the first invalid field. */
export const checkStoredPlan = (stored: unknown): void => plan(stored, '');
