/** explain on a few random incidents. `measure.mjs` runs more seeds, and replays a failure. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { productionSeeds, seedsOf } from '../../oracle/seeds.js';
import { DAMAGE_NAMES } from './damage.mjs';
import { evaluate, failuresOf, replayLine } from './evaluate.mjs';
import { recordSimulated } from './record.mjs';

const seeds = (count) => Array.from({ length: count }, (_, index) => index + 1);

async function failuresIn(recorded, damages) {
  expect(recorded.discarded).toBeUndefined();
  const failures = [];
  for (const damage of damages) {
    const found = failuresOf(await evaluate(recorded, damage), damage);
    if (found.length > 0) failures.push(`${found.join(', ')}: ${replayLine(recorded, damage)}`);
  }
  return failures;
}

test.each(seeds(12))('the incident of seed %i, with intact and damaged logs', async (seed) => {
  expect(await failuresIn(await recordSimulated(seed), DAMAGE_NAMES)).toEqual([]);
});

// A new seed may get an incomplete answer, but no false one. A run that does not go as planned has no truth.
test.for([...seedsOf(13, 14), ...productionSeeds(4)])(
  'intact logs lead to no false statement: seed %i',
  async (seed, { skip }) => {
    const recorded = await recordSimulated(seed);
    skip(recorded.discarded !== undefined, recorded.discarded);
    const result = await evaluate(recorded, 'intact');
    const isLogged = result.logs.some(({ text, firstLine }) => text.split('\n').length > firstLine);
    skip(!isLogged, 'every daemon that could have logged the incident was lost with it');
    expect(result, replayLine(recorded, 'intact')).toMatchObject({
      isFalseAllClear: false,
      wrongCauses: [],
      inventedOffsets: 0,
    });
  },
);

test.each([
  ['a restart of the NameNode that an earlier incident made active is reported', 400_037, 'intact'],
  ['a restart of a standby without a stop is reported', 200_251, 'removed'],
  ["a lost ZooKeeper quorum is reported without the ZKFCs' logs", 300_077, 'removed'],
  ['stopping the standbys is no shutdown while a ZKFC shows an active', 100_075, 'cut'],
  ['a ZKFC whose log is cut is not called dead if its session did not expire', 100_172, 'cut'],
  ['a host whose logs are cut is not called lost if its session did not expire', 200_087, 'cut'],
  ['a ZKFC log that begins late does not complete an earlier promotion', 100_229, 'cut'],
  ['a connection that closes during a ZooKeeper outage does not show an exit', 400_027, 'removed'],
  ["a JournalNode's full disk is not the NameNode's", 400_050, 'cut'],
  ['a stop of only the NameNodes, without a start, is reported', 510_167, 'intact'],
  ['a pause after an incident is not part of it', 510_279, 'removed'],
  ['the JournalNodes are not blamed if ZooKeeper was lost at the same moment', 500_193, 'intact'],
  ['an unformatted JournalNode is not blamed for the silence of all other hosts', 510_211, 'intact'],
  ['a ZKFC that reconnected in time did not lose its session', 400_053, 'shifted'],
  ['a ZKFC that was disconnected for long does not prove a clock offset', 200_169, 'removed'],
  ['the reference clock is one that the offset was measured against', 200_225, 'shifted'],
  ["a JournalNode's own full disk is a fault of the journal", 600_512, 'intact'],
  ['a wait that quotes a full disk is a fault of the journal', 610_479, 'intact'],
  ['the fencing of a failed standby does not show that the active had died', 600_751, 'intact'],
  ['a JournalNode that is down does not matter if bad disks end the quorum', 610_066, 'intact'],
  ['the elections of a restarted ZKFC prove no clock offset', 610_819, 'intact'],
  ['a failed restart of a NameNode is not the trigger', 610_525, 'intact'],
  ['a failed restart of a ZKFC is not the trigger', 610_399, 'intact'],
  ['a ZKFC that loses ZooKeeper again after an incident is reported', 610_448, 'intact'],
  ["the old active's ZKFC has left the incident once it is standby", 600_605, 'intact'],
  ['a lost session is not the trigger if the NameNode hung during the outage', 610_787, 'intact'],
  ["a server that expired the active's session still served", 700_439, 'intact'],
  ["a ZooKeeper server on the active's own host shows nothing about the network", 710_419, 'intact'],
  ['a ZKFC that stays stopped is reported', 710_173, 'intact'],
  ['the repeated error of a dropped JournalNode is no answer', 800_443, 'intact'],
  ["a standby's ZKFC that cannot start has lost no session", 800_337, 'intact'],
  ['a host is not called cut off if all ZKFCs lost ZooKeeper', 810_291, 'intact'],
  ['an election that waited for ZooKeeper proves no clock offset', 800_677, 'intact'],
  ['the election after the loss of a third NameNode proves no clock offset', 810_700, 'intact'],
  ["a frozen host can take ZooKeeper's leader with it", 925_740, 'intact'],
  ["a standby's ZKFC that finds the only ZooKeeper server down has lost no session", 18_255, 'intact'],
  ['a dropped JournalNode is not the trigger of an orderly stop', 338_961, 'intact'],
  ['a ZKFC whose log has ended does not show that ZooKeeper served', 339_157, 'intact'],
  ['a silent restart of the active is reported before any election', 30_076, 'intact'],
  ['a new leader that expires sessions on time has had a quorum', 37_597, 'intact'],
  ['the election of a ZKFC that has just rejoined proves no clock offset', 67_603, 'intact'],
  ['a ZKFC that gave up a slow promotion has not lost the lock with its session', 679_793, 'intact'],
  ['a refusal just before a cut does not show that the other hosts could be reached', 505_377, 'intact'],
  ['a standby that won the lock before the old active was promoted has delayed nothing', 312_355, 'intact'],
  ['a session that is lost before the host freezes is the trigger', 763_171, 'intact'],
  ['a slow sync long after an abort does not explain it', 262_403, 'intact'],
  ['after an orderly stop of all NameNodes, a start that fails is the trigger', 193_273, 'intact'],
  ['a wiped JournalNode is still unformatted after a power loss', 231_393, 'intact'],
])('%s', async (_, seed, damage) => {
  const result = await evaluate(await recordSimulated(seed), damage);
  expect(result).toMatchObject({ isFalseAllClear: false, wrongCauses: [], inventedOffsets: 0 });
});

test('a power loss that also takes the only ZooKeeper server is reported, if a log shows it', async () => {
  const recorded = await recordSimulated(650_106);
  expect(recorded.truth).toMatchObject({ trigger: ['host-lost'], present: ['zk-quorum-lost'], tookOver: false });
  const noFalseCause = { wrongCauses: [], inventedOffsets: 0 };
  for (const damage of ['intact', 'cut', 'shifted'])
    expect(await evaluate(recorded, damage), damage).toMatchObject({ ...noFalseCause, isFalseAllClear: false });

  // Without the ZKFCs' logs, only the earlier incident is reported: the other logs have no warning after it.
  const { logs, ...result } = await evaluate(recorded, 'removed');
  expect(result).toMatchObject(noFalseCause);
  const later = logs.flatMap(({ text, firstLine }) => text.split('\n').slice(firstLine - 1, -1));
  expect([...new Set(later.map((line) => line.split(' ')[2]))]).toEqual(['INFO']);
});

test('a fencing failure names the NameNode that was being fenced', async () => {
  const { incidents } = await explain((await recordSimulated(800_593)).logs);
  expect(incidents[0].from).toBe('nn1');
  expect(incidents[0].claims.find(({ name }) => name === 'fence-failed').summary).toMatch(/^nn2 could not be fenced/);
});

test.each([
  [710_173, 'no-zkfc', /^zkfc2 was stopped, and has not started again when the logs end, 117(\.\d)? s later/],
  [610_479, 'journal-storage', /^nn1 gave up: the disk of a JournalNode is full/],
])('the incident of seed %i has the problem %s', async (seed, cause, summary) => {
  const { problems } = await explain((await recordSimulated(seed)).logs);
  expect(problems).toContainEqual(expect.objectContaining({ cause, summary: expect.stringMatching(summary) }));
});

// The last seed has three NameNodes, whose standbys must keep asking the active for rolls.
test.each([...seeds(3), 300_020])('the routine operation of seed %i is healthy', async (seed) => {
  expect(await failuresIn(await recordSimulated(seed, { healthy: true }), ['intact'])).toEqual([]);
});
