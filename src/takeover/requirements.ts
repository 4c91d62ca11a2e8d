/**
 * What a takeover needs, in the order in which it meets it. This is the only place that says so: `check` evaluates it
 * on observed state, and the list of outages on events. lab/guide/check.md shows the same tree.
 */
import { isMajority } from '../base/zxid.js';
import { all, any, atMost, quorum, rankOf, type Obstacle, type Requirement } from './tree.js';
import { askerOf, shared, type Requirements, type Role, type World } from './world.js';

const mayHold = (...some: readonly Requirement<Obstacle>[]): boolean => some.every(({ level }) => level !== 'failed');

export function requirementsIn<R extends Role, O extends Obstacle>(world: World<R, O>): Requirements<R, O> {
  type Part = Requirement<O>;
  const is = askerOf(world);
  const running = shared((role: R) => is('running', role));

  /** Some NameNode completes the steps below, and no other one keeps the lock in vain. */
  function takeover(goal: 'active' | 'serving'): Part {
    const steps = [election, fencing, promotion, ...(goal === 'serving' ? [service] : [])];
    const candidate = (nameNode: R): Part => all('candidate', [nameNode], ...steps.map((step) => step(nameNode)));
    return all(
      'takeover',
      [],
      journal(),
      ...(world.isAutomatic ? [ensemble()] : []),
      any('standbys', [], ...world.successors.map((each) => standby(each))),
      any('successor', [], ...world.successors.map(candidate)),
      ...world.contenders.map((each) => fairTurn(each, goal === 'serving')),
    );
  }

  /** Step 1: the old active's ZKFC notices the failure and gives up the lock. Otherwise its session has to expire. */
  const release = (nameNode: R): Part => all('release', [nameNode], ...control(nameNode, true));

  /** Step 2: the ZKFC of a healthy standby takes the lock. Without ZKFCs, an operator chooses the standby. */
  const election = shared((nameNode: R): Part => {
    const fitness = [standby(nameNode), is('healthy', nameNode)];
    const isFit = fitness.every(({ level }) => level === undefined);
    const choice = world.isAutomatic ? control(nameNode, isFit) : [is('promotable', nameNode)];
    return all('election', [nameNode], ...fitness, ...choice);
  });

  /** Step 3: that ZKFC makes sure that the NameNode in the breadcrumb no longer serves. */
  const fencing = shared((nameNode: R): Part => {
    const [zkfc, former] = [world.zkfcOf(nameNode), world.former];
    if (zkfc === undefined) return all('fencing', [nameNode]);
    const rivals = world.contenders.filter((each) => each !== nameNode && each !== former);
    return all(
      'fencing',
      [nameNode],
      ...(former === undefined ? [] : [is('recognized', zkfc, former)]),
      ...(former === undefined || former === nameNode ? [] : [fenced(zkfc, former, !world.isFormerLost)]),
      ...rivals.map((rival) => outlasts(nameNode, zkfc, rival)),
    );
  });

  /** Step 4: the NameNode obtains a new epoch, recovers the open segment, and reads the edits that it lacks. */
  const promotion = shared((nameNode: R): Part => {
    const majority = journalOf(nameNode);
    const edits = [is('recovering', nameNode, majority), is('current', nameNode, majority)];
    const storage = all('storage', [nameNode], is('writable', nameNode));
    return all('promotion', [nameNode], is('resolving', nameNode), majority, ...edits, storage);
  });

  /** Step 5: it acknowledges a write. */
  const service = shared((nameNode: R): Part => {
    return all('service', [nameNode], is('outOfSafeMode', nameNode), is('answering', nameNode), blocks(nameNode));
  });

  // NameNodes and their ZKFCs.

  const standby = shared((it: R): Part => all('standby', [it], running(it), is('inStandbyState', it)));

  /** The NameNode's ZKFC runs, checks its health, is in the election, and has a ZooKeeper session. */
  function control(nameNode: R, isFit: boolean): readonly Part[] {
    const zkfc = world.zkfcOf(nameNode);
    if (zkfc === undefined) return [all('controller', [nameNode], is('joined', nameNode, false))];
    const joined = is('joined', nameNode, isFit && mayHold(ensemble(), session(zkfc)));
    const checks = is('connected', zkfc, nameNode, 'health');
    return [all('controller', [nameNode, zkfc], running(zkfc), checks, joined), session(zkfc)];
  }

  /** A NameNode that runs steps down on request. For any other, one of the fencing methods has to succeed. */
  function fenced(zkfc: R, target: R, mayRun: boolean): Part {
    const length = world.methodCount(zkfc, target);
    const methods = Array.from({ length }, (_, method) => is('effective', zkfc, target, method));
    if (!mayRun) return any('fenced', [zkfc, target], ...methods);
    const request = [running(target), is('connected', zkfc, target, 'fence'), is('demotable', zkfc, target)];
    return any('fenced', [zkfc, target], all('stepsDown', [zkfc, target], ...request), ...methods);
  }

  /** A rival that wins first and then fails leaves its own breadcrumb, so it has to be fenced too. */
  function outlasts(nameNode: R, zkfc: R, rival: R): Part {
    const promoted = all('promoted', [rival], running(rival), promotion(rival));
    const removed = all('removed', [zkfc, rival], is('recognized', zkfc, rival), fenced(zkfc, rival, false));
    const either = any('outlasts', [nameNode, rival], promoted, removed);
    return !mayHold(election(nameNode)) && mayHold(election(rival)) ? either : atMost('unknown', either);
  }

  /** No other standby gets a turn while the winner keeps the lock. Until a ZKFC has won, the election is a race. */
  function fairTurn(nameNode: R, mustServe: boolean): Part {
    const mayBePromoted = mustServe && mayHold(election(nameNode), promotion(nameNode));
    const useful = mayBePromoted ? [running(nameNode), service(nameNode)] : [];
    const turn = all('fairTurn', [nameNode], is('yielding', nameNode), ...useful);
    return nameNode === world.winner ? turn : atMost('unknown', turn);
  }

  // ZooKeeper.

  /** One server leads a quorum. A leader that is only slow keeps its place, however good the others are. */
  const ensemble = shared((): Part => {
    const present = world.leader === undefined ? [] : [ledBy(world.leader)];
    const leaders = present.length > 0 && mayHold(...present) ? present : world.electable.map(ledBy);
    return any('ensemble', [], ...leaders.toSorted((a, b) => rankOf(a.level) - rankOf(b.level)));
  });

  function ledBy(leader: R): Part {
    const under = (server: R): Part => member(server, leader);
    return quorum('ledBy', [leader], world.voters, under, (counts) => counts(leader) && world.isQuorum(counts));
  }

  const member = shared((server: R, leader: R): Part => {
    const [disk, link] = [is('writable', server), is('connected', server, leader, 'quorum')];
    return all('member', [server, leader], running(server), disk, link, is('following', server, leader));
  });

  /** The ZKFC reaches one server that serves under that leader. */
  const session = shared((zkfc: R): Part => {
    const leader = world.voters.find(({ id }) => id === ensemble().parts[0]?.roles[0]);
    const through = (server: R): Part =>
      all('server', [server, zkfc], member(server, leader ?? server), is('connected', zkfc, server, 'session'));
    return any('session', [zkfc], ...world.serversOf(zkfc).map(through));
  });

  // JournalNodes and DataNodes.

  const majorityOf = (name: string, about: readonly R[], nodes: readonly R[], partOf: (node: R) => Part): Part =>
    quorum(name, about, nodes, partOf, (counts) => isMajority(nodes.filter(counts).length, nodes.length));

  const journalNode = shared((node: R): Part => {
    return all('journalNode', [node], running(node), is('writable', node), is('formatted', node));
  });

  /** A majority of the JournalNodes can store edits. */
  const journal = shared((): Part => majorityOf('journal', [], world.journalNodesOf(), journalNode));

  /** The NameNode reaches such a majority. */
  const journalOf = shared((nameNode: R): Part => {
    const reached = (node: R): Part =>
      all('reached', [node, nameNode], journalNode(node), is('connected', nameNode, node, 'journal'));
    return majorityOf('journalOf', [nameNode], world.journalNodesOf(nameNode), reached);
  });

  /** Enough DataNodes can store a block for the NameNode. */
  const blocks = shared((nameNode: R): Part => {
    if (world.dataNodes.length === 0) return is('supplied', nameNode);
    const stores = (node: R): Part => all('dataNode', [node, nameNode], running(node), is('storing', node, nameNode));
    return quorum('blocks', [nameNode], world.dataNodes, stores, (counts) => world.hasReplicas(nameNode, counts));
  });

  const steps = { release, election, fencing, promotion, service };
  return { takeover, ...steps, standby, running, ensemble, ledBy, session, journal, journalOf, blocks };
}
