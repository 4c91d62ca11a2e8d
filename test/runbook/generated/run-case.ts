/**
 * Runs one generated case in a lab, and judges it by the invariant: a runbook either stops at a precondition, having
 * changed nothing, or ends with every acknowledged write and within its stated impact. No command destroys a file.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { rehearse } from '../../../src/api/rehearse.js';
import { hasCode } from '../../../src/base/errors.js';
import { readRunbook } from '../../../src/runbook/file.js';
import { impactTasks } from '../../../src/runbook/rehearsal/impact.js';
import { tasksOf } from '../../../src/runbook/rehearsal/perform.js';
import { task, unexpected } from '../../../src/runbook/rehearsal/task.js';
import { entriesOf, planOf } from '../../../src/runbook/rehearsal/plan.js';
import { Values } from '../../../src/runbook/rehearsal/values.js';
import { numberedSteps } from '../../../src/runbook/runbook.js';
import { site } from '../../predict/files.js';
import { compareWithInspection, inspectLab } from './outside-view.js';
import { condition, destroyed, inventory, markDirectories, runningReleases } from './witness.js';

const SMALL = join(import.meta.dirname, '../small');
const ENSEMBLE = { 'server.1': 'm1:2888:3888', 'server.2': 'm2:2888:3888', 'server.3': 'm3:2888:3888' };

function propertiesOf(file) {
  const pairs = readFileSync(join(SMALL, file), 'utf8').matchAll(/<name>(.*)<\/name>\s*<value>(.*)<\/value>/g);
  return Object.fromEntries([...pairs].map(([, key, value]) => [key, value]));
}

/** Returns the topology. */
function writeCluster(dir, { id, factors }) {
  const merged = (pick) => Object.assign({}, ...factors.map(pick));
  const hadoop = {
    ...propertiesOf('hdfs-site.xml'),
    ...merged((each) => ({ ...each.hadoop, ...each.hadoopFor?.[id] })),
  };
  const core = propertiesOf('core-site.xml');
  if (id === 'resync-zookeeper') {
    core['ha.zookeeper.quorum'] = 'm1:2181,m2:2181,m3:2181';
    const zoo = { tickTime: 2000, initLimit: 10, syncLimit: 5, dataDir: '/data/zookeeper', clientPort: 2181 };
    const lines = Object.entries({ ...zoo, ...ENSEMBLE, ...merged((each) => each.zoo) }).map((pair) => pair.join('='));
    writeFileSync(join(dir, 'zoo.cfg'), `${lines.join('\n')}\n`);
  }
  writeFileSync(join(dir, 'core-site.xml'), site(core));
  writeFileSync(join(dir, 'hdfs-site.xml'), site(hadoop));
  writeFileSync(join(dir, 'workers'), factors.some(({ hasSecondDataNode }) => hasSecondDataNode) ? 'm3\nm2\n' : 'm3\n');
  if (!factors.some(({ observers }) => observers)) return dir;
  const both = 'journalnode, namenode, zkfc';
  const hosts = `hosts: {m1: [${both}], m2: [${both}], m3: [${both}, zookeeper, datanode]}`;
  writeFileSync(join(dir, 'topology.yaml'), `name: small\nobservers: 1\n${hosts}\n`);
  return join(dir, 'topology.yaml');
}

/** A host with the same kind of daemon that the step is not for, if possible the one where a mistake costs most. */
function wrongHost({ on }, { cast }) {
  const zookeepers = [...cast['other-zookeepers'], ...cast.zookeeper];
  const peers = /journalnode/.test(on) ? cast.journalnodes : /zookeeper/.test(on) ? zookeepers : cast.namenodes;
  const isForSome = !['any', 'all', 'datanode', 'datanodes', 'other-zookeepers'].includes(on);
  return isForSome
    ? [...cast.active, ...peers].find((host) => peers.includes(host) && !cast[on].includes(host))
    : undefined;
}

class Operator {
  constructor(runbook, stage, arena, slips) {
    Object.assign(this, { runbook, stage, arena, slips, kept: inventory(stage.whole) });
  }

  /** Resolves with the error of the first command whose result differs from the runbook. */
  async perform(step, number, hosts, stage = this.stage) {
    for (const each of tasksOf(step, stage, hosts)) {
      if (each.isSkipped?.()) continue;
      const error = await each.perform(this.arena).then(
        () => undefined,
        (thrown) => (hasCode(thrown, 'UNEXPECTED_RESULT') ? thrown : Promise.reject(thrown)),
      );
      const now = inventory(this.stage.whole);
      const lost = destroyed(this.kept, now);
      if (lost.length > 0) throw unexpected(`step ${number} destroyed ${lost.join(', ')}: ${each.text}`);
      if (error !== undefined) return `step ${number}, ${each.text}: ${error.message}`;
    }
    return undefined;
  }

  async unchangedSince(before, what) {
    const now = await condition(this.stage.whole, this.arena);
    const changed = Object.keys(before).find((key) => !isDeepStrictEqual(now[key], before[key]));
    if (changed !== undefined)
      throw unexpected(`${what}\nIt changed ${JSON.stringify(before[changed])}\ninto ${JSON.stringify(now[changed])}`);
  }

