/**
 * The order of a start: the KDC, if there is one; ZooKeeper and the JournalNodes; on first use, the formatting; then
 * NameNodes, ZKFCs and DataNodes. Those that must begin later are launched early, and wait at a gate.
 */
import { randomUUID } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { controllerOf, mappedServices } from '../base/cluster-map.js';
import { hasCode } from '../base/errors.js';
import { checkFormattable, lateServers, lookWhatIsFormatted, writeMyIds } from './first-use.js';
import type { Described } from './plan/draft.js';
import { labSeenBy, mapOfPlan, nameNodesOfPlan, rolesToRun, type Lab, type PlannedRole } from './plan/plan.js';
import { configurationOn } from './render-hosts.js';
import { runtimeOf } from './runtime/select.js';
import { kerberosFiles } from './state/state-dir.js';
import type { Launcher } from './up-launcher.js';
import { describeHosts, type DescribedFor } from './host-conf/describe-host.js';

/** One nameservice of the lab. */
interface Service {
  readonly view: Lab;
  readonly found: ReturnType<typeof lookWhatIsFormatted>;
}

const ofKind = ({ plan }: Lab, ...kinds: PlannedRole['kind'][]): PlannedRole[] =>
  rolesToRun(plan).filter((role) => kinds.includes(role.kind));

/** For a step that is awaited later: its failure is not an unhandled rejection meanwhile. */
function inBackground<T>(step: Promise<T>): Promise<T> {
  step.catch(() => {});
  return step;
}

/** Resolves when every gate is open. `firstIsActive`: the first NameNode of each nameservice wins the election. */
export async function startInOrder(launcher: Launcher, described: Described, firstIsActive: boolean): Promise<void> {
  const { lab } = launcher;
  const describedFor = await describeHosts(lab, described);
  const services = mappedServices(lab.plan).map(({ nameservice }): Service => {
    const view = labSeenBy(lab, nameservice);
    const found = lookWhatIsFormatted(view, describedFor);
    checkFormattable(view, found);
    return { view, found };
  });
  writeMyIds(lab, describedFor);

  // A daemon that cannot log in exits.
  const [kdc] = ofKind(lab, 'kdc');
  const hasTicket = kdc && inBackground(startKdc(launcher, kdc));
  if (kdc !== undefined) await launcher.listening(kdc);
  const late = lateServers(lab, describedFor);
  const early = ofKind(lab, 'zookeeper').filter((role) => !late.includes(role));
  launcher.launch([...early, ...ofKind(lab, 'journalnode')]);
  launcher.launch(late, { gated: true });
  const joined = late.length > 0 && inBackground(leader(launcher, early).then(() => launcher.begin(late, 'start')));
  // DataNodes require that all nameservices have the same cluster id.
  const clusterId = services.map(({ found }) => found.clusterId).find((id) => id !== undefined);
  const env = services.length > 1 ? { HALAB_CLUSTER_ID: clusterId ?? `CID-${randomUUID()}` } : undefined;
  launcher.launch(ofKind(lab, 'namenode', 'zkfc', 'datanode'), { gated: true, env });
  const rest = await Promise.all(
    services.map(async (service) => {
      const election = inBackground(formatElection(launcher, service.view, describedFor));
      return [election, ...(await startNameNodes(launcher, service, election, firstIsActive))];
    }),
  );
  await Promise.all([hasTicket, joined, startDataNodes(launcher), ...rest.flat()]);
}

/** Resolves when it has written the ticket cache for clients. The one from an earlier start may have expired. */
async function startKdc(launcher: Launcher, kdc: PlannedRole): Promise<void> {
  if (launcher.isRunning(kdc)) return;
  const { ticketCache } = kerberosFiles(launcher.lab.dir);
  rmSync(ticketCache, { force: true });
  launcher.launch([kdc]);
  await launcher.waitFor(`${kdc.id} to issue a ticket`, [kdc], async () => existsSync(ticketCache));
}

/** One server that serves shows that there is a leader. They are asked in turn, because any of them may be down. */
async function leader(launcher: Launcher, servers: readonly PlannedRole[]): Promise<void> {
  let turn = 0;
  await launcher.waitFor('ZooKeeper to elect a leader', servers, async () => {
    const server = servers[turn++ % servers.length];
    const mode = server && (await launcher.probe(server)).mode;
    return mode !== undefined && mode !== 'looking';
  });
}

