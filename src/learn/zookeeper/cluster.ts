/** The `cluster` section of a ZooKeeper lesson. */
import { isMajority } from '../../base/zxid.js';
import { refuse, refuseWord } from '../../drill/file/reading.js';
import { mapOf, may, must, object, turned } from '../../drill/file/shape.js';
import { count, flag, time } from '../../drill/file/words.js';
import { Op } from '../../wire/zookeeper/op.js';
import { PacketType } from '../../wire/zookeeper/quorum/packet-type.js';
import type { ClusterShape } from '../engine/stage.js';
import { literal, valueAt } from '../format/file.js';
import { names } from '../format/step.js';
import { cliClient, recipeClient } from './clients.js';
import { opName } from './records.js';
import { ensemblePlan, ZooKeeperStage, type Ensemble } from './stage.js';

/** More lifelines do not fit in 80 columns. */
const MOST_NODES = 6;

const ELECTION_MESSAGES = ['election', 'dial', 'vote'];
const CLIENT_MESSAGES = ['client', 'connect', 'connected', 'expired', 'reply', ...Object.values(Op).map(opName)];
const MESSAGE_NAMES = [...ELECTION_MESSAGES, 'quorum', ...Object.keys(PacketType), ...CLIENT_MESSAGES];

const clientMap = mapOf(
  {
    what: 'client names',
    check: (name, place, node) => {
      if (!/^[a-z][a-z0-9]{0,6}$/.test(name))
        refuse(place, node, `invalid client name ${name}`, 'Use up to 7 lowercase letters and digits, such as c1.');
    },
  },
  names,
);

const section = object('a mapping with servers and clients', {
  servers: must(count(1, MOST_NODES), 'The number of voters: zk1, zk2 and so on.'),
  observers: may(count(0, MOST_NODES), 'The number of observers, which follow the voters in numbering.'),
  leader: may(literal, 'The first leader. Default: the running voter with the largest id.'),
  epoch: may(count(1, 1_000_000), 'The epoch of the first leader. Default: 1.'),
  clients: may(clientMap, 'Clients that run zkCli.sh commands, each with the servers that it tries in order.'),
  contenders: may(clientMap, 'Clients that run the lock and election recipes.'),
  down: may(names, 'Nodes that are not started.'),
  sessionTimeout: may(time, 'The session timeout that clients request. Default: 30s.'),
  commitLogCount: may(count(1, 500), 'The committed transactions that a server keeps in memory. Default: 500.'),
  tree: may(flag, "Draw each server's znodes."),
});

export const zooKeeperCluster: ClusterShape = turned(section, (given, place, node) => {
  const { servers: voters, observers = 0, epoch = 1, down = [], leader, commitLogCount = 500 } = given;
  const { sessionTimeout: sessionTimeoutMs = 30_000 } = given;
  const servers = Array.from({ length: voters + observers }, (_, index) => `zk${index + 1}`);
  const clients = [
    ...(given.clients ?? []).map(([id, tries]) => ({ id, tries, program: cliClient })),
    ...(given.contenders ?? []).map(([id, tries]) => ({ id, tries, program: recipeClient })),
  ];
  // The first half of the clients is drawn left of the servers, which keeps the arrows short.
  const nodes = clients.map(({ id }) => id).toSpliced(Math.ceil(clients.length / 2), 0, ...servers);
  const check = (key: string, isValid: boolean, message: string, remedy: string): void => {
    if (!isValid) refuse(place, valueAt(node, key), message, remedy);
  };
  const checkNames = (key: string, kind: string, words: readonly string[], allowed: readonly string[]): void => {
    for (const word of words)
      if (!allowed.includes(word)) refuseWord(place, valueAt(node, key), { kind, word }, allowed);
  };
  check('servers', nodes.length <= MOST_NODES, `there are ${nodes.length} nodes`, `Use at most ${MOST_NODES} nodes.`);
  check('clients', new Set(nodes).size === nodes.length, 'two nodes have the same name', 'Rename the client.');
  check(
    'servers',
    voters > 1 || (observers === 0 && epoch === 1),
    'a standalone server has no observers or epochs',
    'Add servers.',
  );
  check(
    'sessionTimeout',
    sessionTimeoutMs >= 4000 && sessionTimeoutMs <= 40_000,
    'sessionTimeout is out of range',
    'Specify 4s to 40s.',
  );
  for (const key of ['clients', 'contenders'] as const)
    for (const [, tries] of given[key] ?? []) checkNames(key, 'server', tries, servers);
  checkNames('down', 'node', down, nodes);
  const running = servers.slice(0, voters).filter((id) => !down.includes(id));
  const electors = leader === undefined ? running : running.slice(0, running.indexOf(leader) + 1);
  const hasQuorum = isMajority(electors.length, voters);
  check(
    'leader',
    hasQuorum || leader === undefined,
    `${leader} cannot win the first election`,
    'Name a running voter that forms a majority with the running voters of smaller id.',
  );
  const ensemble: Ensemble = {
    servers,
    voters,
    electors,
    hasQuorum,
    clients,
    down,
    epoch,
    sessionTimeoutMs,
    commitLogCount,
    showsTree: given.tree === true,
  };
  return {
    nodes,
    messageNames: MESSAGE_NAMES,
    drafted: ensemblePlan(ensemble),
    open: (arena, report) => new ZooKeeperStage(ensemble, arena, report),
  };
});
