/** Refuses a cluster that a release before Hadoop 3.3 cannot run. */
import { mappedServices, serves } from '../../../base/cluster-map.js';
import { LabError } from '../../../base/errors.js';
import type { Draft } from '../../plan/draft.js';
import type { PlannedRole } from '../../plan/plan.js';
import { isBefore, ownLineOf } from './release.js';

/** Apache's releases from before Consistent Reads from Standby. A vendor's build may have it. */
const WITHOUT_OBSERVERS = /^3\.(1\.[0-2]|2\.0)$/;

const isOlder = ({ runtime }: PlannedRole): boolean => runtime !== undefined && isBefore(runtime.version, '3.3');

/** Throws LabError `UNSUPPORTED`. */
export function checkOlderReleases(draft: Draft): void {
  const { source, hosts, observers = 0 } = draft;
  const refuse = (role: PlannedRole, problem: string, remedy: string): never => {
    throw new LabError('UNSUPPORTED', `${source}: ${role.id} runs Hadoop ${role.runtime?.version}, ${problem}`, {
      remedy,
    });
  };
  for (const { nameservice, automaticFailover } of mappedServices(draft)) {
    const roles = hosts.flatMap((host) => host.roles).filter((role) => serves(role, nameservice));
    const nameNodes = roles.filter(({ kind }) => kind === 'namenode');
    const [older, own] = [nameNodes.find(isOlder), nameNodes.find(({ runtime }) => runtime === undefined)];
    if (older !== undefined && own !== undefined)
      refuse(
        older,
        `whose layout version differs from that of halab's ${own.id}`,
        `Use one runtime for the NameNodes of a nameservice, or Hadoop ${ownLineOf('hadoop')} beside halab's.`,
      );
    for (const observer of observers === 0 ? [] : nameNodes.slice(1).slice(-observers)) {
      if (WITHOUT_OBSERVERS.test(observer.runtime?.version ?? ''))
        refuse(observer, 'which has no observers', 'Use Hadoop 3.1.3, 3.2.1 or later, or a cluster without observers.');
      const zkfc = roles.find(({ kind, nameNodeId }) => kind === 'zkfc' && nameNodeId === observer.nameNodeId);
      if (automaticFailover && zkfc !== undefined && isOlder(zkfc))
        refuse(
          zkfc,
          `whose ZKFC would turn the observer ${observer.id} into a standby`,
          'Use Hadoop 3.3 or later, or disable automatic failover with --manual-failover.',
        );
    }
  }
}
