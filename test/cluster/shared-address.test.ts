/** Hosts that share 127.0.0.1: where names and ports lead, and which labs get that layout. */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { prefersOneAddress, windowsWarnings } from '../../src/cluster/plan/loopback.js';
import { portOn } from '../../src/cluster/plan/port-shift.js';
import { renderClient } from '../../src/cluster/plan/render.js';
import { configurationOn } from '../../src/cluster/render-hosts.js';
import { getSuffixed } from '../../src/config/hadoop/nameservice.js';
import { nameNodesApart } from '../../src/config/hadoop/one-host.js';
import { readWatchTarget } from '../../src/observe/watch/target.js';
import { site } from '../predict/files.js';
import { Sandbox } from './sandbox-fixture.js';
import { sharedHosts } from '../../src/cluster/plan/shared-address.js';
import { Boundary } from '../../src/cluster/sandbox/boundary.js';
import { hostConf } from '../../src/cluster/state/state-dir.js';
import { HostLists } from '../../src/namenode/blocks/host-lists.js';

const dir = mkdtempSync(join(tmpdir(), 'shared-'));

function hostWith(name, portShift, configured, more = {}) {
  const ports = configured.map((port) => portOn({ portShift, ...more }, port));
  return { name, address: '127.0.0.1', portShift, roles: [{ kind: 'datanode', ports }], ...more };
}

const portOf = (hosts, host, port, own = 'm1') => {
  try {
    return sharedHosts(dir, () => hosts, own).portOf({ host, port });
  } catch (error) {
    return error.code;
  }
};

describe('a name and a port', () => {
  const m1 = hostWith('m1', 20_000, [9000, 2181], { aliases: ['M1.example.test'] });
  const m2 = hostWith('m2', 20_101, [2181]);

  test('lead to a port of that host, or nowhere', async () => {
    const port = fc.integer({ min: 1, max: 65_534 });
    const shift = fc.integer({ min: 1000, max: 40_000 });
    await fc.assert(
      fc.property(fc.uniqueArray(port, { minLength: 1 }), shift, port, (configured, portShift, any) => {
        const host = hostWith('m1', portShift, configured);
        const actual = host.roles[0].ports;
        for (const [index, each] of configured.entries()) {
          expect(portOf([host], 'm1', each)).toBe(actual.includes(each) ? each : actual[index]);
          expect(portOf([host], 'm1', actual[index])).toBe(actual[index]);
        }
        expect([...actual, 'OUTSIDE_LAB']).toContain(portOf([host], 'm1', any));
      }),
      { seed: 1 },
    );
  });

  test.each([
    ['m1.EXAMPLE.test', 9000, 29_000],
    ['m2', 2181, 22_282],
    ['m2', 9000, 'OUTSIDE_LAB'],
    ['m2', 29_000, 'OUTSIDE_LAB'],
    ['localhost', 2181, 22_181],
    ['127.0.0.1', 9000, 29_000],
    ['127.0.0.1', 22_282, 22_282],
    ['127.0.0.1', 8088, 8088],
    ['elsewhere.test', 9000, 9000],
  ])('%s:%i on m1 is %s', (name, port, expected) => {
    expect(portOf([m1, m2], name, port)).toBe(expected);
  });

  test('follow fixed ports, and hosts that are called localhost or 127.0.0.1', () => {
    expect(portOf([hostWith('m1', 20_000, [9000], { fixedPorts: { 9000: 8020 } })], 'm1', 9000)).toBe(8020);
    const local = (name) => [hostWith(name, 20_000, [9000]), m2];
    expect([9000, 8088].map((port) => portOf(local('localhost'), 'localhost', port, 'm2'))).toEqual([
      29_000,
      'OUTSIDE_LAB',
    ]);
    expect([9000, 22_282].map((port) => portOf(local('127.0.0.1'), '127.0.0.1', port, 'm2'))).toEqual([29_000, 22_282]);
  });

  test('include the further DataNodes of a process, the web ports of ZooKeeper, and new addresses', () => {
    const roles = [
      { kind: 'datanode', ports: [29_866, 29_867, 29_864], count: 2 },
      { kind: 'zookeeper', sid: 1, ports: [22_181] },
    ];
    mkdirSync(hostConf(dir, 'm9'), { recursive: true });
    writeFileSync(join(hostConf(dir, 'm9'), 'zoo.cfg'), 'admin.serverPort=28080\n');
    const key = 'dfs.namenode.servicerpc-address.ns';
    writeFileSync(
      join(hostConf(dir, 'm9'), 'hdfs-site.xml'),
      site({ [`${key}.a`]: '\n m9:28022\n', [`${key}.b`]: 'm8:28023' }),
    );
    const hosts = [{ ...hostWith('m9', 20_000, []), roles }];
    expect([8022, 8023].map((port) => portOf(hosts, 'm9', port))).toEqual([28_022, 'OUTSIDE_LAB']);
    expect([10_002, 10_003, 8080].map((port) => portOf(hosts, 'm9', port))).toEqual([30_002, 'OUTSIDE_LAB', 28_080]);
  });

  test('stay as they are where each host has an address', () => {
    expect(portOf([hostWith('m1', 0, [9000])], 'm1', 8088)).toBe(8088);
  });
});

