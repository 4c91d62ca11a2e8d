/** Adds the KDC to a lab that is Kerberized, and refuses what Kerberos cannot be combined with. */
import { LabError } from '../../base/errors.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import type { RuntimeChoices } from '../../config/runtimes.js';
import type { Draft } from '../plan/draft.js';
import { kdcOf } from '../plan/kerberos.js';
import type { Lab } from '../plan/plan.js';
import { secondLabOrWipe } from '../state/lab-command.js';
import { PRODUCTS } from '../plan/releases.js';
import { isBefore } from './apache/release.js';

const KDC_ID = 'kdc';
/** 88 needs root. */
const KDC_PORT = 10_088;

/** `--kerberos` runs Apache's Hadoop, by default in the release that halab's own roles follow. */
export const withHadoop = (choices: RuntimeChoices, ofTopology: RuntimeChoices): RuntimeChoices =>
  'hadoop' in ofTopology ? choices : { hadoop: PRODUCTS.hadoop.example, ...choices };

/** The KDC has a host of its own, so that it outlives the loss of any other. Throws LabError `UNSUPPORTED`. */
export function withKdc(draft: Draft, existing: Lab | undefined): Draft {
  const roles = draft.hosts.flatMap((host) => host.roles);
  const own = roles.filter(({ runtime }) => runtime === undefined);
  // The ZooKeeper client of Hadoop before 3.3 cannot be given the server's principal.
  const hasOldClient = roles.some(
    ({ kind, runtime }) => kind === 'zkfc' && runtime && isBefore(runtime.version, '3.3'),
  );
  const canLogIn = !hasOldClient && !own.some(({ kind }) => kind === 'zookeeper');
  const zookeeper = existing?.plan.kerberos?.zookeeper ?? canLogIn;
  const unable = own.filter(({ kind }) => zookeeper || kind !== 'zookeeper').map(({ id }) => id);
  if (unable.length > 0)
    throw new LabError('UNSUPPORTED', `halab's own roles do not support Kerberos (${unable.join(', ')})`, {
      remedy: "Run Apache's daemons for these roles, or start a lab without --kerberos.",
    });
  if (roles.some(({ id }) => id === KDC_ID))
    throw new LabError('UNSUPPORTED', `${draft.source}: a NameNode has the id ${KDC_ID}, which is that of the KDC`, {
      remedy: 'Rename the NameNode.',
    });
  const before = existing && kdcOf(existing.plan);
  const isTaken = (name: string): boolean =>
    draft.hosts.some((host) => [host.name, ...(host.aliases ?? [])].some((each) => sameHost(each, name)));
  let name = before?.host ?? 'krb';
  while (isTaken(name)) name += '0';
  const runtime = before?.runtime ?? { version: PRODUCTS.kerby.example };
  const kdc = { id: KDC_ID, kind: 'kdc', host: name, ports: [KDC_PORT], runtime } as const;
  const hosts = [...draft.hosts, { name, wanted: undefined, roles: [kdc] }];
  // An earlier release would start the daemons without Kerberos, so it must refuse the plan.
  return { ...draft, version: 3, kerberos: { zookeeper }, hosts };
}

export const notKerberized = (lab: Lab): LabError =>
  new LabError('OTHER_TOPOLOGY', `lab ${lab.plan.name} was created without Kerberos, and the lab does not convert it`, {
    remedy: secondLabOrWipe(lab),
  });
