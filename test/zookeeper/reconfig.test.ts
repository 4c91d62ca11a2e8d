/** Servers that come and go while their ensemble works, simulated: what an operator and a client see of it. */
import { describe, expect, test } from 'vitest';
import { ensembleServers } from '../../src/campaign/zk-scenario.js';
import type { ReconfigRequest } from '../../src/wire/zookeeper/client/reconfig.js';
import { digestIdentity } from '../../src/zookeeper/tree/access.js';
import { SimulatedEnsemble, type EnsembleOptions } from './simulated-ensemble.js';

const CONFIG = { reconfigEnabled: true, skipAcl: true, file: '/conf/zoo.cfg' };

function ensembleOf(seed: number, { config = {}, ...options }: EnsembleOptions = {}): SimulatedEnsemble {
  return new SimulatedEnsemble(seed, { ...options, config: { ...CONFIG, ...config } });
}

const line = (sid: number, role = 'participant'): string => `server.${sid}=m${sid}:2888:3888:${role};2181`;

const NOTHING: ReconfigRequest = {
  joiningServers: null,
  leavingServers: null,
  newMembers: null,
  curConfigId: -1n,
};

function reconfig(ensemble: SimulatedEnsemble, asked: Partial<ReconfigRequest>, ...sids: number[]): Promise<string> {
  return ensemble.client(async (client) => (await client.reconfig({ ...NOTHING, ...asked })).data!.toString(), ...sids);
}

const membersOf = (ensemble: SimulatedEnsemble, sid: number): Promise<string> =>
  ensemble.client(async (client) => {
    await client.sync('/');
    return (await client.getData('/zookeeper/config')).data!.toString();
  }, sid);

