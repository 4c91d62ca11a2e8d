/** Diagnoses of the recorded incidents, against what an independent monitor saw. */
import { describe, expect, test } from 'vitest';
import { UNKNOWN } from '../../../src/base/events.js';
import { zxidText } from '../../../src/base/zxid.js';
import { replayOf } from '../../../src/explain/replay.js';
import { analyze, causesOf, recordings } from './recorded.js';

const tolerance = (ms) => Math.max(300, ms * 0.05);
const sum = (incident, ...names) =>
  incident.phases.filter(({ phase }) => names.includes(phase)).reduce((total, { durationMs }) => total + durationMs, 0);

/** A fault that no log marks precedes the failed health check by at most Apache's check interval of 1 s. */
const HEALTH_CHECK_LAG_MS = 1000;

/** Recordings in which the first logged symptom came later than that, with the limit for each. */
const LATE_SYMPTOM_MS = {
  // ZooKeeper's leader was on the lost host, and syncLimit is 10 s.
  'host-lost-fence-fallback': 10_000,
  // The limits below are the measured lags, rounded up to a second. They only guard against regressions.
  'out-of-memory': 11_000,
  'journal-storage': 8000,
  'no-zkfc': 2000,
  'zk-auth': 3000,
  'zk-not-formatted': 16_000,
};

test.each(recordings.filter(({ truth }) => truth === null))('$name has no incident', async ({ files }) => {
  expect(causesOf(await analyze(files))).toEqual([]);
});

describe.each(recordings.filter(({ truth }) => truth !== null))('$name', async ({ name, files, truth }) => {
  const analysis = await analyze(files);
  const [incident] = analysis.incidents;

  test('has the right causes and NameNodes', () => {
    expect(causesOf(analysis)).toEqual([`${truth.trigger}/${truth.obstacle}`]);
    expect(incident.to).toBe(truth.to);
    if (truth.to !== null) expect(incident.from).toBe(truth.from);
    expect(analysis.clocks).toEqual([]);
  });

  test('dates the fault within its stated uncertainty', () => {
    const lateMs = incident.startMs - Date.parse(truth.faultAt);
    const { startUncertaintyMs, notes } = incident;
    const slackMs = tolerance(truth.totalMs ?? 0);
    expect(lateMs).toBeGreaterThanOrEqual(-(startUncertaintyMs ?? 0));
    expect(lateMs).toBeLessThanOrEqual(
      startUncertaintyMs === null
        ? (LATE_SYMPTOM_MS[name] ?? HEALTH_CHECK_LAG_MS) + 300
        : Math.max(startUncertaintyMs, slackMs),
    );
    if (Math.abs(lateMs) > slackMs) expect(notes.join(' ')).toMatch(/The fault.* earlier|No log marks the fault/);
  });

  test('ends the election and the fencing when the monitor saw them end, with or without a takeover', () => {
    const { release, elect, fence } = truth.phases;
    const names = incident.phases.map(({ phase }) => phase);
    expect(names.includes('elect')).toBe(elect !== null);
    expect(names.includes('recover')).toBe(fence !== null);
    const endOf = (...phases) =>
      incident.startMs + sum(incident, 'detect', 'expire', 'elect', ...phases) - Date.parse(truth.faultAt);
    // The monitor reports a change when it sees it, which can be late but never early.
    if (elect !== null) expect(endOf() - release - elect).toBeLessThanOrEqual(300);
    if (fence !== null)
      expect(Math.abs(endOf('fence') - release - elect - fence)).toBeLessThanOrEqual(tolerance(release + fence));
  });

  test('lists only waits that fit into their phase, and no write', () => {
    for (const { phase, durationMs, waits } of incident.phases) {
      expect(phase).not.toBe('serve');
      // A session's timeout starts at the last heartbeat, before the fault.
      const share = phase === 'expire' ? 2 / 3 : 1;
      expect(waits.reduce((ms, { valueMs, count }) => ms + valueMs * count * share, 0)).toBeLessThanOrEqual(durationMs);
    }
  });

  test('replays only sessions, epochs and counts that were logged', () => {
    const text = files.map((file) => file.text).join('\n');
    for (const { event } of replayOf(analysis, incident).entries.filter(({ kind }) => kind === 'event')) {
      const isKnown = (field) => Number(event[field] ?? UNKNOWN) !== Number(UNKNOWN);
      expect(['lastTxid', 'edits', 'segments'].filter(isKnown)).toEqual([]);
      if (isKnown('session')) expect(text).toContain(zxidText(event.session));
      if (isKnown('txid')) expect(text).toContain(`writing edit logs at txnid ${event.txid + 1n}\n`);
      if (event.type === 'EpochPromised') expect(text).toContain(`from ${event.previous} to ${event.epoch}`);
      if (event.type === 'WriterEpochEstablished') expect(text).toContain(`started new epoch ${event.epoch}`);
    }
  });

  test('cites real lines for every claim', () => {
    for (const { evidence } of incident.claims) {
      expect(evidence).not.toEqual([]);
      for (const { file, line, text } of evidence) {
        const record = files
          .find(({ name }) => name === file)
          .text.split('\n')
          .slice(line - 1)
          .join('\n')
          .split(/\n\d{4}-/)[0];
        expect(record).toContain(text.split('\n')[0].slice(0, 100));
      }
    }
  });
});

describe.each(recordings.filter(({ truth }) => truth?.to))('the takeover in $name', async ({ files, truth }) => {
  const [incident] = (await analyze(files)).incidents;

  test('times the marked phases within 5 % or 0.3 s', () => {
    const { fence, promote } = truth.phases;
    expect(Math.abs(sum(incident, 'fence') - fence)).toBeLessThanOrEqual(tolerance(fence));
    expect(Math.abs(sum(incident, 'recover', 'catchUp') - promote)).toBeLessThanOrEqual(tolerance(promote));
    expect(sum(incident, ...incident.phases.map(({ phase }) => phase))).toBe(incident.durationMs);
  });

  test('dates the promotion within 5 % or 0.3 s', () => {
    expect(incident.endMs - incident.startMs).toBe(incident.durationMs);
    expect(Math.abs(incident.endMs - Date.parse(truth.faultAt) - truth.totalMs)).toBeLessThanOrEqual(
      tolerance(truth.totalMs),
    );
  });
});
