/** What `halab up` would refuse in a drafted lab: its names, and the configuration of each of its processes. */
import { LabError, messageOf } from '../base/errors.js';
import { isWildcard } from '../base/host-port.js';
import { zkfcConfigOn } from '../cluster/plan/election-auth.js';
import type { Drafted } from '../cluster/plan/draft.js';
import { checkNames } from '../cluster/plan/names.js';
import type { PlannedRole } from '../cluster/plan/plan.js';
import { exampleQuorum, hostsNamedIn } from '../config/hadoop/examples.js';
import { keySet, parseHostPort, sameHost } from '../config/hadoop/nameservice.js';
import type { QuorumPeerConfig } from '../config/quorum-peer-config.js';
import { dataNodeConfigFrom } from '../datanode/config.js';
import { journalNodeConfigFrom } from '../journal/config.js';
import { parseQuorumJournalUri } from '../journal/writer/uri.js';
import { nameNodeConfigFrom } from '../namenode/config.js';
import { bad } from '../namenode/storage-config.js';
import type { ZkfcConfig } from '../zkfc/config.js';
import { parseAcls, parseAuths } from '../zkfc/zookeeper-security.js';
import { parseConnectString } from '../zookeeper/client/connect-string.js';
import { validatePath } from '../zookeeper/client/path.js';
import { attempt, USER } from './roles.js';

/** Limits that no call can meet unless they are positive, so that a lab never finishes starting. */
const POSITIVE = [
  'dfs.qjournal.new-epoch.timeout.ms',
  'dfs.qjournal.write-txns.timeout.ms',
  'ipc.maximum.data.length',
  'ipc.maximum.response.length',
];
const ADDRESS = 'dfs.journalnode.rpc-address';

export async function refusalsOf(drafted: Drafted): Promise<readonly LabError[]> {
  const refused: LabError[] = [];
  const { conf } = drafted.cluster;
  attempt(refused, () => checkNames(drafted));
  for (const key of POSITIVE)
    if ((attempt([], () => conf.getLong(key)) ?? 1) <= 0)
      refused.push(
        bad(conf, key, `no call succeeds with ${conf.get(key)}`, 'set it to a positive number, or remove it'),
      );
  for (const role of drafted.draft.hosts.flatMap(({ roles }) => roles))
    await configure(role, drafted).catch((error: unknown) => {
      if (!(error instanceof LabError)) throw error;
      refused.push(error);
    });
  return refused;
}

/** Reads what the role's process reads before it opens a port. */
async function configure(role: PlannedRole, drafted: Drafted): Promise<unknown> {
  const { cluster, draft, ensemble, files, zooConfig } = drafted;
  const conf = cluster.conf.saying({ properties: Object.entries(role.settings ?? {}) });
  const nameserviceId = role.nameservices?.[0] ?? draft.nameservice;
  const who = { nameserviceId, nameNodeId: role.nameNodeId ?? '', user: USER };
  switch (role.kind) {
    case 'zookeeper':
      return checkEnsemble(await zooConfig(role.host, role.sid ?? 0), ensemble.source);
    case 'journalnode': {
      const { host } = journalNodeConfigFrom(conf).rpc;
      return isWildcard(host) || parseHostPort(host, 8485, `${conf.sourceOf(ADDRESS)}: ${ADDRESS}`);
    }
    case 'namenode': {
      const { sharedEdits } = nameNodeConfigFrom(conf, who);
      return sharedEdits && parseQuorumJournalUri(sharedEdits);
    }
    case 'zkfc': {
      if (!cluster.nameservices.some(({ id, automaticFailover }) => id === nameserviceId && automaticFailover)) return;
      const [server] = ensemble.servers;
      const schemes = server && (await zooConfig(server.host, server.sid)).authentication.schemes;
      return checkElection(drafted, zkfcConfigOn(conf, files, who), schemes);
    }
    case 'datanode':
      return dataNodeConfigFrom(conf, { user: USER, hostName: role.host });
    default:
      return undefined;
  }
}

/** Limits with which no server can reach another, or no client gets a session. */
function checkEnsemble(config: QuorumPeerConfig, source: string): void {
  const hasPeers = config.mode === 'quorum';
  const unusable = {
    cnxTimeout: hasPeers && config.cnxTimeoutMs <= 0,
    connectToLearnerMasterLimit: hasPeers && config.connectToLearnerMasterLimit < 0,
    connection_throttle_tokens: config.connectionThrottle.tokens < 0,
  };
  const [key] = Object.entries(unusable).find(([, is]) => is) ?? [];
  if (key !== undefined)
    throw new LabError('BAD_CONFIG', `${source}: ${key} is too low for the ensemble of a lab to serve`, {
      remedy: 'set it to a positive number, or remove it',
    });
}

/** What ZooKeeper or its client rejects when the election is formatted. `schemes`: those that the servers know. */
function checkElection(drafted: Drafted, config: ZkfcConfig, schemes: readonly string[] | undefined): void {
  const { conf } = drafted.cluster;
  const check = (name: string, remedy: string, read: () => unknown): void => {
    try {
      read();
    } catch (error) {
      const key = keySet(conf, name, config.local.nameserviceId, config.local.nameNodeId);
      throw bad(conf, key, messageOf(error).replace(`${name}: `, ''), remedy);
    }
  };
  const checkSchemes = (used: readonly { readonly scheme: string }[], more: readonly string[]): void => {
    const unknown = used.find(({ scheme }) => schemes !== undefined && ![...schemes, ...more].includes(scheme));
    if (unknown !== undefined) throw new LabError('BAD_CONFIG', `ZooKeeper has no scheme "${unknown.scheme}"`);
  };
  check('ha.zookeeper.quorum', `write ${exampleQuorum(hostsNamedIn(conf))}`, () => {
    const { servers } = parseConnectString(config.quorum ?? '');
    // The draft has checked the key without a suffix.
    if (config.quorum === conf.get('ha.zookeeper.quorum')) return;
    if (
      !servers.some(({ host, port }) =>
        drafted.ensemble.servers.some((it) => sameHost(it.host, host) && it.clientPort === port),
      )
    )
      throw new LabError('BAD_CONFIG', `no ZooKeeper server of ${drafted.ensemble.source} listens there`);
  });
  check('ha.zookeeper.parent-znode', 'write a path such as /hadoop-ha', () => validatePath(config.parentZnode));
  check('ha.zookeeper.acl', 'write scheme:id:permissions, such as digest:user:hash:rwcda', () =>
    checkSchemes(
      parseAcls(config.zookeeperAcl).map(({ id }) => id),
      ['world', 'auth'],
    ),
  );
  check('ha.zookeeper.auth', 'write scheme:credentials, such as digest:user:password', () =>
    checkSchemes(parseAuths(config.zookeeperAuth), []),
  );
}
