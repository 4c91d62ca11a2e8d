/** `hdfs dfsadmin` and `hdfs dfs` in the simulator: the same code, typed on a host of a simulated lab. */
import { expect, test } from 'vitest';
import { openSimArena, runInSim } from '../../../src/arena/sim.js';
import { simCommand } from '../../../src/api/sim-commands.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';

const SESSION = `
dfsadmin -safemode enter
dfs -mkdir /x
dfsadmin -rollEdits
dfsadmin -saveNamespace
dfsadmin -safemode leave
dfsadmin -saveNamespace
dfsadmin -rollEdits
dfsadmin -safemode wait
dfsadmin -refreshCallQueue
`
  .trim()
  .split('\n');

test('safe mode, images and new segments, typed at a standby; what a client says while nobody is active', async () => {
  const arena = await openSimArena({ drafted: await draftPlan('configs/book'), seed: 1, runCommand: simCommand });
  const said: string[] = [];
  let refused: unknown;
  let [written, read, alone, dark] = ['', '', '', ''];
  await runInSim(arena, async () => {
    for (const line of SESSION) {
      const { exitCode, stdout, stderr } = await arena.command(['hdfs', ...line.split(' ')], { host: 'm2' });
      said.push(`$ hdfs ${line}`, ...`${stdout}${stderr}exit ${exitCode}`.split('\n'));
    }
    refused = await arena
      .command(['hdfs', 'dfsadmin', '-conf', 'x.xml', '-rollEdits'])
      .catch((error: unknown) => error);
    await arena.kill(await arena.resolve(['dn2']));
    written = (await arena.command(['hdfs', 'dfs', '-put', '-', '/y'], { host: 'm3', stdin: 'abc' })).stderr;
    await arena.kill(await arena.resolve(['datanode']));
    read = (await arena.command(['hdfs', 'dfs', '-cat', '/y'], { host: 'm3' })).stderr;
    await arena.kill(await arena.resolve(['zkfc', 'active']));
    const argv = ['hdfs', 'dfs', '-D', 'dfs.client.failover.max.attempts=4', '-mkdir', '/x'];
    alone = (await arena.command(argv, { host: 'm3' })).stderr;
    await arena.losePower(['m1']);
    const patience = ['-D', 'ipc.client.connect.max.retries.on.timeouts=1'];
    dark = (await arena.command(['hdfs', 'dfs', ...patience, '-ls', 'hdfs://m1:9000/'], { host: 'm3' })).stderr;
  });
  expect(said.join('\n')).toBe(
    `
$ hdfs dfsadmin -safemode enter
Safe mode is ON in m1/127.0.1.1:9000
Safe mode is ON in m2/127.0.1.2:9000
exit 0
$ hdfs dfs -mkdir /x
mkdir: Cannot create directory /x. Name node is in safe mode.
exit 1
$ hdfs dfsadmin -rollEdits
rollEdits: Log not rolled. Name node is in safe mode.
exit 255
$ hdfs dfsadmin -saveNamespace
Save namespace successful for m1/127.0.1.1:9000
Save namespace successful for m2/127.0.1.2:9000
exit 0
$ hdfs dfsadmin -safemode leave
Safe mode is OFF in m1/127.0.1.1:9000
Safe mode is OFF in m2/127.0.1.2:9000
exit 0
$ hdfs dfsadmin -saveNamespace
Save namespace failed for m1/127.0.1.1:9000
Save namespace failed for m2/127.0.1.2:9000
saveNamespace: 2 exceptions [org.apache.hadoop.ipc.RemoteException(java.io.IOException): Safe mode should be turned \
ON in order to create namespace image., org.apache.hadoop.ipc.RemoteException(java.io.IOException): Safe mode should \
be turned ON in order to create namespace image.]
exit 255
$ hdfs dfsadmin -rollEdits
Successfully rolled edit logs.
New segment starts at txid 5
exit 0
$ hdfs dfsadmin -safemode wait
Safe mode is OFF in m1/127.0.1.1:9000
Safe mode is OFF in m2/127.0.1.2:9000
exit 0
$ hdfs dfsadmin -refreshCallQueue
Refresh call queue successful for m1/127.0.1.1:9000
Refresh call queue successful for m2/127.0.1.2:9000
exit 0`.trim(),
  );
  expect(refused).toMatchObject({ code: 'UNSUPPORTED' });
  const block = String.raw`BP-\d+-[\d.]+-\d+:blk_\d+_\d+`;
  expect(written).toMatch(
    new RegExp(
      `^\\S+ \\S+ WARN hdfs.DataStreamer: Exception in createBlockOutputStream ${block}: .*\n` +
        `.* WARN hdfs.DataStreamer: Abandoning ${block}\n` +
        '.* WARN hdfs.DataStreamer: Excluding datanode DatanodeInfoWithStorage\\[127.0.1.2:9866,DS-.*,DISK\\]\n$',
    ),
  );
  const nodes = String.raw`( DatanodeInfoWithStorage\[127.0.1.[13]:9866,DS-[^,]*,DISK\]){2}`;
  const missing = `${block} file=/y No live nodes contain current block Block locations:${nodes} Dead nodes: ${nodes}`;
  expect(read).toMatch(new RegExp(`WARN hdfs.DFSClient: DFS chooseDataNode: got # 1 IOException, will wait for `));
  expect(read).toMatch(new RegExp(`\\ncat: Could not obtain block: ${missing}\\n$`));
  const over = 'while invoking ClientNamenodeProtocolTranslatorPB.getFileInfo over';
  const told = alone.trimEnd().split('\n');
  expect(told.map((line) => line.replace(/^[\d-]+ [\d:,]+ /, '').replace(/for \d+ms/, 'for some ms'))).toEqual([
    'INFO retry.RetryInvocationHandler: java.net.ConnectException: Call From m3/127.0.1.3 to m1:9000 failed on ' +
      'connection exception: java.net.ConnectException: Connection refused; For more details see:  ' +
      `http://wiki.apache.org/hadoop/ConnectionRefused, ${over} m1/127.0.1.1:9000 after 2 failover attempts. Trying ` +
      'to failover after sleeping for some ms. Current retry count: 2.',
    expect.stringMatching(
      /^INFO .*\(org\.apache\.hadoop\.ipc\.StandbyException\): .* over m2\/127\.0\.1\.2:9000 after 3/,
    ),
    expect.stringMatching(/^mkdir: Call From/),
  ]);
  const tried = 'Already tried 0 time(s); maxRetries=1\nls: ';
  expect(dark).toContain(` INFO ipc.Client: Retrying connect to server: m1/127.0.1.1:9000. ${tried}`);
});
