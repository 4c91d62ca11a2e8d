/** Discovery that starts at a lab, whose /conf has the host names of the user's files. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { discoverCluster } from '../../src/api/watch-cluster.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { discover, startOf } from '../../src/observe/watch/discovery.js';
import { LabFixture, root, run } from '../cluster/lab-fixture.js';
import { freePort } from '../network.js';
import { site } from '../predict/files.js';

const LONG_MS = 60_000;
const halab = (...args) => run(join(root, 'lab/bin/halab'), args);

test.for([[[]], [['--one-address']]])(
  'a web address leads to the roles of that lab, and nowhere else %j',
  async ([flags]) => {
    const lab = new LabFixture();
    onTestFinished(() => lab.end());
    expect(await lab.halab('up', '--datanodes', '1', '--set', 'dfs.ha.tail-edits.period=1s', ...flags)).toMatchObject({
      code: 0,
    });
    const roles = rolesOf(JSON.parse((await lab.halab('status', '--json')).out)).filter(
      ({ kind }) => kind !== 'datanode',
    );
    const { address, httpPort } = roles.find(({ id }) => id === 'nn2');
    const url = `http://${address}:${httpPort}`;

    // Neither call polls, so a wrong address would not be contacted.
    const { endpoints } = await discoverCluster(startOf(url, {}), LONG_MS);
    const own = roles.flatMap((role) =>
      [role.port, role.httpPort ?? []].flat().map((port) => `${role.address}:${port}`),
    );
    expect(endpoints.map((each) => each.address).sort()).toEqual(own.sort());
    const unrecognized = { host: createLiveHost({ id: 'watcher' }), user: 'visitor', timeoutMs: LONG_MS };
    await expect(discover(startOf(url, {}), unrecognized)).rejects.toThrow('so m1 is not contacted');

    const { code, out, err } = await halab('check', '--cluster', url, '--wait', '60');
    expect([code, out.trim()]).toEqual([0, 'READY: nn2 can take over']);
    expect(err).toContain(`* discovered in ${url}/conf`);
  },
);

test("if no NameNode answers, a client's files are used as they are, with a note", async () => {
  const dir = mkdtempSync(join(tmpdir(), 'client-'));
  const keys = { 'dfs.nameservices': 'ns', 'dfs.ha.namenodes.ns': 'a,b' };
  for (const id of ['a', 'b'])
    for (const kind of ['rpc', 'http']) keys[`dfs.namenode.${kind}-address.ns.${id}`] = `127.0.0.1:${await freePort()}`;
  writeFileSync(join(dir, 'hdfs-site.xml'), site(keys));
  const visitor = { host: createLiveHost({ id: 'watcher' }), user: 'visitor', timeoutMs: LONG_MS };
  const { daemons, notes } = await discover(startOf(dir, {}), visitor);
  expect(daemons.filter(({ kind }) => kind === 'namenode')).toHaveLength(2);
  expect(notes.join()).toContain(keys['dfs.namenode.http-address.ns.a']);
});

test('a web address that is down gives the verdict unknown in every format', async () => {
  const url = `http://user:hunter2@127.0.0.1:${await freePort()}`;
  const formats = [[], ['--json'], ['--prometheus', '--ns', 'ns']];
  const results = await Promise.all(formats.map((flags) => halab('check', '--cluster', url, ...flags)));
  const [text, json, prometheus] = results.map(({ out }) => out);
  expect(results.map(({ code }) => code)).toEqual([3, 3, 3]);
  expect(text).toMatch(/^UNKNOWN: \/conf of 127/);
  expect(JSON.parse(json)).toMatchObject({ verdict: 'unknown', unverified: [{ decisive: true }] });
  expect(prometheus).toContain('halab_readiness_verdict{cluster="ns",verdict="unknown"} 1');
  expect(results.map(({ out, err }) => out + err).join()).not.toContain('hunter2');
});
