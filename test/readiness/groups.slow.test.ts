/** The findings' root causes, tested against the faults that were injected. */
import { expect, test } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { groupFindings } from '../../src/readiness/groups.js';
import { readinessLine } from '../../src/readiness/text.js';
import { DEFAULT_SHAPE, drawShape, inCase } from '../oracle/cases.js';
import { productionSeeds, seedsOf } from '../oracle/seeds.js';

const faultKey = async (arena, fault) => `fault ${(await arena.inflict(fault)).id}`;

/** Each injects one fault at a role, and resolves with the root cause that this is. */
const FAULTS = [
  (arena, role) => arena.kill([role]).then(() => `down ${role.id}`),
  (arena, role) => arena.pause([role]).then(() => `paused ${role.id}`),
  (arena, { host }) => arena.losePower([host]).then(() => `host ${host}`),
  (arena, { host }) => faultKey(arena, { type: 'cut', from: [host], to: ['*'] }),
  (arena, { id }) => faultKey(arena, { type: 'cut', from: [id], to: ['*'] }),
  (arena, { host }) => faultKey(arena, { type: 'delay', from: [host], to: ['*'], delayMs: 20 }),
  (arena, { host }) => faultKey(arena, { type: 'fullDisk', on: [host] }),
  (arena, { host }) => faultKey(arena, { type: 'slowDisk', on: [host], delayMs: 20 }),
];

const keysOf = ({ rootCauses }) => rootCauses.map(({ type, target }) => `${type} ${target}`).sort();

/** These describe the cluster's settings, or a reaction to the fault that no observation ties to it. */
const UNTIED =
  /^(no NameNode is active|no active NameNode|failover is manual)|leader|election|out of sync|without the lock|lagging/;

function afterFaults(seed, count, judge) {
  const shape = drawShape(seed);
  shape.settings['dfs.ha.fencing.methods'] = 'shell(/bin/true)';
  const work = async ({ arena, dice, pass }) => {
    const injected = [];
    let roles = mappedRoles(arena.map).filter(({ kind }) => kind !== 'zkfc' || arena.map.automaticFailover);
    while (injected.length < count) {
      const role = dice.pick(roles);
      injected.push(await dice.pick(FAULTS)(arena, role));
      roles = roles.filter(({ host }) => host !== role.host);
    }
    for (const ms of [500, 15_000, 60_000]) {
      await pass(ms);
      const state = await arena.observe();
      const { findings } = assessReadiness(arena.map, state);
      // A process that a fault has made abort needs a repair of its own.
      const aborted = state.hosts
        .flatMap((host) => host.roles)
        .filter(({ id, state, powerless }) => state === 'dead' && !powerless && !injected.includes(`down ${id}`))
        .map(({ id }) => id);
      const groups = groupFindings(findings);
      expect(groups.flatMap((group) => group.findings)).toHaveLength(findings.length);
      for (const key of findings.flatMap(keysOf))
        expect([...injected, ...aborted.map((id) => `down ${id}`)]).toContain(key);
      judge(groups, injected, aborted, mappedRoles(arena.map));
    }
  };
  return inCase(seed, work, { shape });
}

test.for([...seedsOf(1, 30), ...productionSeeds(4), 618_490, 618_494, 897_607])(
  'one fault gives one group: seed %i',
  (seed) =>
    afterFaults(seed, 1, (groups, injected, aborted) => {
      const own = groups.filter(({ summary, findings: [first] }) =>
        first.rootCauses.length === 0
          ? !UNTIED.test(summary) && !first.roles.some((id) => aborted.includes(id))
          : keysOf(first).every((key) => injected.includes(key)),
      );
      expect(
        own.map(({ findings: [first] }) => keysOf(first)),
        own.map(({ summary }) => summary).join('; '),
      ).toEqual(own.length === 0 ? [] : [injected]);
    }),
);

test.for([...seedsOf(101, 115), 73_695])('two faults are not merged: seed %i', (seed) =>
  afterFaults(seed, 2, (groups, _, __, roles) => {
    for (const { findings } of groups) {
      expect(new Set(findings.map((each) => keysOf(each).join())).size).toBe(1);
      // The others take their cause from another finding.
      const direct = findings.filter(({ id }) => !['no-active', 'standby-unhealthy', 'lock-mismatch'].includes(id));
      for (const { rootCauses, evidence } of direct)
        for (const { type, target } of rootCauses) {
          const names = type === 'host' ? roles.filter(({ host }) => host === target).map(({ id }) => id) : [];
          expect(evidence).toMatch(new RegExp(`\\b(${[target, ...names].join('|')})\\b`));
        }
    }
  }),
);

const isolate = (host) => (arena) => arena.inflict({ type: 'cut', from: [host], to: ['*'] });
const kill = (id) => async (arena) => arena.kill(await arena.resolve([id]));
const powerOff = (host) => (arena) => arena.losePower([host]);
/** What a live lab does to cut the power. */
const darken = (host) => (arena) => isolate(host)(arena).then(() => kill(host)(arena));

test.for([
  ['not ready: no standby (m1 is isolated)', [isolate('m1')], ['End fault f1 (m1 is isolated) to regain a standby.']],
  ['not ready: no standby (m1 has no power)', [powerOff('m1')], ['Bring back host m1 to regain a standby.']],
  ['not ready: no standby (m1 is down)', [darken('m1')], ['Bring back host m1 to regain a standby.']],
  ['at risk: m3 is isolated', [isolate('m3')], ['End fault f1 (m3 is isolated).']],
  ['at risk: jn3 is down; zk1 is down', [kill('jn3'), kill('zk1')], ['Start jn3.', 'Start zk1.']],
  ['not ready: zkfc2 is down', [isolate('m3'), kill('zkfc2')], ['Start zkfc2.', 'End fault f1 (m3 is isolated).']],
])('%s', ([line, faults, steps]) =>
  inCase(
    1,
    async ({ arena, pass, hdfs }) => {
      if ((await arena.observe()).active !== 'nn1') await hdfs('haadmin -failover nn2 nn1');
      for (const inject of faults) await inject(arena);
      await pass(70_000);
      const readiness = assessReadiness(arena.map, await arena.observe());
      expect(readinessLine(readiness)).toBe(line);
      expect(groupFindings(readiness.findings).map(({ nextStep }) => nextStep)).toEqual(steps);
    },
    { shape: DEFAULT_SHAPE },
  ),
);
