/** Draws two or three overlapping faults. Each names its targets by what they are when it is injected. */
import { isDeepStrictEqual } from 'node:util';
import { DEFAULT_SHAPE, drawShape } from '../cases.js';
import { diceOf } from '../dice.mjs';
import { FIRST_PRODUCTION_SEED } from '../production/draw.mjs';

const signal = (verb, ...targets) => ({ verb, targets });
const link = (type, from, to, more) => ({ fault: { type, from: [from], to: [to].flat(), ...more } });
const disk = (type, on, more) => ({ fault: { type, on: [on].flat(), ...more } });

/** These stop writes, or take the lock from the active NameNode. */
const AIMED = [
  ...Array(5).fill(signal('kill', 'active')),
  ...Array(2).fill(signal('pause', 'active')),
  signal('stop', 'active'),
  signal('kill', 'active-host'),
  signal('pause', 'active-host'),
  signal('losePower', 'active-host'),
  signal('kill', 'active-zkfc'),
  signal('pause', 'active-zkfc'),
  link('cut', 'active', '*'),
  link('cut', 'active-host', 'other-hosts'),
  link('cut', 'active', 'journal'),
  link('cut', 'active-zkfc', 'zookeeper'),
  signal('pause', 'journal-majority'),
];

/** Some of these delay a failover, and some are beside the point. */
const OTHER = [
  ...['kill', 'pause'].flatMap((verb) =>
    ['leader', 'leader', 'follower', 'zookeeper-majority', 'standby', 'standby', 'standby-zkfc', 'jn1', 'jn3'].map(
      (target) => signal(verb, target),
    ),
  ),
  signal('pause', 'journal-majority'),
  signal('kill', 'journal-majority'),
  signal('kill', 'dn1'),
  signal('losePower', 'standby-host'),
  signal('losePower', 'last-host'),
  link('cut', 'leader', '*'),
  link('cut', 'standby', 'journal'),
  link('cut', 'standby', 'jn2'),
  link('cut', 'standby-zkfc', 'zookeeper'),
  link('cut', 'standby-zkfc', 'standby'),
  link('cut', 'standby-zkfc', 'active'),
  link('delay', 'standby', 'journal', { delayMs: 300 }),
  link('delay', 'standby', 'jn1', { delayMs: 300 }),
  link('delay', 'standby-zkfc', 'zookeeper', { delayMs: 400 }),
  disk('slowDisk', 'journal', { delayMs: 300 }),
  disk('fullDisk', 'jn2'),
  disk('fullDisk', 'journal-majority'),
  { fault: { type: 'hold', state: 'safe-mode', on: ['standby'] } },
];

/** `atMs`, `untilMs` and `repairMs` count from the start. At `repairMs`, an operator repairs everything. */
export function drawCase(seed) {
  const { pick, chance, below } = diceOf(seed, 5);
  const drawn = chance(0.5) && seed < FIRST_PRODUCTION_SEED ? DEFAULT_SHAPE : drawShape(seed);
  const settings = { ...drawn.settings, 'dfs.ha.automatic-failover.enabled': 'true' };
  const kinds = [pick(AIMED), pick(chance(0.15) ? AIMED : OTHER)];
  if (chance(0.4)) kinds.push(pick(chance(0.3) ? AIMED : OTHER));
  // The repair of a repeated fault would also end the first.
  if (kinds.length > 2 && OTHER.includes(kinds[2]) && isDeepStrictEqual(kinds[1], kinds[2])) kinds.pop();
  if (chance(0.6)) kinds.reverse();
  const repairMs = pick([40_000, 60_000, 90_000]);
  let atMs = 0;
  const faults = kinds.map((kind) => {
    atMs += 5 + below(pick([50, 50, 1500, 4000]));
    return { ...kind, atMs };
  });
  // Each is still in force when the last one begins.
  const untilMs = () => (chance(0.5) ? atMs + 1000 + below(pick([8000, 25_000])) : undefined);
  return { shape: { ...drawn, settings }, repairMs, faults: faults.map((each) => ({ ...each, untilMs: untilMs() })) };
}
