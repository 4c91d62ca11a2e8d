/**
 * The lab's docker and service managers on the plan of a real lab, whose roles exist only as records. A trace has the
 * output and exit code of a line, and what it asked of the roles and hosts.
 */
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, vi } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { splitLine } from '../../src/base/split-line.js';
import { forgetState } from '../../src/cluster/container-state.js';
import { openLab } from '../../src/cluster/lab.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { hostOf, mapOfPlan, rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { containerFile, logFile, stateDir } from '../../src/cluster/state/state-dir.js';
import { defaultFiles } from '../../src/config/compose/find.js';
import { docker } from '../../src/tools/hosts/lab-docker.js';
import { manage } from '../../src/tools/hosts/services/main.js';
import { Supervisor } from '../../src/tools/hosts/supervisor.js';
import { embedding } from '../../src/tools/shared/embedding.js';
import { report } from '../../src/tools/shared/terminal.js';
import { copyExample, override } from '../cluster/compose-fixture.js';
import { LabFixture } from '../cluster/lab-fixture.js';
import { readCompose } from '../config/compose/strict.js';

const START_MS = Date.parse('2030-01-01');
const logLine = (text) => `2020-01-01 00:00:00,000 INFO org.Example: ${text}\n`;

/** The state of the roles and faults. Time passes only while a role starts, or while a stop waits for one. */
class World {
  nowMs = START_MS;
  states = new Map();
  faults = [];
  effects = [];
  isWaiting = false;
  failsToStart = false;
  lastFault = 0;

  stateOf = (id) => this.states.get(id) ?? 'alive';

  processOf(id) {
    if (this.isWaiting) this.nowMs += 1000;
    const state = this.stateOf(id);
    const isAlive = state === 'alive' || state === 'paused';
    return isAlive ? { kind: 'alive', pid: 4242, facts: { paused: state === 'paused' } } : { kind: state };
  }

  change(verb, roles, state) {
    if (roles.length === 0) return;
    const waited = this.isWaiting ? ` after ${Math.round((this.nowMs - START_MS) / 10_000) * 10} s` : '';
    this.effects.push(`${verb} ${roles.map(({ id }) => id)}${waited}`);
    this.isWaiting = state === undefined;
    for (const { id } of roles) this.states.set(id, state ?? this.stateOf(id));
  }

  arenaOf(lab) {
    const verb = (name, state) => async (roles) => this.change(name, roles, state);
    return {
      lab,
      map: mapOfPlan(lab.plan),
      isRunning: (id) => this.stateOf(id) === 'alive',
      ...{ stop: verb('stop', 'absent'), kill: verb('kill', 'stale') },
      ...{ pause: verb('pause', 'paused'), resume: verb('resume', 'alive') },
      signal: async (roles, name) =>
        this.change(name, roles, name === 'SIGQUIT' || this.stateOf(roles[0]?.id) === 'paused' ? undefined : 'stale'),
      wipe: async (role) => this.change('wipe', [role], 'absent'),
      start: async (roles) => {
        if (this.failsToStart) throw new LabError('ROLE_DIED', 'it died');
        this.nowMs += 2000;
        const stopped = roles.filter(({ id }) => this.processOf(id).kind !== 'alive');
        this.change('start', stopped, 'alive');
        for (const role of stopped) forgetState(lab, role);
      },
      faults: () => this.faults,
      inflict: async (fault) => {
        this.effects.push(`cut ${fault.from} from ${fault.to}`);
        this.faults = [...this.faults, { id: `f${++this.lastFault}`, fault, sinceMs: this.nowMs }];
        return this.faults.at(-1);
      },
      heal: async (ids) => {
        for (const { id, fault } of this.faults) if (ids.includes(id)) this.effects.push(`heal ${fault.from}`);
        this.faults = this.faults.filter(({ id }) => !ids.includes(id));
      },
    };
  }
}

/** The example's project with these overrides. `files` are further files beside it. */
export async function recordedLab(services, files = {}) {
  const fixture = new LabFixture();
  afterAll(() => fixture.end());
  const [cwd, place] = [join(fixture.home, 'repo'), { dir: fixture.dir, name: undefined }];
  copyExample(cwd, { ...override(...services), ...files });
  await openOrMakeLab(place, { topology: cwd, compose: true, isListed: false });
  const { labFile } = stateDir(place.dir);
  const planned = readFileSync(labFile, 'utf8');

  async function reset(service, editPlan) {
    writeFileSync(labFile, editPlan(planned));
    rmSync(dirname(containerFile(place.dir, 'any', 'state')), { recursive: true, force: true });
    for (const { id } of rolesOfPlan(openLab(place).plan)) {
      mkdirSync(dirname(logFile(place.dir, id)), { recursive: true });
      writeFileSync(logFile(place.dir, id), logLine(`${id} began`) + logLine(`${id} is ready`));
    }
    if (service === undefined) return;
    writeFileSync(join(cwd, 'further.yaml'), `services: {${service}}`);
    await openOrMakeLab(place, { compose: readCompose([...defaultFiles(cwd, {}), join(cwd, 'further.yaml')], {}) });
  }

  async function type(world, line) {
    const words = splitLine(line.trimEnd());
    const env = {};
    while (/^\w+=/.test(words[0])) Object.assign(env, Object.fromEntries([words.shift().split('=')]));
    const [program, ...argv] = words;
    const lab = openLab(place);
    const record = (text) => world.effects.push(text) && 0;
    const supervise = (its) =>
      Object.assign(new Supervisor(its, world.arenaOf(its)), { processOf: ({ id }) => world.processOf(id) });
    const around = {
      ...{
        here: { lab, host: hostOf(lab.plan, 'journal1') },
        cwd,
        env: { ...env, HALAB_REMOTE: 'journal1' },
        supervise,
      },
      runOnHost: async (_program, _here, host, text) => record(`${host.name}$ ${text}`),
      copy: async (_program, operands) => record(`copy ${operands.join(' ')}`),
      ssh: async () => 0,
    };
    let output = '';
    const store = {
      get output() {
        return output;
      },
      /** A role whose log has been printed writes once more and dies, which ends `logs -f`. */
      set output(text) {
        const [, id] = /(\w+) is ready\n$/.exec(text) ?? [];
        if (id !== undefined) appendFileSync(logFile(place.dir, id), logLine('later'));
        if (id !== undefined) world.states.set(id, 'stale');
        output = text;
      },
    };
    world.effects = [];
    const main = program === 'docker' ? docker : manage;
    const code = await embedding.run(store, () =>
      main(program, argv, around).catch((error) => (error instanceof LabError ? report(error) : Promise.reject(error))),
    );
    return { output, code, effects: world.effects };
  }

  /**
   * Runs the steps in a lab whose roles all run, and returns a trace for each line. A step may also be a function that
   * changes the World. `service` is a further override, and `editPlan` changes the text of the stored plan.
   */
  return async (steps, { service, editPlan = (text) => text } = {}) => {
    await reset(service, editPlan);
    const [world, traces] = [new World(), []];
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => world.nowMs);
    try {
      for (const step of steps) {
        if (typeof step === 'function') step(world);
        else traces.push(await type(world, step));
      }
    } finally {
      clock.mockRestore();
    }
    return traces;
  };
}
