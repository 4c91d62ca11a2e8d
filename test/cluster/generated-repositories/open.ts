/** Makes a lab as `halab up` does, without starting its roles. Only this file knows halab's functions. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import type { Plan } from '../../../src/cluster/plan/plan.js';
import { splitLine } from '../../../src/base/split-line.js';
import { root } from '../lab-fixture.js';
import { MARKER_KEYS } from './hadoop.js';
import { PASSWORD } from './others.js';

export const TARGETS = ['datanode', 'namenode', 'active', 'standby'] as const;

export interface MadeLab {
  readonly plan: Plan;
  readonly markers: Readonly<Record<string, string>>;
  /** As the first ZooKeeper server would read it. */
  readonly tickTime: string | undefined;
  /** Relative to the repository. */
  readonly composeFiles: readonly string[];
  /** The ids of the roles that a name can mean. */
  readonly rolesOf: (target: string) => readonly string[];
  /** The lab's files that have the password. */
  readonly leaks: readonly string[];
}

export type Outcome = MadeLab | { readonly refusal: string };

const OPTIONS = {
  compose: { type: 'string', multiple: true },
  'no-compose': { type: 'boolean' },
  name: { type: 'string' },
} as const;

/** The arguments of each `halab up` command in a message. */
export const printedCommands = (message: string): readonly (readonly string[])[] =>
  [...message.matchAll(/halab up ([^`\n]+)/g)].map(([, line]) => splitLine(line.replace(/\s+#.*/, '').trimEnd()));

const filesWith = (text: string, dir: string): string[] =>
  readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = join(dir, entry.name);
    if (entry.isDirectory()) return filesWith(text, path);
    return entry.isFile() && readFileSync(path).includes(text) ? [path] : [];
  });

/** Runs `halab up ARGS` in `cwd`. */
export async function open(cwd: string, args: readonly string[]): Promise<Outcome> {
  const load = (name: string) => import(join(root, 'dist', `${name}.js`));
  const { openOrMakeLab } = await load('cluster/open-or-make');
  const { mapOfPlan } = await load('cluster/plan/plan');
  const { zooFileOf } = await load('cluster/process/environment');
  const { release } = await load('cluster/plan/reservation');
  const { possibleRoles } = await load('observe/targets');
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const home = join(cwd, '../../home');
  const dir = join(home, 'lab');
  const before = process.cwd();
  process.chdir(cwd);
  try {
    const { lab, described } = await openOrMakeLab(
      { dir, name: values.name, env: { HOME: home, PATH: process.env.PATH } },
      { topology: positionals[0], compose: values.compose ?? !values['no-compose'], isListed: false },
    );
    const plan: Plan = lab.plan;
    const server = plan.hosts.find(({ roles }) => roles.some(({ kind }) => kind === 'zookeeper'));
    const zooFile = server && zooFileOf(lab, server.name);
    const zooCfg = zooFile && existsSync(zooFile) ? readFileSync(zooFile, 'utf8') : undefined;
    return {
      plan,
      markers: Object.fromEntries(Object.values(MARKER_KEYS).map((key) => [key, described.cluster.conf.get(key)])),
      tickTime: zooCfg?.match(/^tickTime=(.*)$/m)?.[1],
      composeFiles: plan.compose?.files.map((file) => relative(cwd, file)) ?? [],
      rolesOf: (target) => possibleRoles(mapOfPlan(plan), target).map(({ id }) => id),
      leaks: filesWith(PASSWORD, dir).map((file) => relative(dir, file)),
    };
  } catch (error) {
    if (error.name !== 'LabError') throw error;
    return { refusal: `${error.message}\n${error.remedy ?? ''}` };
  } finally {
    process.chdir(before);
    await release(dir);
    rmSync(home, { recursive: true, force: true });
  }
}

/**
 * Makes a lab with the code in `checkout`, and opens it again with today's: by the same command, without arguments,
 * with `--set`, and with `--reset`. Returns what each start would run. Empty if the lab cannot be made.
 */
export async function reopen(cwd: string, argument: string, checkout = root): Promise<readonly unknown[]> {
  const load = (from: string, name: string) => import(join(from, 'dist/cluster', `${name}.js`));
  const home = join(cwd, '../../home');
  const place = { dir: join(home, 'lab'), name: undefined, env: { HOME: home, PATH: process.env.PATH } };
  const topology = join(cwd, argument);
  const start = async (from: string, options: object) => {
    const { openOrMakeLab } = await load(
      from,
      existsSync(join(from, 'dist/cluster/open-or-make.js')) ? 'open-or-make' : 'lab',
    );
    const { lab, described } = await openOrMakeLab(place, { compose: true, isListed: false, ...options });
    const { conf } = described.cluster;
    const settings = [...conf.settings()].filter(([key]) => key !== 'dfs.blocksize').sort();
    const hosts = lab.plan.hosts.map(({ name, roles }) => [name, ...roles.map(({ id }) => id)].join(' '));
    const { shared, own } = described.ensemble;
    const zoo = [shared ?? [], own.map((each) => each.zoo)].flat().map((it) => `${it.dataDir} ${it.tickTime}`);
    return { hosts, settings, zoo: [...new Set(zoo)], compose: lab.plan.compose?.files };
  };
  try {
    const first = await start(checkout, { topology }).catch(() => undefined);
    if (first === undefined) return [];
    const all = [first];
    for (const options of [
      { topology },
      {},
      { shape: { config: { 'dfs.blocksize': '2m' } } },
      { topology, reset: true },
    ])
      all.push(await start(root, options));
    return all;
  } finally {
    await (await load(root, 'plan/reservation')).release(place.dir);
    rmSync(home, { recursive: true, force: true });
  }
}
