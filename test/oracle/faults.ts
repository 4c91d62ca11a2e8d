/** One random fault of any kind that a lab can inject, or an operator's action that affects a failover. */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { hasCode } from '../../src/base/errors.js';
import { describeFault } from '../../src/base/fault-text.js';
import { HELD_STATES } from '../../src/base/fault.js';
import { sleep } from '../../src/host/host.js';

/** Earlier faults can make a start or a command hang or fail, which is part of the case. */
const attemptIn = (arena, work) => Promise.race([work.catch(() => {}), sleep(arena.clock, 3000)]);

/**
 * A severe fault of any kind on a path that keeps `active` in its role, or a graceful failover from it. Few random
 * faults hit these paths. Resolves with a description.
 */
export async function injectAimedFault(arena, { pick, chance }, active) {
  const all = mappedRoles(arena.map);
  const idsOf = (kind) => all.flatMap((role) => (role.kind === kind ? role.id : []));
  const [servers, journal] = [idsOf('zookeeper'), idsOf('journalnode')];
  const zkfc = active.id.replace('nn', 'zkfc');
  if (chance(0.1)) {
    const line = `haadmin -failover ${active.id} ${pick(idsOf('namenode').filter((id) => id !== active.id))}`;
    void arena.command(['hdfs', ...line.split(' ')]).catch(() => {});
    return line;
  }
  const [from, to] = pick([
    [[zkfc], servers],
    [idsOf('zkfc'), servers],
    [servers, servers],
    [[zkfc], [active.id]],
    [[active.id], journal],
    [idsOf('namenode'), journal],
    [[active.host], ['*']],
  ]);
  const on = pick([[active.id], [active.host], servers, journal]);
  const fault = pick([
    { type: 'cut', from, to, oneWay: chance(0.25) },
    { type: 'cut', from, to },
    { type: 'loss', from, to, chance: pick([0.3, 0.6, 0.8, 0.95]) },
    { type: 'delay', from, to, delayMs: pick([400, 3000, 30_000]) },
    { type: 'bandwidth', from, to, bytesPerSecond: pick([10, 100, 1000]) },
    { type: pick(['refuse', 'halfOpen']), from, to },
    { type: 'slowDisk', on, delayMs: pick([2000, 30_000]) },
    { type: pick(['fullDisk', 'readOnlyDisk', 'failingSync']), on },
    { type: 'hold', state: pick(HELD_STATES), on: [active.id] },
  ]);
  await attemptIn(arena, arena.inflict(fault));
  return describeFault(fault);
}

