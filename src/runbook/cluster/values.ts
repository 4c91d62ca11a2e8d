/** The values of a runbook's variables on a real cluster. One that the evidence does not determine stays unset. */
import { posix } from 'node:path';
import { LabError } from '../../base/errors.js';
import { hostPortText } from '../../base/host-port.js';
import { shownFencingMethods } from '../../base/shown/fencing.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { configurationOf } from '../../config/hadoop/load.js';
import { keySet, SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import { storageLocations } from '../../datanode/config.js';
import { journalNodeConfigFrom } from '../../journal/config.js';
import { storageConfigFrom } from '../../namenode/storage-config.js';
import { numberedSteps, type Runbook } from '../runbook.js';
import { incomingIn, type Variable } from '../vocabulary.js';
import {
  type ClusterView,
  daemonsOf,
  isDown,
  quorumJournalOf,
  type Seen,
  type Settled,
  unlessInvalid,
} from './view.js';

type Found = Partial<Record<Variable, string | undefined>>;

const single = <T>(all: readonly T[]): T | undefined => (all.length === 1 ? all[0] : undefined);

const webOf = ({ web }: Seen): string | undefined => web && hostPortText(web.host, web.port);

const defined = (found: Found): Settled =>
  Object.fromEntries(Object.entries(found).filter(([, value]) => value !== undefined));

/** A client's files lack the daemons' directories, and Hadoop's default would then be a guess. */
export function written(
  { conf, target }: Pick<ClusterView, 'conf' | 'target'>,
  key: string,
  nameNodeId?: string,
): string | undefined {
  const used = keySet(conf, key, target.map.nameservice, nameNodeId);
  const value = target.properties.has(used) ? conf.get(used) : undefined;
  // It can refer to the daemon's user or environment.
  return value?.includes('${') ? undefined : value;
}

/** A directory as its daemon reads it. Only this key is passed, because halab may refuse the cluster's others. */
function directoryOf(
  view: ClusterView,
  key: string,
  read: (conf: Configuration) => string | undefined,
): string | undefined {
  const value = written(view, key);
  return value === undefined ? undefined : unlessInvalid(() => read(configurationOf({ [key]: value })));
}

/** The shared edits with `newHost` in place of `oldHost`. Undefined if they do not name it. */
function movedEdits(shared: string | undefined, { JN_HOST: oldHost, NEW_HOST: newHost }: Found): string | undefined {
  const uri = quorumJournalOf(shared);
  if (uri === undefined || newHost === undefined || newHost === oldHost) return undefined;
  if (!uri.nodes.some(({ host }) => host === oldHost)) return undefined;
  const nodes = uri.nodes.map(({ host, port }) => hostPortText(host === oldHost ? newHost : host, port));
  return `qjournal://${nodes.join(';')}/${uri.journal}`;
}

function nameNodeIds(runbook: Runbook, view: ClusterView, given: Settled): Found {
  const needs = (fact: string): boolean => numberedSteps(runbook).some(({ step }) => step.fact === fact);
  const all = daemonsOf(view, 'namenode');
  const inState = (haState: string): readonly Seen[] => all.filter(({ state }) => state.haState === haState);
  const last = all.find(({ state }) => state.id === view.state.breadcrumb);
  const active = given.ACTIVE_ID ?? (needs('old-active-is-down') ? last : single(inState('ACTIVE')))?.nameNodeId;
  const others = active === undefined ? [] : all.filter(({ nameNodeId }) => nameNodeId !== active);
  // Any standby can take over, but only the operator knows which of several is to be repaired.
  const standby = needs('standby-is-standby')
    ? (others.find(({ state }) => state.haState === 'STANDBY') ?? single(others))
    : (single(others) ?? single(others.filter(isDown)));
  const standbyId = given.STANDBY_ID ?? standby?.nameNodeId;
  // A NameNode that does not answer may be meant to be an observer, unless it is the only other one.
  const isKnown = all.length === 2 || all.every(({ state }) => state.haState !== undefined);
  const observers = inState('OBSERVER').map(({ nameNodeId }) => nameNodeId);
  return {
    ACTIVE_ID: active,
    ACTIVE_RPC: active === undefined ? undefined : written(view, 'dfs.namenode.rpc-address', active),
    ACTIVE_HTTP: all.filter(({ nameNodeId }) => nameNodeId === active).map(webOf)[0],
    STANDBY_ID: standbyId,
    STANDBY_RPC: standbyId === undefined ? undefined : written(view, 'dfs.namenode.rpc-address', standbyId),
    OBSERVER_IDS: isKnown ? observers.join(',') : undefined,
    NAMENODE_IDS: all.map(({ nameNodeId }) => nameNodeId).join(','),
  };
}

function journalHosts(runbook: Runbook, view: ClusterView, given: Settled): Found {
  const all = daemonsOf(view, 'journalnode');
  const affected = given.JN_HOST ?? single(all.filter((each) => isDown(each) || each.state.formatted === false))?.host;
  // Which copy of a segment is valid cannot be seen from outside.
  const isOfSegment = runbook.variables.some(({ name }) => name === 'SEGMENT');
  const good = all.find(({ host, state }) => host !== affected && state.inSync === true);
  return { JN_HOST: affected, GOOD_JN_HOST: isOfSegment ? undefined : good?.host };
}

/** The values that are the same on every host. `given` wins. */
export function commonValues(runbook: Runbook, view: ClusterView, given: Settled): Settled {
  const { conf, target } = view;
  const { nameservice, journal } = target.map;
  const [first] = daemonsOf(view, 'namenode');
  const journalDir = directoryOf(view, 'dfs.journalnode.edits.dir', (it) => journalNodeConfigFrom(it).editsDir);
  const shared = written(view, SHARED_EDITS, first?.nameNodeId);
  const ids = nameNodeIds(runbook, view, given);
  const methods = conf.get(keySet(conf, 'dfs.ha.fencing.methods', nameservice, ids.ACTIVE_ID, ids.STANDBY_ID));
  const hosts = { ...journalHosts(runbook, view, given), ...given };
  return defined({
    NAMESERVICE: nameservice,
    MISSING_BLOCKS: '0',
    LOST_HOSTS: '',
    WEB_SCHEME: target.usesHttps ? 'https' : 'http',
    ALL_NN_HTTP: daemonsOf(view, 'namenode').map(webOf).join(','),
    ...ids,
    JOURNAL_DIR: journalDir === undefined || journal === '' ? undefined : posix.join(journalDir, journal),
    DATA_DIR: directoryOf(view, 'dfs.datanode.data.dir', (it) => storageLocations(it)[0]?.path),
    DATA_DIRS: directoryOf(view, 'dfs.datanode.data.dir', (it) =>
      storageLocations(it)
        .map(({ path }) => path)
        .join(','),
    ),
    // A property with a hidden argument must not be pasted, so such a value stays a variable.
    FENCING_METHODS: methods && shownFencingMethods(methods) === methods ? methods : undefined,
    ZK_QUORUM: written(view, 'ha.zookeeper.quorum'),
    SHARED_EDITS: shared,
    NEW_SHARED_EDITS: movedEdits(shared, hosts),
    ...hosts,
  });
}

function nameDirectories(view: ClusterView, nameNodeId: string | undefined): Found {
  if (written(view, 'dfs.namenode.name.dir', nameNodeId) === undefined) return {};
  try {
    const { imageDirs, editsDirs } = storageConfigFrom(view.conf, view.target.map.nameservice, nameNodeId);
    const failed = daemonsOf(view, 'namenode').find((each) => each.nameNodeId === nameNodeId)?.state.failedDirectories;
    const working = (dirs: readonly string[]): string | undefined => dirs.find((dir) => !failed?.includes(dir));
    const all = [...new Set([...imageDirs, ...editsDirs])];
    return {
      NAME_DIR: working(imageDirs),
      EDITS_DIR: working(editsDirs),
      NAME_DIRS: all.join(','),
      INCOMING_IMAGES: incomingIn(imageDirs),
      INCOMING_EDITS: incomingIn(editsDirs),
    };
  } catch (error) {
    if (error instanceof LabError) return {};
    throw error;
  }
}

/** The values that depend on the host, by host. */
export function hostValues(view: ClusterView, common: Settled): ReadonlyMap<string, Settled> {
  const byHost = new Map<string, Settled>();
  const add = (host: string, found: Found): unknown =>
    byHost.set(host, { THIS_HOST: host, ...byHost.get(host), ...defined(found) });
  const otherOf = ({ nameNodeId }: Seen): Found =>
    nameNodeId === common.ACTIVE_ID
      ? { OTHER_ID: common.STANDBY_ID, OTHER_RPC: common.STANDBY_RPC }
      : { OTHER_ID: common.ACTIVE_ID, OTHER_RPC: common.ACTIVE_RPC };
  for (const each of daemonsOf(view, 'namenode'))
    add(each.host, {
      ...otherOf(each),
      THIS_ID: each.nameNodeId,
      THIS_RPC: written(view, 'dfs.namenode.rpc-address', each.nameNodeId),
      THIS_HTTP: webOf(each),
      ...nameDirectories(view, each.nameNodeId),
    });
  for (const each of daemonsOf(view, 'journalnode')) add(each.host, { THIS_JN_HTTP: webOf(each) });
  const { NEW_HOST, NEW_ID, NEW_RPC } = common;
  if (NEW_HOST !== undefined) add(NEW_HOST, { THIS_ID: NEW_ID, THIS_RPC: NEW_RPC, ...nameDirectories(view, NEW_ID) });
  return byHost;
}
