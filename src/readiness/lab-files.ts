/** Findings about the files that a lab runs from: the clients' settings and halab's own installation. */
import { conditionOf } from '../conditions/catalogue.js';
import type { ClusterState } from '../observe/cluster-state.js';
import { knownCondition } from './conditions.js';
import { CLUSTER, concernOf, having, problemOf, type Concern } from './problem.js';
import { act } from './repair.js';

const FATES = { removed: 'no longer exists', replaced: 'has changed since' } as const;

export function labFileConcerns(state: ClusterState, nameservice: string): readonly Concern[] {
  const { clientProblems = [], lostInstallations = [] } = state;
  const installations = lostInstallations.flatMap(({ root, how }) => {
    const evidence = `Its processes were started from ${root}, which ${FATES[how]}.`;
    const repair = act('Stop the lab, and then start it again. The data is kept.', 'down');
    const level = how === 'removed' ? 'failed' : 'degraded';
    return concernOf(
      'installation-lost',
      problemOf(CLUSTER, level, `the lab's installation was ${how}`, evidence, repair),
    );
  });
  const clients = clientProblems
    .filter((each) => each.nameservice === nameservice)
    .flatMap(({ condition: ref, summary }) => {
      const remedyOf = knownCondition(ref) ?? 'client-misconfigured';
      const repair = { ...act(conditionOf(remedyOf, { nameservice }).remedies.join(' ')), remedyOf };
      const phrase = `clients with these files cannot connect to ${nameservice}`;
      const problems = having(problemOf(CLUSTER, 'degraded', phrase, '', repair), { why: { text: summary } });
      return concernOf('client-config', problems, { names: { nameservice } });
    });
  return [...installations, ...clients];
}