/** Resolves with a description. The fault stays in force. */
export async function injectRandomFault(arena, { pick, chance, below }) {
  const all = mappedRoles(arena.map);
  const ofKind = (kind) => all.filter((role) => role.kind === kind);
  const role = () =>
    pick(ofKind(pick(['zookeeper', 'journalnode', 'journalnode', 'namenode', 'namenode', 'zkfc', 'datanode']))) ??
    // A cluster with manual failover may have no ZKFC.
    pick(all);
  const host = () => pick(arena.map.hosts).name;
  const party = () => (chance(0.5) ? host() : role().id);
  const some = (first = role()) => [
    first,
    ...(chance(0.25) ? ofKind(first.kind).filter((each) => each !== first && chance(0.7)) : []),
  ];
  const ids = (roles) => roles.map(({ id }) => id);
  const link = () => ({ from: [party()], to: chance(0.5) ? [party()] : ids(some()) });
  const attempt = (work) => attemptIn(arena, work);
  const hdfs = async (line) => {
    await attempt(arena.command(['hdfs', ...line.split(' ')], { stdin: 'Y\n' }));
    for (const instance of arena.world.machine('client-host').instances) instance.kill();
    return line;
  };
  const inject = async (fault) => {
    await attempt(arena.inflict(fault));
    return describeFault(fault);
  };
  const on = (verb, roles, work) => async () => {
    const chosen = roles();
    await work(chosen);
    return `${verb} ${ids(chosen).join(' ')}`;
  };
  const restart = (between) => async (roles) => {
    await arena.kill(roles);
    for (const each of roles) await between(each);
    await attempt(arena.start(roles));
  };
  const journalNodes = () => some(pick(ofKind('journalnode')));
  const each = (verb) => (roles) => Promise.all(roles.map((one) => arena[verb](one)));
  const weighted = [
    [12, on('kill', some, (roles) => arena.kill(roles))],
    [3, on('stop', some, (roles) => arena.stop(roles))],
    [7, on('pause', some, (roles) => arena.pause(roles))],
    [
      10,
      on(
        'restart',
        some,
        restart(() => sleep(arena.clock, below(3000))),
      ),
    ],
    [
      2,
      on(
        'wipe',
        journalNodes,
        restart((one) => arena.wipe(one)),
      ),
    ],
    [
      1,
      on(
        'wipe',
        some,
        restart((one) => one.kind !== 'zkfc' && arena.wipe(one)),
      ),
    ],
    [1, on('corrupt', some, each('corrupt'))],
    [
      2,
      on(
        'drop a segment of',
        () => (chance(0.5) ? ofKind('journalnode') : journalNodes()),
        (roles) => attempt(each('dropSegment')(roles)),
      ),
    ],
    [
      2,
      on(
        'expire',
        () => [pick(ofKind('zkfc'))].filter(Boolean),
        (roles) => attempt(each('expireSession')(roles)),
      ),
    ],
    [
      4,
      on(
        'cut the power of the host of',
        () => [role()],
        ([one]) => arena.losePower([one.host]),
      ),
    ],
    [6, () => inject({ type: 'cut', ...link(), oneWay: chance(0.25) })],
    [3, () => inject({ type: 'cut', from: [party()], to: ['*'] })],
    [
      3,
      (name = host()) =>
        inject({ type: 'cut', from: [name], to: arena.map.hosts.map((it) => it.name).filter((it) => it !== name) }),
    ],
    [2, () => inject({ type: 'delay', ...link(), delayMs: pick([20, 80, 400, 3000]), jitterMs: pick([0, 20]) })],
    [1, () => inject({ type: 'loss', ...link(), chance: pick([0.02, 0.1, 0.5]) })],
    [1, () => inject({ type: 'bandwidth', ...link(), bytesPerSecond: pick([1000, 100_000]) })],
    [2, () => inject({ type: 'refuse', ...link() })],
    [1, () => inject({ type: 'halfOpen', ...link() })],
    [2, () => inject({ type: 'unresolved', from: [chance(0.5) ? '*' : party()], to: [host()] })],
    [2, () => inject({ type: 'slowDisk', on: [party()], delayMs: pick([20, 150, 2000]) })],
    [
      6,
      () =>
        inject({ type: pick(['fullDisk', 'readOnlyDisk', 'failingSync']), on: chance(0.3) ? [host()] : ids(some()) }),
    ],
    [1, () => inject({ type: 'clock', on: [host()], byMs: pick([-600_000, 5000, 600_000]) })],
    [4, () => inject({ type: 'hold', state: pick(HELD_STATES), on: ids(some(pick(ofKind('namenode')))) })],
    [1, () => hdfs('dfsadmin -safemode enter')],
    [2, () => hdfs(`haadmin -transitionToObserver --forcemanual ${pick(ofKind('namenode')).id}`)],
    [1, () => hdfs(`haadmin -transitionToActive --forceactive --forcemanual ${pick(ofKind('namenode')).id}`)],
    [2, () => hdfs(`haadmin -failover ${pick(['nn1 nn2', 'nn2 nn1'])}`)],
    [
      3,
      on(
        'heal',
        () => [],
        () => attempt(arena.heal()),
      ),
    ],
  ];
  for (;;) {
    try {
      return await pick(weighted.flatMap(([weight, action]) => Array(weight).fill(action)))();
    } catch (error) {
      if (!hasCode(error, 'NOT_RUNNING', 'NOT_FOUND', 'UNSUPPORTED')) throw error;
    }
  }
}