test.each([
  ['hdfs://localhost:8020', 'localhost', 8020, [], false],
  ['hdfs://127.0.0.1', '127.0.0.1', 8020, [], false],
  ['hdfs://localhost:8020', 'localhost', 8020, ['-fs', 'localhost:8020'], true],
  ['hdfs://127.0.0.1:29000', '127.0.0.1', 29_000, [], true],
  ['hdfs://127.0.0.1:29000', '127.0.0.1', 41_234, [], true],
])('with %s in the files, %s:%i and the arguments %j: reached is %s', (value, host, port, typed, isReached) => {
  const shared = sharedHosts(dir, () => [hostWith('m1', 20_000, [9000])], 'm1');
  const boundary = new Boundary({ hosts: () => new Map([['m1', '127.0.0.1']]), address: '127.0.0.1', typed, shared });
  boundary.addConfiguration(() => [{ where: 'core-site.xml: line 3', value }]);
  if (isReached) expect(boundary.endpoint({ host, port }).port).toBe(port);
  else
    expect(() => boundary.endpoint({ host, port })).toThrow(
      `core-site.xml: line 3: ${host}:${port} is not in this lab`,
    );
});

test.each(['m2', 'm2:9866', 'm2:29967'])('excluding %s decommissions only its DataNode', async (line) => {
  const hosts = [hostWith('m1', 20_000, [9866]), hostWith('m2', 20_101, [9866])];
  const net = { resolve: async () => ['127.0.0.1'], sharedPorts: sharedHosts(dir, () => hosts).portsOf };
  const lists = await HostLists.read({ excluded: '/exclude' }, () => line).resolved(net);
  // Apache's DataNodes register with the address as their name.
  const nodes = hosts.map(({ address, roles }) => ({
    id: { ipAddr: address, hostName: address, xferPort: roles[0].ports[0] },
  }));
  const normal = new HostLists().wantedOf(nodes[0]).state;
  expect(nodes.map((node) => lists.wantedOf(node).state !== normal)).toEqual([false, true]);
});

describe('the files of a lab', () => {
  async function sharedLab(box = new Sandbox()) {
    const { draft, ...described } = await draftPlan(box.conf);
    const hosts = draft.hosts.map((host, index) => {
      const portShift = 20_000 + 1000 * index;
      const moved = (role) => ({
        ...role,
        ports: role.ports.map((port) => portOn({ portShift }, port)),
        httpPort: role.httpPort && portOn({ portShift }, role.httpPort),
      });
      return { ...host, address: '127.0.0.1', portShift, roles: host.roles.map(moved) };
    });
    const lab = { dir: box.dir, plan: { ...draft, hosts } };
    const nameDirOf = (name, id) => {
      const conf = configurationOn(lab, name, described);
      const asRead = conf.saying({ properties: [...nameNodesApart(conf).settings] });
      return getSuffixed(asRead, 'dfs.namenode.name.dir', 'hdfs-cluster', id);
    };
    return { box, lab, described, nameDirOf };
  }

  test('keep the names of hosts and the directories of NameNodes, and shift each port once', async () => {
    const box = new Sandbox();
    box.set('dfs.datanode.ipc.address', 'm1:9867');
    const { lab, described, nameDirOf } = await sharedLab(box);
    const conf = configurationOn(lab, 'm1', described);
    expect(conf.get('dfs.namenode.rpc-address.hdfs-cluster.nn2')).toBe('m2:30000');
    expect(conf.get('dfs.datanode.ipc.address')).toMatch(/:29867$/);
    expect(nameDirOf('m2', 'nn2')).toBe(nameDirOf('m1', 'nn1'));
  });

  test('keep the directory that release 0.5.0 gave the second NameNode', async () => {
    const { box, lab, described, nameDirOf } = await sharedLab();
    const others = () => [...configurationOn(lab, 'm2', described).settings()].filter(([key]) => !key.includes('.dir'));
    const before = others();
    mkdirSync(join(box.dir, 'm2/root/hdfs/namenode-nn2/current'), { recursive: true });
    expect(nameDirOf('m2', 'nn2')).toBe(`${nameDirOf('m1', 'nn1')}-nn2`);
    expect(others()).toEqual(before);
  });

  test('lead a client of `halab conf` only to ports of the lab', async () => {
    const { box, lab, described } = await sharedLab();
    renderClient(lab, described, join(box.home, 'client'));
    const { daemons } = readWatchTarget(join(box.home, 'client'), {});
    const roles = lab.plan.hosts.flatMap((host) => host.roles).filter(({ kind }) => kind !== 'datanode');
    expect(Object.fromEntries(daemons.map(({ id, endpoint, web }) => [id, [endpoint.port, web?.port]]))).toEqual(
      Object.fromEntries(roles.map(({ id, ports, httpPort }) => [id, [ports[0], httpPort]])),
    );
  });
});

describe('under WSL', () => {
  const [LINUX, WSL1, WSL2] = ['6.8.0-45-generic', '4.4.0-19041-Microsoft', '5.15.153.1-microsoft-standard-WSL2'];
  const UBUNTU = { WSL_DISTRO_NAME: 'Ubuntu' };

  test.each([
    [LINUX, {}, false, false],
    [LINUX, { HALAB_ONE_ADDRESS: '1' }, true, true],
    [WSL1, UBUNTU, false, false],
    [WSL2, UBUNTU, false, true],
    [WSL2, {}, false, true],
    ['6.6.36-custom', UBUNTU, false, true],
    [WSL2, UBUNTU, true, false],
    [WSL2, { HALAB_ONE_ADDRESS: '0' }, false, false],
  ])('%s with %j, addresses specified: %s, shares the address: %s', (kernel, env, hasAddresses, expected) => {
    expect(prefersOneAddress({ env, hasAddresses }, kernel)).toBe(expected);
  });

  test('a lab with addresses of its own gets a warning', () => {
    const lab = (portShift) => ({ dir, env: {}, plan: { hosts: [{ portShift }] } });
    expect(windowsWarnings(lab(0), WSL2)).toEqual([expect.stringContaining('--one-address')]);
    expect([windowsWarnings(lab(100), WSL2), windowsWarnings(lab(0), LINUX)]).toEqual([[], []]);
  });
});
