/** A simulated cluster whose events and status are the input of the protocol views, as in a recording. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { simCommand } from '../../../src/api/sim-commands.js';
import { openSimArena, runInSim, type SimArena } from '../../../src/arena/sim.js';
import { isProgressEvent, type StampedEvent } from '../../../src/base/events.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import type { LogLine } from '../../../src/cluster/process/logs.js';
import type { LabStatus, ProcessState } from '../../../src/cluster/status.js';
import { foldEvents, noFacts } from '../../../src/dashboard/protocol/facts.js';
import type { ViewInput } from '../../../src/dashboard/protocol/view-input.js';
import { plainText, type Line } from '../../../src/dashboard/text.js';
import type { ViewRow } from '../../../src/dashboard/views/view.js';
import { sleep } from '../../../src/host/host.js';

export interface SceneOptions {
  readonly topology?: string;
  readonly hadoop?: Readonly<Record<string, string>>;
  readonly setUp?: 'active' | 'started';
}

const STATES: Readonly<Record<string, ProcessState>> = {
  RoleKilled: 'dead',
  RolePaused: 'paused',
  RoleResumed: 'running',
  RoleLaunched: 'running',
};

export class Scene {
  readonly arena: SimArena;
  readonly events: readonly StampedEvent[];
  readonly #logs: readonly LogLine[];

  constructor(arena: SimArena, events: readonly StampedEvent[], logs: readonly LogLine[]) {
    this.arena = arena;
    this.events = events;
    this.#logs = logs;
  }

  /** Applies a verb to the target, and returns the id of the first role that the target names. */
  async act(verb: 'kill' | 'pause' | 'resume' | 'start', ...targets: readonly string[]): Promise<string> {
    const roles = await this.arena.resolve(targets);
    await this.arena[verb](roles);
    return String(roles[0]?.id);
  }

  pass(ms: number): Promise<void> {
    return sleep(this.arena.clock, ms);
  }

  /** Creates directories, each of which is one edit. */
  async write(...paths: readonly string[]): Promise<void> {
    const { exitCode, stderr } = await this.arena.command(['hdfs', 'dfs', '-mkdir', ...paths]);
    if (exitCode !== 0) throw new Error(stderr);
  }

  /** With `old`, the input lacks the events that earlier releases did not record. */
  async input({ old = false } = {}): Promise<ViewInput> {
    const state = await this.arena.observe({ timeoutMs: 50 });
    const states = new Map<string, ProcessState>();
    for (const event of this.events) {
      const entered = STATES[event.type];
      if (event.type === 'RoleStopped') states.set(event.role, 'dead');
      else if ('target' in event && entered !== undefined) states.set(event.target, entered);
    }
    const process = { pid: undefined, uptimeMs: undefined, pssKb: undefined };
    const status: LabStatus = {
      ...state,
      name: 'test',
      dir: '',
      startedAt: undefined,
      probedAt: state.observedAtMs,
      profile: 'fast',
      pssKb: undefined,
      faults: this.arena.faults(),
      hosts: state.hosts.map((host) => ({
        ...host,
        roles: host.roles.map((role) => ({ ...role, ...process, state: states.get(role.id) ?? 'stopped' })),
      })),
    };
    const facts = foldEvents(noFacts(), old ? this.events.filter((event) => !isProgressEvent(event)) : this.events);
    return { status, facts, inspection: undefined, logs: [...this.#logs], nowMs: state.observedAtMs, width: 79 };
  }
}

/** Starts a simulated cluster and runs `play` in its virtual time. */
export async function inScene<T>(options: SceneOptions, play: (scene: Scene) => Promise<T>): Promise<T> {
  const events: StampedEvent[] = [];
  const logs: LogLine[] = [];
  const arena = await openSimArena({
    drafted: await draftPlan(options.topology ?? 'configs/fast', { keys: { hadoop: options.hadoop ?? {} } }),
    seed: 1,
    setUp: options.setUp ?? 'active',
    runCommand: simCommand,
    listeners: [{ onEvent: (event) => events.push(event), onLog: (line) => logs.push(line) }],
  });
  return runInSim(arena, () => play(new Scene(arena, events, logs)));
}

/** Writes the default configuration with these roles on hosts m1, m2, and so on. It lasts for the current test. */
export function topologyOf(hosts: readonly string[]): string {
  const path = mkdtempSync(join(tmpdir(), 'halab-views-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  cpSync('configs/book', path, { recursive: true });
  if (!hosts.join().includes('zookeeper')) rmSync(join(path, 'zoo.cfg'));
  const lines = hosts.map((roles, index) => `  m${index + 1}: [${roles}]\n`);
  writeFileSync(join(path, 'topology.yaml'), `profile: fast\nhadoop: .\nhosts:\n${lines.join('')}`);
  return path;
}

const linesText = (lines: readonly Line[]): string => lines.map((line) => plainText(line).trimEnd()).join('\n');

export const textOf = (rows: readonly ViewRow[]): string => linesText(rows.map(({ line }) => line));

/** The detail page of the first selectable row that matches. */
export function detailsOf(rows: readonly ViewRow[], pattern: RegExp): string {
  const row = rows.find(({ line, details }) => details !== undefined && pattern.test(plainText(line)));
  if (row?.details === undefined) throw new Error(`no row with details matches ${pattern}:\n${textOf(rows)}`);
  return linesText(row.details());
}
