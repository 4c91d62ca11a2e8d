/** The help page's terms, against the screens of a simulated cluster and against the glossary. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { VIEWS } from '../../src/dashboard/state.js';
import { TERMS, termsOf } from '../../src/dashboard/terms.js';
import { PHASE_WORDS } from '../../src/report/words.js';
import { Keyboard } from './keyboard.js';
import { open, perform } from './sim/session.js';

/** The words of the screens that need no definition. A new word belongs here, or in the table of terms. */
const PLAIN = new Set(
  `accepted accepts actions address addresses ago agree all and answers applied are as at back be below bin block
  book by bytes call calls can cannot check chosen client clients closed cluster code come connect connected
  contacted copy data dead decision derived dies disconnected disk down duration enough enter equal events every
  exit failed far fast first for force from get gets graceful had has have hdfs higher hold holds id if in is it
  its killed knows lacks last longer lost marks method missing mode modified monitors ms names newest no node none
  normal not nothing now occurred of ok old on one open or out output over own par participant passes paused
  periodically port progress reaches read reads recent rejected released repair replays requests resolves result
  running runs same saves server servers serves serving shell silent simulated so soon start starting starts state
  steps store stored succeeds target that the their them they this time timeline to took transitiontostandby tree
  true unable unknown up verified view was watches whether will without won write writes written yes yet your`.split(
    /\s+/,
  ),
);

const SCREENS = [...VIEWS, 'Endpoints', 'Readiness'];
const ENDPOINTS = ['nn1', 'zkfc1', 'jn1', 'zk1'].map((role) => ({ role, address: '', protocol: '' }));
const CATALOG = ['drill', 'run'].map((kind) => ({ kind, name: '', title: '', lesson: '' }));
const STAGES = [
  [2000],
  ['haadmin -failover nn1 nn2', 5000],
  ['writer start', 1000, 'kill nn2', 10_000],
  ['start nn2', 10_000, 'writer stop', 'pause nn1', 15_000],
  ['resume nn1', 10_000, 'heal', 10_000, 'hold safe-mode', 5000],
  ['heal', 3000],
  ['kill zk1 zk2', 3000],
];

/** By screen: its text at each stage, in a small and a large terminal. */
const texts = new Map(SCREENS.map((screen) => [screen, []]));
const scenes = [];
const stops = [];

function keyboardOn(screen, sceneOf, size) {
  const isWatched = screen === 'Endpoints';
  const view = screen === 'Readiness' ? 'Overview' : screen;
  const watched = isWatched && { sim: undefined, watched: { endpoints: ENDPOINTS, pollMs: 1000 } };
  const keyboard = new Keyboard({ ...sceneOf(isWatched ? 'Overview' : view), ...watched }, size);
  keyboard.state = { ...keyboard.state, view, catalog: CATALOG };
  if (screen === 'Readiness') keyboard.press('c');
  return keyboard;
}

function read(source) {
  for (const screen of SCREENS)
    for (const size of [
      { width: 80, height: 24 },
      { width: 140, height: 60 },
    ]) {
      const [header, verdict, , ...rows] = keyboardOn(screen, (view) => source.scene(view), size).rows;
      // The status line of a simulation has its keys.
      const status = rows.at(-2).replace(/space .*/, '');
      texts.get(screen).push([...(screen === 'Overview' ? [header, verdict] : []), ...rows.slice(0, -2), status]);
    }
}

beforeAll(async () => {
  const source = await open({ profile: 'fast' }, (stop) => stops.push(stop));
  for (const steps of STAGES) {
    await perform(source, steps);
    read(source);
    scenes.push(new Map(VIEWS.map((view) => [view, source.scene(view)])));
  }
  const large = await open({ drafted: await draftPlan('configs/observer-reads', {}) }, (stop) => stops.push(stop));
  read(large);
}, 120_000);
afterAll(() => Promise.all(stops.map((stop) => stop())));

/** An event, a log line or an action begins with its time, and is quoted text. */
const withoutMessage = (row) => row.replace(/^[ >]+\d?\d:\d\d(:\d\d)?\.\d{3} .*/, '');

