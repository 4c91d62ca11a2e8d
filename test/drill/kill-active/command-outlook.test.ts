/** Whether a failover can still follow, by the state that a user's command has left. */
import { describe, expect, test } from 'vitest';
import { outlookOf } from '../../../src/drill/kill-active/command-outlook.js';
import { MANUAL, mapOf, planOf, stateOf, THREE_NAME_NODES } from './states.js';

function outlook(shape, after, { before, effects = [], wasReplaced = false } = {}) {
  const map = mapOf(shape);
  return outlookOf(map, planOf(map, { before: stateOf(map, before) }), stateOf(map, after), { effects, wasReplaced });
}

const faults = (...ids) => ({ service: { faults: ids.map((id) => ({ id })) } });
const lock = (lockHolder, more) => ({ service: { lockHolder, ...more } });
const effects = (...texts) => ({
  effects: texts.map((text) => text.split(' ')).map(([effect, role]) => ({ effect, role })),
});
const hidden = (closed) => lock(undefined, { electionUnreadable: { closed } });
const REPLACED = { wasReplaced: true };

describe('with automatic failover', () => {
  test.each([
    ['undisturbed', 'nothing has changed', {}],
    ['undisturbed', 'the standby is down', { nn2: 'down' }],
    ['undisturbed', 'a JournalNode is paused', { jn1: 'paused' }],
    ['undisturbed', 'the faults were there before', faults('f1'), { before: faults('f0', 'f1') }],
    ['undisturbed', 'an ACL hides the lock', hidden(true), { before: hidden(true) }],
    ['undisturbed', "the active's ZKFC has not reported its session", { zkfc1: { hasSession: undefined } }],
    ['undisturbed', "the active's ZKFC was not restarted", {}, effects('started zkfc2', 'resumed zkfc1')],
    ['undisturbed', 'a restarted ZKFC has a new lock', lock({ id: 'nn1', session: '0x2' }), effects('started zkfc1')],
    ['open', "a restarted ZKFC's old lock remains", {}, effects('killed zkfc1', 'started zkfc1')],
    ['open', 'there is a first fault', faults('f1')],
    ['open', 'there is a further fault', faults('f1', 'f2'), { before: faults('f1') }],
    ['open', 'the active is unhealthy', { nn1: { haState: 'ACTIVE', health: 'unhealthy' } }],
    ['open', "the active's ZKFC is paused", { zkfc1: 'paused' }],
    ['open', "the active's ZKFC has lost its session", { zkfc1: { hasSession: false } }],
    ['open', 'a ZooKeeper server is paused', { zk3: 'paused' }],
    ['open', 'the lock is free', lock(undefined)],
    ['open', 'the lock cannot be read', hidden(false)],
    ['open', 'the standby holds the lock', lock({ id: 'nn2', session: '0x2' })],
    ['open', 'the active is down', { nn1: 'down' }],
    ['open', 'the active is paused', { nn1: 'paused' }],
    ['open', 'the standby has become active', { nn1: 'down', nn2: 'active' }],
    ['open', 'the old active is active again', {}, REPLACED],
    ['open', 'only the old active is left after a takeover', { nn1: 'standby', nn2: 'down' }, REPLACED],
    ['open', 'the active is in safe mode, but about to be replaced', { nn1: 'safe-mode', zkfc1: 'down' }],
    ['safe-mode', 'the active was put into safe mode', { nn1: 'safe-mode' }],
    ['safe-mode', 'the new active was put into safe mode', { nn1: 'down', zkfc1: 'down', nn2: 'safe-mode' }],
    ['no-successor', 'both NameNodes are down', { nn1: 'down', nn2: 'down' }],
    ['no-successor', 'both NameNodes are halted after a takeover', { nn1: 'paused', nn2: 'down' }, REPLACED],
    ['no-successor', 'the active has stepped down, and the standby is paused', { nn1: 'standby', nn2: 'paused' }],
  ])('the outlook is %s if %s', (expected, _, after, seen) => {
    expect(outlook({}, after, seen)).toBe(expected);
  });

  test('a third NameNode can still take over', () => {
    expect(outlook(THREE_NAME_NODES, { nn1: 'down', nn2: 'down' })).toBe('open');
  });

  test('an active without a ZKFC may lose its place', () => {
    expect(outlook({ hosts: ['nn1', 'nn2 zkfc2'] }, {})).toBe('open');
  });
});

describe('with manual failover', () => {
  test.each([
    ['undisturbed', 'nothing has changed', {}],
    ['vacant', 'the active is down', { nn1: 'down' }],
    ['vacant', 'the active has become a standby', { nn1: 'standby' }],
    ['vacant', 'the active has become an observer', { nn1: 'observer' }],
    ['vacant', 'both NameNodes are standbys after a takeover', { nn1: 'standby' }, REPLACED],
    ['unfenced', 'the active is paused', { nn1: 'paused' }],
    ['no-successor', 'only the old active is left after a takeover', { nn1: 'standby', nn2: 'down' }, REPLACED],
    // A promotion by halab could make a second writer in each of these states.
    ['open', 'the active runs, but does not answer', { nn1: 'silent' }],
    ['open', 'the active is still stopping', { nn1: 'stopping' }],
    ['open', 'a third NameNode has become active', { nn1: 'down', nn3: 'active' }, {}, ['nn1', 'nn2', 'nn3']],
    ['open', 'the old active is not observed', {}, {}, ['nn2', 'nn3']],
  ])('the outlook is %s if %s', (expected, _, after, seen, hosts = MANUAL.hosts) => {
    expect(outlook({ ...MANUAL, hosts }, after, seen)).toBe(expected);
  });
});
