/** The header shows a NameNode as healthy only while it serves clients. */
import { expect, test } from 'vitest';
import { isServing, servingOf } from '../../../src/dashboard/history/service.js';
import { roleIn } from '../../../src/dashboard/history/status.js';
import { ReplaySource } from '../../../src/dashboard/sources/replay.js';
import { diagnose } from '../../../src/explain/diagnose.js';
import { replayOf } from '../../../src/explain/replay.js';
import * as the from '../../account/sequences.js';
import { filesOf, read } from '../../explain/diagnosis/recorded.js';
import * as is from '../../readiness/rules/states.js';
import { Keyboard } from '../keyboard.js';
import { after, changed, historyOf, launched, probed, promoted } from './histories.js';

const claimsIn = (scene) =>
  new Keyboard(scene, { width: 120, height: 5 }).rows[0]
    .match(/[●✕▒?] (\w+,? ?)+/g)
    .map((it) => it.trim())
    .filter((it) => it !== '? help');
const headerOf = (history) => claimsIn({ history, nowMs: 5000, logs: [] }).join(' ');

test('the replay of a stalled NameNode shows no healthy active until the standby has taken over', async () => {
  const analysis = diagnose(await read(filesOf('namenode-stalled')));
  const [incident] = analysis.incidents;
  const source = new ReplaySource(replayOf(analysis, incident));
  const claimsAt = (ms) => {
    source.seek(incident.startMs + ms);
    return claimsIn(source.scene());
  };
  expect(claimsAt(-500)).toEqual(['● nn1 ACTIVE']);
  // In truth.json, the lock is released after 52 s, and the standby is active after 66 s.
  for (const ms of [1000, 30_000, 50_000]) expect(claimsAt(ms)).toEqual(['✕ nn1 NOT ANSWERING']);
  expect(claimsAt(60_000).join()).not.toContain('●');
  expect(claimsAt(67_000)).toContain(`● ${incident.to} ACTIVE`);
});

const [SERVING, SILENT, NONE] = ['● nn1 ACTIVE', '✕ nn1 NOT ANSWERING', '✕ NO ACTIVE'];
const LAB = historyOf();
const POLLED = historyOf([], { dir: '' });
const CUT = the.cut('nn1');
const LOSSY = the.injected(10, the.lossy('nn1'));
const held = (state) => the.injected(10, the.hold(state, 'nn1'));
const seen = (...words) => ({ ...the.seen(...words), detail: '' });
const silent = seen(10, 'nn1', 'silent');
const newEpoch = (wallMs, role) => the.event(wallMs, role, 'WriterEpochEstablished', { epoch: 2n, journal: 'ns' });