/** Headings, tables, cards and legends. Sentences about the cluster's state have an open vocabulary. */
function labelsOf(screen) {
  const all = screen === 'Readiness' ? texts.get(screen).slice(0, 2) : texts.get(screen);
  const sentences =
    /^Readiness.*|^─ (?!Timeline|Events|\d+ hosts)[\s\S]*?(?=^─ Timeline)|^( Details|─ Events) [\s\S]*/gm;
  return all.map((rows) => rows.map(withoutMessage).join('\n').replace(sentences, '')).join('\n');
}

const PHASES = Object.values(PHASE_WORDS)
  .map(({ name }) => name)
  .join('\n');
/** These screens can show any phase. */
const phasesOn = (screen) => (['Overview', 'Outages', 'Readiness'].includes(screen) ? PHASES : '');

test.each(SCREENS)('%s shows each of its terms', (screen) => {
  const rows = texts.get(screen).flat();
  const text = [...(screen === 'Logs' ? rows : rows.map(withoutMessage)), phasesOn(screen)].join('\n');
  expect(termsOf(screen).flatMap(({ label, pattern }) => (pattern.test(text) ? [] : label))).toEqual([]);
});

test.each(SCREENS)('each word among the labels of %s is defined for it, or is plain', (screen) => {
  const text = `${labelsOf(screen)}\n${phasesOn(screen)}`;
  const defined = termsOf(screen).flatMap(({ pattern }) => [...text.matchAll(new RegExp(pattern, 'gi'))]);
  const isDefined = ({ index: at }) => defined.some(({ index, 0: found }) => at >= index && at < index + found.length);
  const words = [...text.matchAll(/\b[a-z]{2,}\b/gi)].flatMap((word) => (isDefined(word) ? [] : word[0].toLowerCase()));
  expect([...new Set(words).difference(PLAIN)].sort().join(' ')).toBe('');
});

test('each meaning is one sentence, which the glossary has too', () => {
  const glossary = readFileSync(new URL('../../lab/guide/glossary.md', import.meta.url), 'utf8');
  expect(TERMS.filter(({ meaning }) => !/^[^.]+\.$/.test(meaning))).toEqual([]);
  expect(TERMS.flatMap(({ meaning }) => (glossary.includes(`| ${meaning}`) ? [] : meaning))).toEqual([]);
});

/** The labels below each heading of the help page, which is read by scrolling through it at 80x24. */
function helpOf(stage, screen) {
  const keyboard = keyboardOn(screen, (view) => scenes[stage].get(view), { width: 80, height: 24 });
  keyboard.press('?');
  const rows = keyboard.rows.slice(3, -2);
  while (/↓ \d+ more/.test(keyboard.rows.at(-2))) {
    keyboard.press('down');
    rows.push(keyboard.rows.at(-3));
  }
  expect(rows.filter((row) => row.endsWith('…'))).toEqual([]);
  const sections = rows.join('\n').split('\n\n');
  return new Map(
    sections.map((section) => {
      const [title, ...lines] = section.split('\n');
      return [title.trim().split(/ {2}| ─/)[0], lines.map((line) => line.slice(0, 15).trim()).filter(Boolean)];
    }),
  );
}

test.each(SCREENS)('? on %s has all of its terms and no others, and the keys', (screen) => {
  const help = helpOf(0, screen);
  const listed = ['Terms on this screen', 'Other terms of this screen'].flatMap((title) => help.get(title) ?? []);
  expect(listed.toSorted()).toEqual(
    termsOf(screen)
      .map(({ label }) => label)
      .toSorted(),
  );
  expect(help.get('Navigate')).toContain('Esc');
});

test('? begins with the terms that were on the screen', () => {
  const [healthy, failedOver] = [0, 2].map((stage) => helpOf(stage, 'Overview'));
  expect([...healthy.keys()].slice(0, 2)).toEqual(['Terms on this screen', 'Act on the lab']);
  expect(healthy.get('Terms on this screen')).toEqual(expect.arrayContaining(['breadcrumb', 'JN epoch', 'ZK epoch']));
  expect(healthy.get('Other terms of this screen')).toContain('fence');
  expect(failedOver.get('Terms on this screen')).toContain('fence');
  expect(helpOf(0, 'Journal').get('Terms on this screen').slice(0, 2)).toEqual(['nameservice', 'PROMISED']);
});
