/** The one rule for a quorum, against the oracles' independent rule on every subset of random ensembles. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/prng.js';
import { dispensable, isQuorum, quorumLength } from '../../src/base/quorum.js';
import { drawVoting, holdsQuorum } from '../oracle/voting.js';

const votersUpTo = (count) => Array.from({ length: count }, (_, index) => ({ sid: index + 1 }));
const idsOf = (voters) => voters.map(({ sid }) => `zk${sid}`);

test('groups and weights', () => {
  const random = new SeededRandom(1, 1);
  const below = (bound) => random.below(bound);
  const dice = { below, chance: (share) => random.unit() < share, pick: (values) => values[below(values.length)] };
  for (let round = 0; round < 100; round++) {
    const shape = drawVoting(dice);
    const voters = votersUpTo(shape.groups.flat().length);
    const voting = { voters, groups: shape.groups.map((group) => group.map(([sid, weight]) => ({ sid, weight }))) };
    const holds = (some) => holdsQuorum(shape, idsOf(some));
    const subsets = Array.from({ length: 2 ** voters.length }, (_, n) => voters.filter((_, at) => (n >> at) & 1));
    expect(subsets.map((some) => isQuorum(voting, (voter) => some.includes(voter)))).toEqual(subsets.map(holds));
    const length = quorumLength(voting);
    expect([holds(voters.slice(0, length - 1)), holds(voters.slice(0, length))]).toEqual([false, true]);
    const left = voters.filter((voter) => !dispensable(voting).includes(voter));
    expect([holds(left), left.some((one) => holds(left.filter((voter) => voter !== one)))]).toEqual([true, false]);
  }
});

test('without groups, a quorum is a majority', () => {
  const ensembles = [0, 1, 2, 3, 4, 5].map((count) => ({ voters: votersUpTo(count) }));
  expect(ensembles.map(quorumLength)).toEqual([1, 1, 2, 2, 3, 3]);
  expect(ensembles.map((voting) => dispensable(voting).length)).toEqual([0, 0, 0, 1, 1, 2]);
});
