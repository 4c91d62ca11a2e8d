/** What `--kerberos` refuses. It is all reported in one error, at its place in the files that the user wrote. */
import { LabError } from '../../base/errors.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { nameNodeIds, ownNameserviceIds } from '../../config/hadoop/nameservice.js';
import { OWN_RUNTIME, type RuntimeChoices } from '../../config/runtimes.js';
import { KDC_ID, unsupportedProtection } from '../plan/kerberos.js';
import type { PlannedRole } from '../plan/plan.js';
import { productOf } from '../plan/releases.js';
import type { UserPlaces } from '../plan/user-places.js';

export function protectionRefusals(conf: LoadedConfiguration, places: UserPlaces): Promise<readonly LabError[]> {
  const refused = unsupportedProtection(conf);
  const options = refused.map(({ key, instead }) => `--set ${key}=${instead}`).join(' ');
  const remedy = `Add ${options}, or set ${refused.length > 1 ? 'these values' : 'that value'} in a copy of the files.`;
  return Promise.all(
    refused.map(async ({ key, value }) => {
      const message = `${await places.ofKey(key)}: ${key}: ${value}: halab's clients cannot sign or encrypt traffic`;
      return new LabError('UNSUPPORTED', message, { remedy, data: { key } });
    }),
  );
}

/** `roles` are halab's own, and would have to log in. */
export function ownRoleRefusals(
  roles: readonly PlannedRole[],
  { options, ofTopology }: { readonly options: RuntimeChoices; readonly ofTopology: RuntimeChoices },
  places: UserPlaces,
): readonly LabError[] {
  const placeOf = (role: PlannedRole): string => {
    const name = [role.id, role.kind, productOf(role)].find((each) => each in ofTopology || each in options);
    if (name === undefined || name in options) return `--${productOf(role)} ${OWN_RUNTIME}`;
    return `${places.ofTopologyKey('runtimes')}: runtimes`;
  };
  return [...new Set(roles.map(placeOf))].map((place) => {
    const ids = roles.filter((role) => placeOf(role) === place).map(({ id }) => id);
    return new LabError('UNSUPPORTED', `${place}: halab's own roles do not support Kerberos (${ids.join(', ')})`, {
      remedy: "Run Apache's daemons for these roles, or start a lab without --kerberos.",
    });
  });
}

export async function nameRefusals(
  roles: readonly PlannedRole[],
  conf: LoadedConfiguration,
  places: UserPlaces,
): Promise<readonly LabError[]> {
  if (!roles.some(({ id }) => id === KDC_ID)) return [];
  const key = `dfs.ha.namenodes.${ownNameserviceIds(conf).find((id) => nameNodeIds(conf, id).includes(KDC_ID))}`;
  const message = `${await places.ofKey(key)}: ${key}: a NameNode has the id ${KDC_ID}, which is that of the KDC`;
  return [new LabError('UNSUPPORTED', message, { remedy: 'Rename the NameNode.' })];
}

/** Throws LabError `UNSUPPORTED`, with the data of the first refusal, unless there is none. */
export function refuseAll(refusals: readonly LabError[]): void {
  const [first] = refusals;
  if (first === undefined) return;
  if (refusals.length === 1) throw first;
  const lines = [`--kerberos refuses ${refusals.length} settings:`, ...refusals.map(({ message }) => message)];
  const remedy = [...new Set(refusals.flatMap((each) => each.remedy ?? []))].join('\n  ');
  throw new LabError('UNSUPPORTED', lines.join('\n  '), { remedy, data: first.data });
}