describe('an ensemble that may change', () => {
  test('gives its first members a version, and every server keeps it', async () => {
    const ensemble = ensembleOf(1);
    ensemble.launch(1, 2, 3);
    await ensemble.serving(1000, 1, 2, 3);
    const members = await membersOf(ensemble, 1);
    expect(members).toMatch(/server\.3=m3:2888:3888:participant\nversion=100000000$/);
    ensemble.kill(1, 2, 3);
    ensemble.launch(1, 2, 3);
    await ensemble.serving(2000, 1, 2, 3);
    for (const sid of [1, 2, 3]) expect(await membersOf(ensemble, sid)).toBe(members);
    expect(ensemble.violations).toEqual([]);
  });

  test('a server gets a second address, where that is allowed', async () => {
    const more = { joiningServers: 'server.3=m3:2888:3888|m3:2889:3889;2181' };
    for (const multiAddressEnabled of [false, true]) {
      const ensemble = ensembleOf(2, { config: { multiAddressEnabled } });
      ensemble.launch(1, 2, 3);
      await ensemble.serving(1000, 1, 2, 3);
      const answer = await reconfig(ensemble, more, 1).catch(String);
      expect(answer).toContain(
        multiAddressEnabled ? 'server.3=m3:2888:3888|m3:2889:3889:participant;' : 'BadArguments',
      );
      await ensemble.serving(2000, 1, 2, 3);
    }
  });

  test('an observer becomes a voter, and an observer again', async () => {
    const ensemble = ensembleOf(2, { observers: 1 });
    ensemble.launch(1, 2, 3, 4);
    await ensemble.serving(2000, 1, 2, 3, 4);
    const members = await reconfig(ensemble, { joiningServers: line(4) }, 1);
    expect(members).toContain('server.4=m4:2888:3888:participant;0.0.0.0:2181\n');
    await ensemble.serving(2000, 1, 2, 3, 4);
    expect(await membersOf(ensemble, 4)).toBe(members);
    expect(await ensemble.word(4, 'srvr')).toContain('Mode: follower');
    await reconfig(ensemble, { joiningServers: line(4, 'observer') }, 2);
    await ensemble.serving(2000, 1, 2, 3, 4);
    expect(await ensemble.word(4, 'srvr')).toContain('Mode: observer');
  });

  test('an observer without whose vote a change cannot end is not sent away for too many syncs', async () => {
    const observerThrottle = { snapSyncs: 1, diffSyncs: 1, reconnectDelayMs: 1000, electionDelayMs: 0 };
    const ensemble = ensembleOf(2, { observers: 1, config: { observerThrottle } });
    ensemble.launch(1, 2, 3, 4);
    const leader = await ensemble.serving(5000, 1, 2, 3, 4);
    const [back, gone] = [1, 2, 3].filter((sid) => sid !== leader) as [number, number];
    await ensemble.client(async (client) => {
      for (const sid of [back, gone]) ensemble.cluster.pause(`zk${sid}`);
      // The leader alone logs it.
      await client.reconfig({ ...NOTHING, joiningServers: line(4) }).catch(() => undefined);
    }, leader);
    ensemble.kill(back, gone);
    ensemble.launch(back);
    await ensemble.serving(30_000, leader, back, 4);
    expect(await membersOf(ensemble, leader)).toContain('server.4=m4:2888:3888:participant');
  });

  test('a server whose new client port is taken goes on without one, until it gets another', async () => {
    const ensemble = ensembleOf(5);
    ensemble.launch(1, 2, 3);
    const leader = await ensemble.serving(1000, 1, 2, 3);
    const other = leader === 1 ? 2 : 1;
    const moved = (port: number): Promise<string> =>
      reconfig(ensemble, { joiningServers: line(leader).replace(/2181$/, String(port)) }, other);
    ensemble.world.machine(`m${leader}`).launch('stranger', async ({ net }) => {
      await net.listen({ host: `m${leader}`, port: 2190 }, () => ({ onData() {}, onClose() {} }));
    });
    await moved(2190);
    await ensemble.pass(1000);
    expect([ensemble.exits, ensemble.leader]).toEqual([[], leader]);
    expect(await ensemble.word(leader, 'srvr')).toBe('');
    expect(await moved(2181)).toContain('version=');
    await ensemble.pass(1000);
    expect(await ensemble.word(leader, 'srvr')).toContain('Mode: leader');
  });

  test('the leader goes; another one takes over without a vote', async () => {
    const ensemble = ensembleOf(3);
    ensemble.launch(1, 2, 3);
    const leader = await ensemble.serving(1000, 1, 2, 3);
    const others = [1, 2, 3].filter((sid) => sid !== leader);
    const rounds = ensemble.of('LookingStarted').length;
    const members = await reconfig(ensemble, { leavingServers: String(leader) }, others[0]!);
    expect(members).not.toContain(`server.${leader}=`);
    const next = await ensemble.serving(3000, ...others);
    expect(others).toContain(next);
    await ensemble.client((client) => client.create('/after', null), ...others);
    expect(ensemble.of('LookingStarted').length).toBe(rounds);
    // It follows, without a vote, until somebody stops it.
    await ensemble.serving(3000, 1, 2, 3);
    ensemble.kill(leader);
    ensemble.launch(leader);
    await ensemble.pass(3000);
    expect(ensemble.exits.at(-1)).toMatch(/server \d is not in its ensemble any more/);
  });

  test('refuses what Apache refuses, with its codes', async () => {
    const superDigest = digestIdentity('super:secret');
    const ensemble = ensembleOf(4, { config: { skipAcl: false, superDigest } });
    ensemble.launch(1, 2, 3);
    await ensemble.serving(1000, 1, 2, 3);
    const refusals = await ensemble.client(async (client) => {
      const ask = async (asked: Partial<ReconfigRequest>): Promise<string> =>
        client.reconfig({ ...NOTHING, ...asked }).then(
          () => 'done',
          (error: { code: string }) => error.code,
        );
      const grow = { joiningServers: line(4, 'observer') };
      const answers = [await ask(grow)];
      await client.addAuth('digest', Buffer.from('super:secret'));
      answers.push(
        await ask({ ...grow, curConfigId: 7n }),
        await ask({ joiningServers: 'server.4=m4:2888:3888' }),
        await ask({ joiningServers: `${line(4).split(';')[0]!};m3:2888` }),
        await ask({ leavingServers: '2,3' }),
        await ask({ leavingServers: 'two' }),
        await ask({ newMembers: [1, 7, 8].map((sid) => line(sid)).join() }),
        ...(await Promise.all([ask(grow), ask({ leavingServers: '4' })])),
        await ask({ newMembers: [1, 2, 3].map((sid) => line(sid)).join() }),
      );
      return answers;
    });
    const wrong = ['BadArguments', 'BadArguments', 'BadArguments', 'MarshallingError', 'NewConfigNoQuorum'];
    expect(refusals).toEqual(['NoAuth', 'BadVersion', ...wrong, 'done', 'ReconfigInProgress', 'done']);
    const fixed = ensembleOf(5, { config: { reconfigEnabled: false } });
    fixed.launch(1, 2, 3);
    await fixed.serving(1000, 1, 2, 3);
    await expect(reconfig(fixed, { leavingServers: '3' })).rejects.toThrow(/Reconfig is disabled/);
  });

  test('takes in a server that nobody knew', async () => {
    const ensemble = ensembleOf(6, {
      voters: 4,
      own: (sid) => (sid < 4 ? { servers: ensembleServers(3, 0) } : {}),
    });
    ensemble.launch(1, 2, 3, 4);
    // It follows without a vote.
    await ensemble.serving(3000, 1, 2, 3, 4);
    expect(await membersOf(ensemble, 4)).not.toContain('server.4=');
    await reconfig(ensemble, { joiningServers: line(4) }, 4);
    expect(await membersOf(ensemble, 4)).toContain('server.4=');
    ensemble.kill(1);
    await ensemble.serving(5000, 2, 3, 4);
    ensemble.kill(2);
    await ensemble.pass(5000);
    // Two of four are no quorum.
    expect(ensemble.leader).toBeUndefined();
  });
});
