/** Adds the KDC to a lab that is Kerberized, and refuses what Kerberos cannot be combined with. */
import { hasCode, LabError } from '../../base/errors.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import type { RuntimeChoices } from '../../config/runtimes.js';
import type { Draft } from '../plan/draft.js';
import { KDC_ID, kdcOf } from '../plan/kerberos.js';
import type { Lab } from '../plan/plan.js';
import { secondLabOrWipe } from '../state/lab-command.js';
import { DEFAULT_HADOOP, productOf, PRODUCTS } from '../plan/releases.js';
import { answersTo } from '../plan/short-names.js';
import { userPlaces, type Origin } from '../plan/user-places.js';
import { isBefore } from './apache/release.js';
import { RUNTIME_CHECKS, withRuntimes } from './choose.js';
import { nameRefusals, ownRoleRefusals, protectionRefusals, refuseAll } from './kerberos-refusals.js';

/** 88 needs root. */
const KDC_PORT = 10_088;

/**
 * `--kerberos` runs Apache's Hadoop. Roles for which no release is named get that of the topology's other HDFS roles,
 * or else that of the existing lab, or else the newest.
 */
function withHadoop(plain: Draft, { options, ofTopology, existing }: KerberosRequest): RuntimeChoices {
  if ('hadoop' in ofTopology || 'hadoop' in options) return options;
  const hosts = [...withRuntimes(plain, ofTopology, options, []).hosts, ...(existing?.plan.hosts ?? [])];
  const { runtime } = hosts.flatMap(({ roles }) => roles).find((it) => productOf(it) === 'hadoop' && it.runtime) ?? {};
  return { hadoop: runtime?.dir ?? runtime?.version ?? DEFAULT_HADOOP, ...options };
}

export interface KerberosRequest {
  /** `--hadoop` and `--zookeeper`. */
  readonly options: RuntimeChoices;
  readonly ofTopology: RuntimeChoices;
  readonly conf: LoadedConfiguration;
  readonly existing: Lab | undefined;
  /** Present if the draft was read from the lab's copy of the user's files. */
  readonly origin: Origin | undefined;
}

/** The draft with its runtimes and a KDC. Rejects LabError `UNSUPPORTED` with all refusals, or as `withRuntimes`. */
export async function withKerberos(plain: Draft, request: KerberosRequest): Promise<Draft> {
  const { ofTopology, conf, existing, origin } = request;
  const draft = withRuntimes(plain, ofTopology, withHadoop(plain, request), []);
  const roles = draft.hosts.flatMap((host) => host.roles);
  const own = roles.filter(({ runtime }) => runtime === undefined);
  // The ZooKeeper client of Hadoop before 3.3 cannot be given the server's principal.
  const hasOldClient = roles.some(
    ({ kind, runtime }) => kind === 'zkfc' && runtime && isBefore(runtime.version, '3.3'),
  );
  const canLogIn = !hasOldClient && !own.some(({ kind }) => kind === 'zookeeper');
  const zookeeper = existing?.plan.kerberos?.zookeeper ?? canLogIn;
  const unable = own.filter(({ kind }) => zookeeper || kind !== 'zookeeper');
  const places = userPlaces(draft.source, origin);
  refuseAll([
    ...(await protectionRefusals(conf, places)),
    ...ownRoleRefusals(unable, request, places),
    ...(await nameRefusals(roles, conf, places)),
    ...RUNTIME_CHECKS.flatMap((check) => refusalOf(() => check({ ...draft, source: places.topology }))),
  ]);
  return withKdc(draft, zookeeper, existing);
}

function refusalOf(check: () => void): readonly LabError[] {
  try {
    check();
    return [];
  } catch (error) {
    if (hasCode(error, 'UNSUPPORTED')) return [error];
    throw error;
  }
}

/** The KDC has a host of its own, so that it outlives the loss of any other. */
function withKdc(draft: Draft, zookeeper: boolean, existing: Lab | undefined): Draft {
  const before = existing && kdcOf(existing.plan);
  const isTaken = (name: string): boolean => draft.hosts.some((host) => answersTo(host, name));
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
