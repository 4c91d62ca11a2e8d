/** Keys, and text for terminals. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BINDINGS } from '../../src/dashboard/keys.js';
import { update, withoutOldMessage } from '../../src/dashboard/model.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { initialState } from '../../src/dashboard/state.js';
import { capabilitiesOf, terminalText } from '../../src/dashboard/terminal-text.js';
import { fit, plainText, span } from '../../src/dashboard/text.js';
import { killActive } from '../report/samples.js';

const recorded = new ReplaySource(killActive).scene();
const live = { ...recorded, replay: undefined };

function effectsOf(scene, keys) {
  let state = initialState(scene, { width: 80, height: 24 });
  return keys.split(' ').flatMap((key) => {
    const next = update(state, { type: 'key', key });
    state = next.state;
    return next.effects;
  });
}

test.each([
  ['a k', []],
  ['a k k', [['kill', 'nn2']]],
  ['a k down k', []],
  ['a k escape k', []],
  [
    'a p p r',
    [
      ['pause', 'nn2'],
      ['resume', 'nn2'],
    ],
  ],
  ['home R R', [['restart', 'nn1']]],
  ['down left R R', [['restart', 'zkfc1']]],
  ['right R R', [['restart', 'jn3']]],
  ['? k k', []],
  ['f end enter', []],
  ['f end enter enter', [['kill', 'm2', '--power-loss']]],
  ['h', [['heal']]],
  ['a f enter', [['net', 'isolate', 'm2', '--for', '30s']]],
  ['/ k k enter', []],
])('the keys %s run %j', (keys, commands) => {
  expect(effectsOf(live, keys)).toEqual(commands.map((command) => ({ type: 'run', command })));
});

test.each([
  ['a lab', live],
  ['a recording', recorded],
  ['a watched cluster', { ...live, watched: { endpoints: [], pollMs: 1000 } }],
  ['a simulation', { ...live, sim: { seed: 1, startMs: 0, atMs: 0, endMs: 0, speed: 1, actions: [] } }],
])('in %s, Esc goes back to the overview and never quits', (_, scene) => {
  const keys = '3 ? escape escape escape escape';
  expect(effectsOf(scene, keys)).toEqual([]);
  expect(stateAfter(scene, keys)).toMatchObject({
    view: 'Overview',
    page: undefined,
    message: { text: 'This is the overview. Press q to quit.' },
  });
});

test('a recording cannot be changed', () => {
  expect(effectsOf(recorded, 'a k k h w space')).toEqual([{ type: 'play', play: 'toggle' }]);
});

test('no key changes a watched cluster, in any view', () => {
  const watched = { ...live, watched: { endpoints: [], pollMs: 1000 } };
  const keys = Object.values(BINDINGS).flatMap((binding) => binding.keys);
  const effects = [...'1234567'].flatMap((view) =>
    keys.flatMap((key) => effectsOf(watched, `${view} ${key} ${key} enter`)),
  );
  expect(new Set(effects.map(({ type }) => type))).toEqual(new Set(['quit', 'suspend']));
});

const stateAfter = (scene, keys) =>
  keys
    .split(' ')
    .reduce((state, key) => update(state, { type: 'key', key }).state, initialState(scene, { width: 80, height: 24 }));

test.each([
  ['a l', 'nn2', 'info'],
  [': l o g s space z k 3 enter', 'zk3', 'info'],
  ['3 down l', 'jn2', 'info'],
  ['home enter l l', 'nn1', 'warn'],
])('the keys %s open the log of %s at level %s', (keys, role, level) => {
  expect(stateAfter(live, keys)).toMatchObject({ view: 'Logs', page: undefined, logFilter: { role, level } });
});

test('a refusal expires, and an expired question can no longer be confirmed', () => {
  const refused = stateAfter(recorded, 'F');
  expect(withoutOldMessage(refused, 5000).message.text).toBe('A recording cannot be changed.');
  expect(withoutOldMessage(refused, 15_000).message).toBeUndefined();
  expect(update(withoutOldMessage(stateAfter(live, 'k'), 15_000), { type: 'key', key: 'k' }).effects).toEqual([]);
});

test('the command line recalls and edits earlier commands', () => {
  const effects = effectsOf(live, ': a space b enter : c enter : up up C-w d enter');
  expect(effects.map(({ line }) => line)).toEqual(['a b', 'c', 'a d']);
});

test('the manual lists every key', () => {
  const page = readFileSync(new URL('../../lab/guide/dashboard.md', import.meta.url), 'utf8');
  for (const { label, help } of Object.values(BINDINGS)) expect(page).toContain(`| \`${label}\` | ${help} |`);
});

test('NO_COLOR leaves only attributes, and a locale without UTF-8 gets distinct ASCII signs', () => {
  const line = [span('█▒░✕─', 'bad')];
  expect(terminalText(line, capabilitiesOf({ LANG: 'C.UTF-8' }))).toBe('\u001b[31;1m█▒░✕─\u001b[0m');
  expect(terminalText(line, capabilitiesOf({ LANG: 'C', NO_COLOR: '1' }))).toBe('\u001b[1m#%:x-\u001b[0m');
});

test('wide characters are cut by columns', () => {
  expect(plainText(fit([span('日本語です')], 6))).toBe('日本… ');
});