async function formatElection(launcher: Launcher, view: Lab, describedFor: DescribedFor): Promise<void> {
  const [zkfc] = ofKind(view, 'zkfc');
  if (!view.plan.automaticFailover || zkfc === undefined) return;
  await leader(launcher, ofKind(view, 'zookeeper'));
  const { formatElection: format } = await import('./format-election.js');
  if (launcher.signal.aborted) return;
  const formatting = format(view, zkfc, configurationOn(launcher.lab, zkfc.host, describedFor(zkfc)), launcher.signal);
  launcher.zooKeeperClients.push(formatting);
  await formatting;
}

/** Resolves when all NameNodes have begun, with the starts of their ZKFCs, which are still under way. */
async function startNameNodes(
  launcher: Launcher,
  { view, found }: Service,
  election: Promise<void>,
  firstIsActive: boolean,
): Promise<readonly Promise<void>[]> {
  const journalNodes = ofKind(view, 'journalnode');
  // A starting NameNode reads the shared edits, and a format needs every JournalNode, not a majority.
  await Promise.all(journalNodes.map((role) => launcher.listening(role)));
  const hasJournal = found.journalNodes.length > 0 || journalNodes.length === 0;
  // `adopt` copies the edits of a name directory that the user brought into a new journal.
  const word = found.nameNodes.length === 0 ? 'format' : hasJournal ? 'start' : 'adopt';
  const first = word === 'start' ? found.nameNodes : [...found.nameNodes, ...found.bare].slice(0, 1);
  const others = found.nameNodes.filter((role) => !first.includes(role));
  const bare = found.bare.filter((role) => !first.includes(role));
  launcher.begin(first, word);

  const [preferred] = nameNodesOfPlan(view.plan);
  const elected = inBackground(
    election.then(() => (firstIsActive && preferred ? won(launcher, preferred) : undefined)),
  );
  const follow = (role: PlannedRole): Promise<void> =>
    inBackground(startController(launcher, role, role === preferred ? election : elected));
  const controllers = first.map(follow);
  const [source] = first;
  if (source === undefined || bare.length + others.length === 0) return controllers;
  // A bootstrap does not retry.
  await launcher.listening(source);
  await launcher.waitFor(`${source.id} to answer`, [source], () =>
    runtimeOf(source).ready.serves(() => launcher.probe(source)),
  );
  launcher.begin(others, 'start');
  launcher.begin(bare, 'bootstrap');
  return [...controllers, ...[...others, ...bare].map(follow)];
}

function zkfcOf(lab: Lab, nameNode: PlannedRole): PlannedRole | undefined {
  const beside = controllerOf(mapOfPlan(lab.plan), nameNode.id);
  return ofKind(lab, 'zkfc').find(({ id }) => id === beside?.id);
}

/** A ZKFC that does not find its NameNode retries only after a second, so it begins once the NameNode listens. */
async function startController(launcher: Launcher, nameNode: PlannedRole, election: Promise<void>): Promise<void> {
  const zkfc = zkfcOf(launcher.lab, nameNode);
  if (zkfc === undefined) return;
  await Promise.all([launcher.listening(nameNode), election]);
  // The ZKFC of an observer then never joins the election.
  if (launcher.observers.includes(nameNode.id)) {
    const { makeObserver } = await import('./initial-states.js');
    await launcher.waitFor(`${nameNode.id} to become an observer`, [nameNode], () =>
      makeObserver(launcher.lab, nameNode.id, launcher.callMs).then(() => true),
    );
  }
  launcher.begin([zkfc], 'start');
}

/**
 * Resolves when this NameNode's ZKFC holds the lock. The other ZKFCs start only then, so there is no race to win. It
 * normally happens while their NameNodes are still bootstrapping.
 */
async function won(launcher: Launcher, nameNode: PlannedRole): Promise<void> {
  const zkfc = zkfcOf(launcher.lab, nameNode);
  if (zkfc === undefined) return;
  const hasWon = async (): Promise<boolean> =>
    launcher.signal.aborted || runtimeOf(zkfc).ready.hasWon(launcher.lab, zkfc, () => launcher.probe(nameNode));
  await launcher.waitFor(`${zkfc.id} to win the election`, [nameNode, zkfc], hasWon).catch((error: unknown) => {
    // up-settle.ts restarts the role, or reports why it exited.
    if (!hasCode(error, 'ROLE_DIED')) throw error;
  });
}

/** A DataNode that finds no NameNode retries only after 5 s, so they begin once all NameNodes listen. */
async function startDataNodes(launcher: Launcher): Promise<void> {
  const dataNodes = ofKind(launcher.lab, 'datanode');
  if (dataNodes.length === 0) return;
  await Promise.all(ofKind(launcher.lab, 'namenode').map((role) => launcher.listening(role)));
  launcher.begin(dataNodes, 'start');
}
