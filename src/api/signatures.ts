/** The parameters of the public API at run time, for arguments.ts. The types are in types.ts and run-types.ts. */
import { isRecord, optionsOf, type Signature, type ValueType } from './arguments.js';
import type { ExplainOptions } from './explain.js';
import type { PredictOptions, RehearseOptions, RunDrillOptions, SimulateOptions } from './run-types.js';
import type * as Api from './types.js';

const typeOf = (expected: string, accepts: (value: unknown) => boolean): ValueType => ({ expected, accepts });
const listOf = (expected: string, item: ValueType): ValueType =>
  typeOf(expected, (value) => Array.isArray(value) && value.every(item.accepts));
const anyOf = (expected: string, ...types: readonly ValueType[]): ValueType =>
  typeOf(expected, (value) => types.some((type) => type.accepts(value)));

const text = typeOf('a string', (value) => typeof value === 'string');
const number = typeOf('a number', (value) => typeof value === 'number' && !Number.isNaN(value));
const flag = typeOf('true or false', (value) => typeof value === 'boolean');
const callback = typeOf('a function', (value) => typeof value === 'function');
const path = { ...text, expected: 'a path, as a string' };
const texts = listOf('an array of strings', text);
const ports = listOf('an array of numbers', number);
/** Such values often come from the environment, as text. `wholeNumber` checks them. */
const count = anyOf('a number', number, text);
const duration = anyOf("milliseconds, or a string such as '20s'", number, text);
const target = anyOf("a name such as 'nn1', or an array of names", text, texts);
/** A number would lose digits of a session id. */
const session = typeOf("a name such as 'zkfc1', or a session id as a string or bigint", (value) =>
  ['string', 'bigint'].includes(typeof value),
);
const env = typeOf('an object of environment variables', isRecord);
const signal = typeOf('an AbortSignal', (value) => isRecord(value) && typeof value.aborted === 'boolean');
const setting = anyOf('', text, number, flag);
const settings = typeOf(
  'an object of strings, numbers and booleans',
  (value) => isRecord(value) && Object.values(value).every(setting.accepts),
);
const fault = typeOf(
  'a fault with a type, and with the arrays `on`, or `from` and `to`',
  (value) =>
    isRecord(value) &&
    text.accepts(value.type) &&
    ('on' in value ? [value.on] : [value.from, value.to]).every(texts.accepts),
);
const faultOrId = typeOf('an injected fault or its id', (value) => text.accepts(isRecord(value) ? value.id : value));

/** The options of every function that starts a private lab. */
const privateLab = { dir: path, scripts: text, env, signal, hadoop: text, zookeeper: text };
const files = { topology: path, profile: text, config: settings, zoo: settings };
const shape = { nameNodes: number, dataNodes: number, observers: number, manualFailover: flag };
const endpoints = { address: text, rpcPorts: ports, httpPorts: ports, oneAddress: flag };
const stepped = { ...privateLab, nameservice: text, onStep: callback, onWarning: callback };
const seeded = { seed: count, runs: count, jobs: count };

export const FUNCTIONS = {
  startLab: {
    options: optionsOf<Api.StartLabOptions & { name: unknown; oneAddress: unknown }>({
      ...files,
      ...shape,
      ...endpoints,
      ...privateLab,
      kerberos: flag,
      allowOtherUsers: flag,
      name: text,
      timeout: duration,
      onProgress: callback,
    }),
  },
  runDrill: {
    nameOrFile: text,
    options: optionsOf<RunDrillOptions>({
      sim: flag,
      seed: count,
      topology: path,
      observers: number,
      recordTo: path,
      kerberos: flag,
      ...stepped,
      onExpectation: callback,
    }),
  },
  rehearseRunbook: {
    id: text,
    options: optionsOf<RehearseOptions>({
      topology: path,
      to: text,
      downgrade: flag,
      ...stepped,
      onStepDone: callback,
      onProgress: callback,
    }),
  },
  simulate: { options: optionsOf<SimulateOptions>({ scenarios: texts, ...seeded, onResult: callback }) },
  predict: {
    source: path,
    options: optionsOf<PredictOptions>({
      failures: texts,
      ...seeded,
      profile: text,
      nameservice: text,
      vary: text,
      hadoop: text,
      zookeeper: text,
      namespaceSize: count,
      editRate: count,
      config: settings,
      zoo: settings,
      maxOutage: anyOf("a string such as '30s', or an array of them", text, texts),
      measure: flag,
      signal,
      onProgress: callback,
    }),
  },
  explain: {
    // `explain` checks them itself.
    logs: typeOf('', () => true),
    options: optionsOf<ExplainOptions>({
      since: text,
      until: text,
      conf: path,
      redact: flag,
      onProgress: callback,
      signal,
    }),
  },
} satisfies Record<string, Signature>;