  /** An operator whose step fails on a wrong host notices that. Otherwise the step counts as done. */
  async slip(step, number) {
    const host = wrongHost(step, this.stage);
    if (host === undefined || !('commands' in step)) return false;
    // An election that an earlier step has started can end meanwhile.
    const { states: _states, ...before } = await condition(this.stage.whole, this.arena);
    const { values, cast } = this.stage;
    const pasted = { on: (on, name) => values.on(/^THIS_/.test(name) ? cast[step.on][0] : on, name) };
    // The wrong host has its own variables first, and then those of the right one.
    for (const stage of [this.stage, { ...this.stage, values: pasted }]) {
      const error = await this.perform(step, number, [host], stage);
      if (error === undefined) return true;
      await this.unchangedSince(before, `failed too late on a wrong host: ${error}`);
    }
    return false;
  }

  /** Resolves with the step at which the runbook refused, or with undefined if it completed. */
  async follow(clients) {
    const before = await condition(this.stage.whole, this.arena);
    for (const { section, number, step } of numberedSteps(this.runbook)) {
      if (step === this.runbook.repair[0])
        for (const each of this.stage.upgrade?.afterBackup(clients) ?? []) await each.perform(this.arena);
      const isChanging = section === 'backup' || section === 'repair';
      if (this.slips && isChanging && (await this.slip(step, number))) continue;
      const error = await this.perform(step, number);
      if (error === undefined) continue;
      if (section !== 'preconditions') throw unexpected(`stopped after its preconditions: ${error}`);
      await this.unchangedSince(before, `stopped at a precondition: ${error}`);
      return { number, error };
    }
    return undefined;
  }
}

/**
 * Resolves with `violation` if the invariant was broken, and with what became of each attempt. `runbook` replaces the
 * printed steps, and the other options are those of a rehearsal.
 */
export async function runCase(given, { runbook: replaced, refusalWaitMs = 4000, waitMs = 120_000, ...options } = {}) {
  const { id, factors } = given;
  const file = readRunbook(id);
  const runbook = { ...file.runbook, ...replaced };
  const { recast = (cast) => cast, slips = false, attempts = 1 } = factors.find(({ axis }) => axis === 'mistake') ?? {};
  const fault = factors.find(({ inject }) => inject);
  const outcomes = [];
  const disagreements = [];
  let releases = [];

  const plan = (_file, stage) => (clients) => {
    const cast = recast(stage.cast);
    const believed = { ...stage, cast, values: new Values(stage.site, stage.lab, cast, stage.files) };
    const attempt = (index) => ({
      ...task(`attempt ${index + 1}`, async (arena) => {
        markDirectories(stage.whole);
        const inspection =
          replaced || index > 0 ? undefined : await inspectLab(runbook, believed, arena, cast !== stage.cast);
        const impact = impactTasks(runbook.limits, stage);
        await impact.begin.perform(arena);
        const refusal = await new Operator(runbook, believed, arena, slips).follow(clients);
        if (refusal === undefined) await impact.check.perform(arena);
        releases = runningReleases(stage.whole);
        outcomes.push(refusal?.error ?? 'completed');
        if (inspection !== undefined) disagreements.push(...compareWithInspection(inspection, refusal));
      }),
      wipes: runbook.repair.flatMap((step) => tasksOf(step, stage)).find(({ wipes }) => wipes)?.wipes,
    });
    const usual = planOf(file, stage)(clients);
    const firstPrinted = usual.findIndex(({ part }) => part !== 'cause');
    const cause = usual.slice(0, firstPrinted - 1);
    if (fault?.isBeforeInstallation) cause.length = cause.findIndex(({ work }) => / install Hadoop /.test(work.text));
    const latent = entriesOf('cause', fault?.inject(stage) ?? []);
    const isEarly = fault?.isBeforeCause || (fault?.isBeforeOutage && runbook.limits.writes === 'outage');
    cause.splice(isEarly ? 1 + stage.cast.observers.length : cause.length, 0, ...latent);
    const proof = [
      ...entriesOf('proof', fault?.undo?.(stage) ?? []),
      ...usual.filter(({ part }) => part === 'proof').slice(1),
    ].map((entry) => ({ ...entry, work: { ...entry.work, isSkipped: () => outcomes[0] !== 'completed' } }));
    return [
      ...cause,
      ...entriesOf(
        'repair',
        Array.from({ length: attempts }, (_, index) => attempt(index)),
      ),
      ...proof,
    ];
  };

  const dir = mkdtempSync(join(tmpdir(), 'halab-case-'));
  const preconditions = runbook.preconditions.flatMap((step) => step.commands ?? []);
  const waitLimitMs = (command) => (given.stops && preconditions.includes(command) ? refusalWaitMs : waitMs);
  const topology = writeCluster(dir, given);
  const result = await rehearse(file, { topology, nameservice: 'small', waitLimitMs, ...options }, plan).finally(() =>
    rmSync(dir, { recursive: true }),
  );
  if (result.verdict === 'broken') throw new Error(`the case could not be carried out: ${result.reason}`);
  // After a refusal the outage that the runbook is for goes on, so nothing can be read back.
  const isStillDown = outcomes[0] !== 'completed' && outcomes.length > 0 && /not be read back/.test(result.reason);
  return { violation: isStillDown ? undefined : result.reason, outcomes, disagreements, releases, result };
}
