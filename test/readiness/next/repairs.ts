/** Repairs one named cause and nothing else. Apart from storage and settings, it does not use the printed advice. */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { sleep } from '../../../src/host/host.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { isDown } from '../../../src/observe/lab-facts.js';
import { assessReadiness } from '../../../src/readiness/assess.js';
import { copyDirectories } from './disks.js';

export async function observe({ arena, run }) {
  const state = await run(() => arena.observe());
  const roles = rolesOf(state);
  const holder = roles.find(({ id }) => id === state.active && id === state.lockHolder?.id);
  return {
    roles,
    active: state.active,
    // The lock of a ZKFC that has died remains until its session expires.
    hasActiveLock: roles.some(({ kind, host, answers }) => kind === 'zkfc' && answers && host === holder?.host),
    isElectionRead: !state.electionUnreadable,
    ...assessReadiness(arena.map, state),
  };
}

/** A start fails or hangs under the faults that are left in force, which is part of the case. */
const attempt = ({ arena, run }, work) => run(() => Promise.race([work().catch(() => {}), sleep(arena.clock, 3000)]));

const rolesAt = ({ map }, targets) =>
  mappedRoles(map).filter(
    ({ id, host, kind }) =>
      (targets.includes(id) || targets.includes(host)) && (kind !== 'zkfc' || map.automaticFailover),
  );

export async function revive(cluster, targets) {
  const { arena } = cluster;
  for (const role of rolesAt(arena, targets))
    await attempt(cluster, async () =>
      arena.lab.cluster.running(role.id) ? arena.resume([role]) : arena.start([role]),
    );
}

/**
 * The JournalNode with the newest edits, if `target` is one that lacks the NameNodes' namespace. The printed steps copy
 * a journal only while a majority runs, so they would also repair the other causes of a lost quorum.
 */
function journalSourceFor(target, roles) {
  const namespaces = roles.flatMap(({ kind, stored }) => (kind === 'namenode' && stored?.namespaceId) || []);
  const nodes = roles.filter(({ kind }) => kind === 'journalnode');
  const sources = nodes.filter(({ stored }) => namespaces.includes(stored?.namespaceId));
  if (!nodes.some((node) => node.id === target && !sources.includes(node))) return undefined;
  const ahead = (a, b, field) => Number(b[field] ?? 0) - Number(a[field] ?? 0);
  return sources.toSorted((a, b) => ahead(a, b, 'writerEpoch') || ahead(a, b, 'txid'))[0];
}

const REPAIRS = {
  fault: (cluster, { target }) => attempt(cluster, async () => cluster.arena.heal([target])),
  async host(cluster, { target }) {
    const { arena } = cluster;
    const cuts = arena.faults().filter(({ fault }) => `${fault.type} ${fault.from} ${fault.to}` === `cut ${target} *`);
    for (const { id } of cuts) await REPAIRS.fault(cluster, { target: id });
    await attempt(cluster, async () => arena.restorePower([target]));
    await revive(cluster, [target]);
  },
  paused: (cluster, { target }) => revive(cluster, [target]),
  down: (cluster, { target }) => revive(cluster, [target]),
  async storage(cluster, { target }) {
    const { arena } = cluster;
    const targets = target.split(', ');
    const source = journalSourceFor(targets[0], (await observe(cluster)).roles);
    if (source !== undefined) {
      await attempt(cluster, () => arena.kill(rolesAt(arena, targets)));
      for (const each of targets) copyDirectories(arena, source.id, each);
      return revive(cluster, targets);
    }
    const before = arena.faults();
    const isOwn = ({ rootCauses: [cause] }) => cause?.type === 'storage' && cause.target === target;
    for (let step = 0; step < 8; step++) {
      const finding = (await observe(cluster)).findings.findLast(isOwn);
      if (finding === undefined) break;
      if (finding.command !== undefined) await cluster.halab(finding.command);
      await cluster.pass(2000);
    }
    // The steps may have had to end a fault, which is not part of this repair.
    const ended = before.filter(({ id }) => !arena.faults().some((each) => each.id === id));
    for (const { fault } of ended) await attempt(cluster, () => arena.inflict(fault));
    await revive(cluster, targets);
  },
  command: (cluster, { target }) => cluster.halab(target),
};

export async function repair(cluster, causes) {
  for (const [type, perform] of Object.entries(REPAIRS))
    for (const cause of causes) if (cause.type === type) await perform(cluster, cause);
}

/** What an operator does where failover is manual, unless a silent NameNode may still be active. */
export async function promote(cluster, roles) {
  if (roles.some(isSilent)) return;
  for (const { id } of roles.filter(({ haState }) => haState === 'STANDBY'))
    if ((await cluster.halab(`haadmin -transitionToActive --forceactive ${id}`)).exitCode === 0) return;
}

/** A NameNode that has not exited, and does not answer. */
export const isSilent = (role) => role.kind === 'namenode' && !role.answers && !isDown(role);
