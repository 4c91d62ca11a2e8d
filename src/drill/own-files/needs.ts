/** Decides whether the user's cluster has what a bundled drill needs. */
import { DAEMON_NAMES, type MappedRole } from '../../base/cluster-map.js';
import { possibleRoles } from '../../observe/targets.js';
import type { Drill } from '../file/drill.js';
import { countOf, type Site } from './site.js';
import { isOfStandby, targetsOf, targetsOfStep, type NamedTarget } from './targets.js';

type Kind = MappedRole['kind'];

const SSH_KEYS = 'dfs.ha.fencing.ssh.private-key-files';

/** Why the drill cannot show on `own` what it shows on `written`, or undefined if it can. */
export function whyUnfit(drill: Drill, written: Site, own: Site): string | undefined {
  if (written.map.automaticFailover && !own.map.automaticFailover)
    return 'it needs automatic failover, and your files do not enable it';
  if (own.electable < written.electable)
    return `it needs ${written.electable} NameNodes that can become active, and your files have ${own.electable}`;
  // A command or a restart is maintenance. Any other step with the standby counts on there being no other candidate.
  const ofStandby = drill.steps.find(
    (step) => !['run', 'restart'].includes(step.action.does) && targetsOfStep(step).some(isOfStandby),
  );
  if (ofStandby !== undefined && own.electable > written.electable)
    return `line ${ofStandby.line} assumes a single standby, and your cluster has ${own.electable - 1}`;
  if (drill.workload.files !== undefined && countOf(own, 'datanode') === 0)
    return 'it writes files, and your cluster has no DataNode';
  if (written.fencing.some((methods) => methods.includes('sshfence')) && !own.conf.get(SSH_KEYS))
    return `it fences with sshfence, and your files do not set ${SSH_KEYS}`;
  return targetsOf(drill)
    .map((named) => whyMissing(named, written, own))
    .find(Boolean);
}

function whyMissing({ line, target }: NamedTarget, written: Site, own: Site): string | undefined {
  const name = target.replace(/^\$/, '');
  const kindsOn = ({ map }: Site): readonly Kind[] => [...new Set(possibleRoles(map, name).map(({ kind }) => kind))];
  // These mean whatever the cluster has there.
  if (name === '*' || name === 'all' || name.endsWith('-host')) return undefined;
  const [needed, found] = [kindsOn(written), kindsOn(own)];
  const lacking = needed.find((kind) => !found.includes(kind));
  if (lacking !== undefined)
    return found.length === 0
      ? `line ${line} names ${name}, which your cluster does not have`
      : `line ${line} needs a ${DAEMON_NAMES[lacking]} on ${name}, and your cluster has none there`;
  // A drill that selects some roles of a kind relies on the others.
  const few = needed.find((kind) => kind !== name && countOf(own, kind) < countOf(written, kind));
  if (few === undefined) return undefined;
  return (
    `line ${line} selects ${name} from ${countOf(written, few)} ${DAEMON_NAMES[few]}s, and your cluster has ` +
    `${countOf(own, few)}`
  );
}
