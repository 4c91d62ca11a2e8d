/**
 * Runs one generated case in a lab, and judges it by the invariant: a runbook either stops at a precondition, having
 * changed nothing, or ends with every acknowledged write and within its stated impact. No command destroys a file.
 * After an interruption, or once a fault between two steps is repaired, running the script again completes it.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rehearse } from '../../../src/api/rehearse.js';
import { readRunbook } from '../../../src/runbook/file.js';
import { impactTasks } from '../../../src/runbook/rehearsal/impact.js';
import { causeEntries, entriesOf, proofEntries, wipedBy } from '../../../src/runbook/rehearsal/plan.js';
import { task, unexpected } from '../../../src/runbook/rehearsal/task.js';
import { Values } from '../../../src/runbook/rehearsal/values.js';
import { site } from '../../predict/files.js';
import { ByHand } from './by-hand.js';
import { compareWithInspection, inspectLab } from './outside-view.js';
import { WithScript } from './with-script.js';
import { markDirectories, runningReleases, Witness } from './witness.js';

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

/** Checks the impact for each stretch between the test's own faults. */
async function watchImpact(limits, stage, arena) {
  let tasks = impactTasks(limits, stage);
  await tasks.begin.perform(arena);
  return {
    check: () => tasks.check.perform(arena),
    async suspend(work) {
      await tasks.checkEvents.perform(arena);
      await work();
      tasks = impactTasks(limits, stage);
      await tasks.begin.perform(arena);
    },
  };
}

/** How long a condition is waited for if a fault between two steps may make it false. */
const BETWEEN_WAIT_MS = 15_000;

/**
 * Resolves with `violation` if the invariant was broken, and with what became of each attempt. `runbook` replaces the
 * steps, which are then typed by hand. The other options are those of a rehearsal.
 */
export async function runCase(given, { runbook: replaced, refusalWaitMs = 4000, waitMs = 120_000, ...options } = {}) {
  const { id, factors } = given;
  const file = readRunbook(id, options);
  const runbook = { ...file.runbook, ...replaced };
  const { slips = false, attempts = 1 } = factors.find(({ axis }) => axis === 'mistake') ?? {};
  const faults = factors.filter(({ inject, before }) => inject && !before);
  const promotions = factors.reduce((sum, { addsPromotions = 0 }) => sum + addsPromotions, runbook.limits.promotions);
  const outcomes = [];
  const disagreements = [];
  let [releases, seen] = [[], undefined];

  const plan = (_file, stage) => (clients, report) => {
    const refuse = async (arena) => {
      markDirectories(stage.whole);
      const cast = given.refused.factors[0].recast(stage.cast);
      const believed = { ...stage, cast, values: new Values(stage.site, stage.lab, cast, stage.files) };
      const inspection = await inspectLab(runbook, believed, arena, true);
      const operator = new WithScript(given.refused, runbook, believed, new Witness(stage.whole, arena));
      const refusal = await operator.follow(clients, [`WAIT=${refusalWaitMs / 1000}`]);
      if (refusal === undefined) throw unexpected(`${given.refused.name} completed`);
      disagreements.push(...compareWithInspection(inspection, refusal));
    };
    const attempt = async (arena, index) => {
      markDirectories(stage.whole);
      const isFirst = index === 0;
      const inspection = replaced || !isFirst ? undefined : await inspectLab(runbook, stage, arena, false);
      const impact = await watchImpact({ ...runbook.limits, promotions }, stage, arena);
      const witness = new Witness(stage.whole, arena);
      const own = isFirst ? given : { ...given, factors: factors.filter(({ before }) => !before) };
      const operator =
        replaced || slips
          ? new ByHand(runbook, stage, witness, slips)
          : new WithScript(own, runbook, stage, witness, impact);
      const first = given.refused ? ['--again'] : [];
      const refusal = await operator.follow(clients, isFirst ? first : ['--again', 'WAIT=15']);
      if (refusal === undefined) await impact.check();
      releases = runningReleases(stage.whole);
      outcomes.push(refusal?.error ?? 'completed');
      seen ??= operator.seen;
      if (inspection === undefined) return;
      disagreements.push(...compareWithInspection(inspection, refusal));
      if (refusal === undefined) disagreements.push(...(operator.wrongValues ?? []));
    };
    const cause = [...causeEntries(file, stage, report)];
    const isEarly = faults.some((it) => it.isBeforeCause || (it.isBeforeOutage && runbook.limits.writes === 'outage'));
    const latent = entriesOf(
      'cause',
      faults.flatMap(({ inject }) => inject(stage)),
    );
    cause.splice(isEarly ? 1 + stage.cast.observers.length : cause.length, 0, ...latent);
    const undone = entriesOf(
      'proof',
      faults.flatMap(({ undo }) => undo?.(stage) ?? []),
    );
    const proof = [...undone, ...proofEntries(file, stage, clients)];
    const attempted = Array.from({ length: attempts }, (_, index) => ({
      ...task(`attempt ${index + 1}`, (arena) => attempt(arena, index)),
      wipes: wipedBy(runbook, stage),
    }));
    return [
      ...cause,
      ...entriesOf('repair', given.refused ? [task('swapped arguments', refuse)] : []),
      ...entriesOf('repair', attempted),
      ...proof.map((entry) => ({ ...entry, work: { ...entry.work, isSkipped: () => outcomes[0] !== 'completed' } })),
    ];
  };

  const dir = mkdtempSync(join(tmpdir(), 'halab-case-'));
  const usualWaitMs = factors.some(({ before }) => before) ? BETWEEN_WAIT_MS : waitMs;
  const waits = { conditionMs: given.stops ? refusalWaitMs : usualWaitMs, resultMs: waitMs };
  const topology = writeCluster(dir, given);
  const result = await rehearse(file, { topology, nameservice: 'small', waits, ...options }, plan).finally(() =>
    rmSync(dir, { recursive: true }),
  );
  if (result.verdict === 'broken') throw new Error(`the case could not be carried out: ${result.reason}`);
  // After a refusal the outage that the runbook is for goes on, so nothing can be read back.
  const isStillDown = outcomes[0] !== 'completed' && outcomes.length > 0 && /not be read back/.test(result.reason);
  return { violation: isStillDown ? undefined : result.reason, outcomes, disagreements, releases, seen, result };
}
