/** The tree's value and its repair sets, against trying every set of repairs on generated trees. */
import { expect, test } from 'vitest';
import { cheapestOf } from '../../src/takeover/repairs.js';
import { all, answerOf, any, atMost, condition, membersOf, quorum, repairSets } from '../../src/takeover/tree.js';
import { diceOf } from '../oracle/dice.mjs';

const CAUSES = ['a', 'b', 'c', 'd', 'e'];
const LEVELS = ['degraded', 'unknown', 'failed'];
const subsetsOf = (items) => items.reduce((sets, item) => sets.flatMap((some) => [some, [...some, item]]), [[]]);
const texts = (sets) => sets.map((set) => set.toSorted().join('')).sort();

/** A plain description of a tree: `needed` of its parts, or else obstacles. */
function draw(dice, depth) {
  const { pick, below, chance } = dice;
  if (depth === 0 || chance(0.2)) {
    const obstacle = () => ({
      level: pick(LEVELS),
      causes: [...new Set([pick(CAUSES), pick(CAUSES)])].slice(below(2)),
    });
    return { obstacles: Array.from({ length: below(3) }, obstacle).filter(({ causes }) => causes.length > 0) };
  }
  const parts = Array.from({ length: 1 + below(4) }, () => draw(dice, depth - 1));
  return { parts, needed: 1 + below(parts.length) };
}

function built({ obstacles, parts, needed }) {
  if (obstacles !== undefined) return condition('leaf', [], obstacles);
  if (needed === parts.length) return all('all', [], ...parts.map(built));
  if (needed === 1) return any('any', [], ...parts.map(built));
  return quorum('quorum', [], parts, built, (counts) => parts.filter(counts).length >= needed);
}

function holds({ obstacles, parts, needed }, level, repaired) {
  const isGone = (each) =>
    LEVELS.indexOf(each.level) < LEVELS.indexOf(level) || each.causes.every((it) => repaired.includes(it));
  return obstacles?.every(isGone) ?? parts.filter((part) => holds(part, level, repaired)).length >= needed;
}

test('the value and the smallest repairs are those that trying every set finds', () => {
  const answers = new Set();
  for (let seed = 1; seed <= 400; seed++) {
    const tree = draw(diceOf(seed, 1), 3);
    const expected = !holds(tree, 'failed', []) ? 'no' : !holds(tree, 'unknown', []) ? 'maybe' : 'yes';
    expect(answerOf(built(tree)), `seed ${seed}`).toBe(expected);
    answers.add(expected);
    for (const level of LEVELS) {
      const enough = subsetsOf(CAUSES).filter((set) => holds(tree, level, set));
      const smallest = enough.filter((set) =>
        set.every(
          (one) =>
            !holds(
              tree,
              level,
              set.filter((it) => it !== one),
            ),
        ),
      );
      expect(texts(repairSets(built(tree), level)), `seed ${seed}, ${level}`).toEqual(texts(smallest));
    }
  }
  expect(answers.size).toBe(3);
});

const broken = (cause, more) => condition('leaf', [], [{ level: 'failed', causes: [cause], ...more }]);

test('a repair includes what it requires', () => {
  const start = broken('start', { requires: any('any', [], broken('a'), broken('b')) });
  expect(texts(repairSets(start))).toEqual(['astart', 'bstart']);
});

test('a race is a doubt, and its repair is part only of the plan that removes doubts', () => {
  const tree = all('all', [], broken('a'), atMost('unknown', broken('b')));
  expect([texts(repairSets(tree, 'failed')), texts(repairSets(tree, 'unknown'))]).toEqual([['a'], ['ab']]);
  expect(answerOf(tree.parts[1])).toBe('maybe');
});

test('each of 30 members that would complete a quorum is a root cause', () => {
  const members = Array.from({ length: 30 }, (_, index) => `dn${index}`);
  for (const needed of [1, 2, 3]) {
    const tree = quorum('quorum', [], members, broken, (counts) => members.filter(counts).length >= needed);
    expect(membersOf(repairSets(tree)).sort()).toEqual(members.toSorted());
  }
});

test.each([
  ['the cheapest plan', ['start start', 'heal'], 'heal'],
  ['a long plan rather than one that can lose data', ['decide', 'advise inspect start'], 'start advise inspect'],
  ['a decision first, if every plan needs one', ['start decide', 'decide advise'], 'decide start'],
  ['a wait before a manual promotion', ['promote wait heal'], 'heal wait promote'],
])('it chooses %s', (_, plans, chosen) => {
  const causes = plans.map((plan) => plan.split(' ').map((kind) => ({ repair: { kind } })));
  expect(cheapestOf(causes).map(({ repair }) => repair.kind)).toEqual(chosen.split(' '));
});