test.each([
  ['nothing', LAB, [], SERVING],
  ['a kill', LAB, the.killed(10, 'nn1'), NONE],
  ['a death', LAB, the.gone(10, 'nn1'), NONE],
  ["its host's power loss", LAB, the.gone(10, 'm1'), NONE],
  ['an abort', LAB, the.aborted(10, 'nn1'), NONE],
  ['a stop', LAB, the.stopped(10, 'nn1'), NONE],
  ['a restart', LAB, [launched(10, 'nn1'), the.started(20, 'nn1')], NONE],
  ['a demotion', LAB, changed(10, 'nn1', 'ACTIVE', 'STANDBY'), NONE],
  ['a pause', LAB, the.paused(10, 'nn1'), SILENT],
  ['a pause that ended', LAB, the.frozen(10, 20, 'nn1'), SERVING],
  ['a pause that outlasts a cut', LAB, [the.paused(5, 'nn1'), the.during(10, 20, CUT)], SILENT],
  ['a cut that outlasts a pause', LAB, [the.injected(5, CUT), the.frozen(10, 20, 'nn1')], SILENT],
  ['a cut', LAB, the.injected(10, CUT), SILENT],
  ['a cut that ended', POLLED, the.during(10, 20, CUT), SERVING],
  ['a cut that outlasts another fault', LAB, [the.injected(5, CUT), the.during(10, 20, the.cut('dn1'))], SILENT],
  ['refused connections', LAB, the.injected(10, the.link('refuse', '*', 'nn1', { port: 8020 })), SILENT],
  ['packet loss', LAB, LOSSY, SERVING],
  ['packet loss and no answer', LAB, [LOSSY, silent], SILENT],
  [
    'a long delay and no answer',
    LAB,
    [the.injected(10, the.link('delay', 'nn1', '*', { delayMs: 3000 })), silent],
    SILENT,
  ],
  ['a hang', LAB, held('unresponsive'), '✕ nn1 ACTIVE, HUNG'],
  ['a hang and another hold', LAB, [held('unresponsive'), held('lost-reply')], '✕ nn1 ACTIVE, HUNG'],
  ['a hang and a pause', LAB, [held('unresponsive'), the.paused(20, 'nn1')], SILENT],
  ['a hold in its start', LAB, [held('startup'), held('lost-reply')], SILENT],
  ['lost replies', LAB, held('lost-reply'), SERVING],
  ['safe mode', LAB, the.safeMode(10, 'nn1', 'manual'), '✕ nn1 ACTIVE, NO WRITES'],
  ['safe mode that ended', LAB, [the.safeMode(10, 'nn1', 'manual'), the.event(20, 'nn1', 'SafeModeLeft')], SERVING],
  ['the loss of two JournalNodes', LAB, [the.killed(10, 'jn1'), the.killed(10, 'jn2')], '✕ nn1 ACTIVE, NO WRITES'],
  ["another NameNode's promotion", LAB, promoted(10, 'nn2'), '▒ nn1 STALE ● nn2 ACTIVE'],
  ["another NameNode's new epoch", LAB, newEpoch(10, 'nn2'), `▒ nn1 STALE ${NONE}`],
  [
    'a promotion that outlasts its process',
    LAB,
    [promoted(10, 'nn2'), the.killed(20, 'nn2'), launched(30, 'nn2')],
    `▒ nn1 STALE ${NONE}`,
  ],
  ['its own newer epoch', LAB, [newEpoch(10, 'nn2'), newEpoch(20, 'nn1')], SERVING],
  ["the standby's start", LAB, changed(10, 'nn2', 'INITIALIZING', 'STANDBY'), SERVING],
  ['a lock for the standby', LAB, the.locked(10), SERVING],
  // A live lab knows its signals and faults. Elsewhere, silence is the evidence.
  ['a late probe of a lab', LAB, silent, SERVING],
  ['a late probe under a known fault', POLLED, [the.injected(5, the.cut('dn1')), silent], SERVING],
  ['a poll of a cluster without ZKFCs', historyOf(is.MANUAL, { dir: '' }), [], SERVING],
  ['a poll without an answer', POLLED, silent, SILENT],
  ['a failed health check', POLLED, the.unanswered(10), SILENT],
  ['a failed health check of the standby', POLLED, the.unanswered(10, 'zkfc2'), SERVING],
  ['a health check that succeeds again', POLLED, [the.unanswered(10), the.health(20, 'HEALTHY')], SERVING],
  ['a failed health check and a pause of the ZKFC', POLLED, [the.unanswered(10), the.frozen(20, 30, 'zkfc1')], SILENT],
  ['a poll that finds it dead', POLLED, seen(10, 'nn1', 'dead'), NONE],
  ['a poll that finds it stopped', POLLED, seen(10, 'nn1', 'stopped'), NONE],
  ['a poll that finds it paused', LAB, seen(10, 'nn1', 'paused'), SILENT],
  ...['standby', 'observer', 'initializing', 'stopping'].map((state) => [
    `a poll that finds it ${state}`,
    POLLED,
    seen(10, 'nn1', state),
    NONE,
  ]),
])('after %s', (_, history, entries, header) => {
  const next = after(history, entries);
  expect(headerOf(next)).toBe(header);
  // The timeline and the panel use the same answer. Safe mode and the JournalNodes are not part of it.
  expect(servingOf(next, 'ns')?.id).toBe(/(?:● |✕ (?=nn1 ACTIVE, NO))(nn\d)/.exec(header)?.[1]);
});

test('a standby does not serve', () => {
  expect(['nn1', 'nn2'].map((id) => isServing(LAB, roleIn(LAB.status, id)))).toEqual([true, false]);
});

test('in a federation, each nameservice has its own lock', () => {
  const history = historyOf([
    is.FEDERATED,
    is.set('nn4', { haState: 'ACTIVE' }),
    is.cluster({ others: [{ nameservice: 'ns2', lockHolder: { id: 'nn4' } }] }),
  ]);
  expect(['ns', 'ns2'].map((name) => servingOf(history, name).id)).toEqual(['nn1', 'nn4']);
});

test.each([
  ['dead', [is.dead('nn1')], NONE],
  ['paused', [is.silent('nn1', { state: 'paused', pid: 1 })], SILENT],
  ['replaced by a process that does not answer yet', [is.silent('nn1', { pid: 2 })], NONE],
  ['refusing connections', [is.refusing('nn1')], NONE],
  ['without an answer in time', [is.hanging('nn1')], '? ACTIVE UNKNOWN'],
  ['answering only on its web port', [is.set('nn1', { unavailable: 'slow' })], SILENT],
  [
    'beside an active that has the lock',
    [is.set('nn2', { haState: 'ACTIVE' }), is.lockHeldBy('nn2')],
    '▒ nn1 STALE ● nn2 ACTIVE',
  ],
])('a probe finds the active %s', (_, changes, header) => {
  expect(headerOf(probed(historyOf(is.set('nn1', { pid: 1 })), 100, changes))).toBe(header);
});
