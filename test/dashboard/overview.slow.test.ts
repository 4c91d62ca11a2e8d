/** The overview's layout and colours, on generated topologies and faults. */
import { expect, test } from 'vitest';
import { plainText } from '../../src/dashboard/text.js';
import { isExtended } from '../extent.js';
import { inCase } from '../oracle/cases.js';
import { injectRandomFault } from '../oracle/faults.js';
import { seedsOf } from '../oracle/seeds.js';
import { SimScreen } from './sim-screen.js';

/** A size, and the least rows of events that it has. */
const SIZES = [
  [60, 20, 2],
  [80, 24, 3],
  [81, 25, 3],
  [80, 27, 3],
  [100, 30, 3],
  [120, 36, 5],
  [160, 50, 6],
];

/** The rows of the titles of the roles, the panel, the timeline and the events, and then that of the axis. */
function landmarksOf(rows) {
  const timeline = rows.findIndex((row) => /^─ Timeline {1,2}█ active {1,2}─ standby .*─$/.test(row));
  return [
    rows.findIndex((row) => /^[┌─] /.test(row)),
    rows.slice(0, timeline).findLastIndex((row) => /^─ \S.* ─/.test(row)),
    timeline,
    rows.findIndex((row) => row.startsWith('─ Events ')),
    rows.findIndex((row) => /┴\d\d:\d\d:\d\d/.test(row)),
  ];
}

/** Whether a title has moved because the summary, a main lane or a full panel borrows rows in one of the frames. */
function borrows(rows, before, nameNodes) {
  const [[, panel, timeline, , axis], [, formerPanel, formerTimeline]] = [rows, before].map(landmarksOf);
  const lanes = [timeline, formerTimeline].map((title) => axis - title - 1);
  if (timeline !== formerTimeline) return Math.max(...lanes) <= nameNodes + 1;
  const withTallerPanel = panel < formerPanel ? rows : before;
  return rows[3].startsWith('─') || (panel !== formerPanel && !withTallerPanel.slice(3, timeline).includes(''));
}

function judge(screen, expected, nameNodes) {
  for (const [width, height, events] of SIZES) {
    const frame = screen.frame({ size: { width, height } });
    const rows = frame.map((line) => plainText(line).trimEnd());
    const text = rows.join('\n');
    const landmarks = landmarksOf(rows);
    const [roles, panel, timeline, list, axis] = landmarks;
    expected[height] ??= rows;
    const fixed = borrows(rows, expected[height], nameNodes) ? 3 : 0;
    expect(landmarks.slice(fixed), text).toEqual(landmarksOf(expected[height]).slice(fixed));
    expect(roles === 3 && roles < panel && panel < timeline && timeline < axis && axis <= list, text).toBe(true);
    expect(height - 3 - list, text).toBeGreaterThanOrEqual(events);
    expect(text).not.toMatch(/^ *\d+ \w+ ago$/m);
    const body = rows.slice(panel + 1, timeline);
    if (width >= 80 && body.some((row) => row.includes('…'))) expect(rows[panel], text).toMatch(/c more$/);
    if (!/● \S+ ACTIVE/.test(rows[0]) || / ✕ /.test(rows[0])) continue;
    const red = frame.flat().filter(({ style, text }) => style === 'bad' && text.trim() !== '');
    expect(plainText(red).replace(/✕( (dead|aborted)( \d+ \w+)?)?/g, ''), text).toBe('');
  }
}

test.for([...seedsOf(1, isExtended ? 20 : 6), ...(isExtended && !process.env.ORACLE_SEEDS ? [965152] : [])])(
  'the regions keep their rows, and only an outage or a dead role is red: seed %i',
  (seed) => {
    const screen = new SimScreen();
    const work = async ({ arena, shape, dice, pass }) => {
      const expected = {};
      await screen.watch(arena);
      judge(screen, expected, shape.nameNodes);
      const { active, hosts } = await arena.observe();
      const role = hosts.flatMap(({ roles }) => roles).find(({ id }) => id === active);
      const losses = [
        () => arena.resolve([active]).then((roles) => arena.kill(roles)),
        () => arena.resolve([active]).then((roles) => arena.pause(roles)),
        () => arena.inflict({ type: 'cut', from: [role.host], to: ['*'] }),
        () => arena.losePower([role.host]),
      ];
      const random = () => injectRandomFault(arena, dice);
      for (const inject of [dice.pick(losses), random, random]) {
        await inject();
        for (const ms of [300, 5000, 70_000]) {
          await pass(ms);
          judge(screen, expected, shape.nameNodes);
        }
      }
    };
    return inCase(seed, work, { listeners: [screen] });
  },
);
