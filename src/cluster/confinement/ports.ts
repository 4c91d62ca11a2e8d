/** The ports that a lab has a use for. Landlock's rules name no addresses, and each port needs its own. */
import type { PortRange } from '../../host/live/landlock.js';
import { type Lab, rolesOfPlan } from '../plan/plan.js';
import { ephemeralRange } from '../plan/port-choice.js';
import { traitsOf } from '../plan/runtime-traits.js';
import { portsByName } from '../plan/shared-address.js';
import { ownFileNames } from '../state/conf-copies.js';
import { CONF_KINDS } from '../state/state-dir.js';

/** The proxy of the lab's wget listens here. It is above Linux's ephemeral ports. */
export const PROXY_PORT = 61_080;

const DNS_PORT = 53;
const UNPRIVILEGED: PortRange = [1024, 65_535];

/** `configured` are the ports in the lab's files. The user of an interactive shell may be about to edit them. */
export function portsOfLab(
  { dir, plan, startedAt }: Lab,
  configured: readonly number[],
  isInteractive: boolean,
): readonly PortRange[] {
  const roles = rolesOfPlan(plan);
  const known = new Set([...configured, ...plan.hosts.flatMap((host) => [...portsByName(dir, host).values()])]);
  const single = [...known, PROXY_PORT, DNS_PORT].map((port): PortRange => [port, port]);
  // Until its first start, an ordinary lab also follows the ports in its hosts' own files (cluster/follow-edits.ts).
  const isEdited = (host: string): boolean => CONF_KINDS.some((kind) => ownFileNames({ dir, host, kind }).length > 0);
  const mayChange = startedAt === undefined && (isInteractive || plan.hosts.some(({ name }) => isEdited(name)));
  if (mayChange || plan.byHand) return [...single, UNPRIVILEGED];
  // The kernel chooses the port of the relay for Apache's daemons, and that of a listener on port 0.
  const hasEphemeral = known.has(0) || roles.some((role) => traitsOf(role).isRelayed);
  return hasEphemeral ? [...single, ephemeralRange()] : single;
}