const timed = { for: duration, forMs: number };
const waiting = { timeout: duration, nameservice: text, signal };
const faultOptions = optionsOf<Api.FaultOptions>(timed);
const linkOptions = optionsOf<Api.LinkOptions>({ ...timed, oneWay: flag });
const failoverOptions = optionsOf<Api.FailoverOptions>({ ...waiting, to: text });
const link = { a: target, b: target };

export type LabMethod = Exclude<
  keyof Api.RunningLab & string,
  'dir' | 'confDir' | 'endpoints' | 'env' | 'warnings' | 'notRehearsed' | 'net' | 'disk' | 'events' | 'stop'
>;

export const LAB_METHODS: Readonly<Record<LabMethod | 'events', Signature>> = {
  waitForActive: { options: optionsOf<Api.WaitOptions>(waiting) },
  failover: {
    options: { ...failoverOptions, ...anyOf("a NameNode's id, or an object of options", text, failoverOptions) },
  },
  killActive: {
    options: optionsOf<Api.KillActiveOptions>({
      ...waiting,
      target: text,
      with: text,
      on: text,
      rounds: count,
      maxOutage: duration,
      onProgress: callback,
    }),
  },
  status: {},
  check: { options: optionsOf<Api.CheckOptions>({ wait: duration, nameservice: text, signal }) },
  events: { options: optionsOf<Api.EventOptions>({ since: number, signal }) },
  logs: { target },
  kill: { target, options: optionsOf<{ powerLoss: unknown }>({ powerLoss: flag }) },
  pause: { target },
  resume: { target },
  terminate: { target },
  start: { target },
  restart: { target, options: optionsOf<Api.RestartOptions>({ hadoop: text, zookeeper: text }) },
  hold: { state: text, options: optionsOf<Api.FaultOptions & { target: unknown }>({ ...timed, target }) },
  expire: { target: anyOf(`${session.expected}, or an array of these`, session, listOf('', session)) },
  staleKeytab: { target, options: faultOptions },
  stepClock: { target, byMs: number, options: faultOptions },
  inject: { fault, options: faultOptions },
  // Every argument is checked against this.
  heal: { fault: faultOrId },
};

export const NET_METHODS: Readonly<Record<keyof Api.NetFaults, Signature>> = {
  cut: { ...link, options: linkOptions },
  isolate: { target, options: linkOptions },
  halves: { ...link, options: linkOptions },
  bridge: {
    ...link,
    options: {
      ...optionsOf<Api.FaultOptions & { over: unknown }>({ ...timed, over: target }),
      ...typeOf('an object with the option "over"', (value) => isRecord(value) && target.accepts(value.over)),
    },
  },
  dark: { hosts: target, options: faultOptions },
  delay: {
    ...link,
    by: duration,
    options: optionsOf<Api.LinkOptions & Api.JitterOptions>({ ...timed, oneWay: flag, jitter: duration }),
  },
  loss: { ...link, chance: number, options: linkOptions },
  bandwidth: { ...link, bytesPerSecond: number, options: linkOptions },
  refuse: { target, options: optionsOf<Api.FromOptions & { port: unknown }>({ ...timed, from: target, port: number }) },
  halfOpen: { ...link, options: faultOptions },
  unresolve: {
    target,
    options: optionsOf<Api.FromOptions & { ownName: unknown }>({ ...timed, from: target, ownName: flag }),
  },
  readdress: { target, options: optionsOf<Api.FaultOptions & { old: unknown }>({ ...timed, old: text }) },
};

export const DISK_METHODS: Readonly<Record<keyof Api.DiskFaults, Signature>> = {
  slow: { target, by: duration, options: optionsOf<Api.JitterOptions>({ ...timed, jitter: duration }) },
  full: { target, options: faultOptions },
  readOnly: { target, options: faultOptions },
  failSync: { target, options: faultOptions },
  loseUnsynced: { target, options: faultOptions },
  wipe: { target },
  corrupt: { target },
  dropSegment: { target },
};
