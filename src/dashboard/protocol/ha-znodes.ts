/** The lock and the breadcrumb of a nameservice, decoded from their znodes or derived from the status and events. */
import { orElse } from '../../base/or-else.js';
import { zxidText } from '../../base/zxid.js';
import type { Znode, ZnodeTree } from '../../cluster/inspect/inspection.js';
import type { ServiceState } from '../../observe/cluster-state.js';
import { ActiveNodeInfo } from '../../wire/hadoop/gen/ha-zk-info.js';
import type { Field } from './layout.js';
import { partnerOf, rolesOfKind } from './roles.js';
import type { ViewInput } from './view-input.js';
import type { ControllerFacts } from './zkfc-facts.js';

export const LOCK = 'ActiveStandbyElectorLock';
export const BREADCRUMB = 'ActiveBreadCrumb';

export const MEANINGS = {
  [LOCK]:
    'The ZKFC that creates this ephemeral znode may make its NameNode active. ZooKeeper deletes it when that ' +
    "ZKFC's session ends, and the other ZKFCs then race to create it.",
  [BREADCRUMB]:
    'This persistent znode names the NameNode that was last made active. A ZKFC that wins the lock and finds ' +
    'another NameNode here must fence it first. A graceful handover deletes the znode, so no fencing is needed.',
} as const;

export interface HaZnode {
  readonly name: typeof LOCK | typeof BREADCRUMB;
  /** The NameNode that it names. Undefined if the znode does not exist. */
  readonly nameNode: string | undefined;
  /** The lock's owner. */
  readonly zkfc?: string | undefined;
  readonly session?: string | undefined;
  readonly changedMs: number | undefined;
  /** Known only for a live lab. */
  readonly znode: Znode | undefined;
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export function treeOf({ inspection }: ViewInput): ZnodeTree | undefined {
  return inspection?.znodes === undefined || 'problem' in inspection.znodes ? undefined : inspection.znodes;
}

/** Undefined for other znodes, and for data that is not an ActiveNodeInfo. */
export function activeNodeInfo({ path, data }: Znode): ActiveNodeInfo | undefined {
  if (data === undefined || (baseName(path) !== LOCK && baseName(path) !== BREADCRUMB)) return undefined;
  return orElse(() => ActiveNodeInfo.decode(data), undefined);
}

export function activeNodeFields(info: ActiveNodeInfo | undefined): readonly Field[] {
  return [
    ['nameserviceId', info?.nameserviceId],
    ['namenodeId', info?.namenodeId],
    ['hostname', info?.hostname],
    ['port', info?.port, "the NameNode's RPC port"],
    ['zkfcPort', info?.zkfcPort],
  ];
}

function find(znode: Znode, matches: (znode: Znode) => boolean): Znode | undefined {
  if (matches(znode)) return znode;
  for (const child of znode.children) {
    const found = find(child, matches);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The status decides whom they name, so that all screens agree. */
export function haZnodesOf(input: ViewInput, service: ServiceState): readonly [lock: HaZnode, breadcrumb: HaZnode] {
  const { status, facts } = input;
  const { nameservice, lockHolder, breadcrumb } = service;
  const root = treeOf(input)?.root;
  const read = (name: string): Znode | undefined =>
    root && find(root, ({ path }) => path.endsWith(`/${nameservice}/${name}`));
  const zkfcs = rolesOfKind(status, 'zkfc', nameservice);
  const factsOf = (nameNode: string | undefined): ControllerFacts & Pick<HaZnode, 'zkfc'> => {
    const zkfc = zkfcs.find((role) => nameNode !== undefined && partnerOf(status, role)?.id === nameNode)?.id;
    return { zkfc, ...(zkfc === undefined ? {} : facts.zkfc.controllers.get(zkfc)) };
  };
  const [lockZnode, breadcrumbZnode] = [lockHolder && read(LOCK), breadcrumb ? read(BREADCRUMB) : undefined];
  const { zkfc, lock } = factsOf(lockHolder?.id);
  const modifiedMs = (znode: Znode | undefined): number | undefined => znode?.stat && Number(znode.stat.mtime);
  return [
    {
      name: LOCK,
      nameNode: lockHolder?.id,
      zkfc,
      session: lockHolder?.session || (lock && zxidText(lock.session)),
      changedMs: lock?.sinceMs ?? modifiedMs(lockZnode),
      znode: lockZnode,
    },
    {
      name: BREADCRUMB,
      nameNode: breadcrumb,
      changedMs: factsOf(breadcrumb).breadcrumb?.wallMs ?? modifiedMs(breadcrumbZnode),
      znode: breadcrumbZnode,
    },
  ];
}
