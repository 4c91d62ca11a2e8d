/** ipc.ping.interval reaches the RPC clients that roles and `hdfs dfs` use. */
import { describe, expect, test } from 'vitest';
import type { Configuration } from '../../src/config/hadoop/contract.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import type { Host } from '../../src/host/host.js';
import { createWorld } from '../../src/host/sim/index.js';
import { quorumJournalConfigFrom } from '../../src/journal/writer/config.js';
import { openQuorumJournal } from '../../src/journal/writer/quorum-journal.js';
import { clientOptionsFrom } from '../../src/hdfs-client/config.js';
import { FailoverProxyShell } from '../../src/hdfs-client/failover-proxy-shell.js';
import { nsInfo } from '../journal/quorum-fixture.js';

const callNameNode = (host: Host, conf: Configuration) => {
  const options = clientOptionsFrom(conf, { user: 'hdfs', ha: false });
  return new FailoverProxyShell(host, [{ id: 'nn1', host: 'm1', port: 8485 }], options).call('getFileInfo', {
    src: '/',
  });
};
const callJournalNode = (host: Host, conf: Configuration) => {
  const config = quorumJournalConfigFrom(conf);
  return openQuorumJournal(host, { uri: 'qjournal://m1:8485/ns', nsInfo, config, rpcUser: 'hdfs' }).isFormatted();
};

describe.each([
  ['the HDFS client', callNameNode],
  ['the quorum journal', callJournalNode],
] as const)('%s', (_name, call) => {
  test.each([
    ['1000', 5],
    ['0', 0],
  ])('with an interval of %s ms pings a silent server %i times in 5.5 s', async (interval, expected) => {
    const world = createWorld({ seed: 1 });
    const { host } = world.addMachine('m1', '127.0.0.1').enter('both');
    let pings = 0;
    const onData = () => void (world.nowMs > 500 && pings++);
    void host.net.listen({ host: 'm1', port: 8485 }, () => ({ onData, onClose() {} }));
    await world.run({ untilMs: 10 });
    call(host, configurationOf({ 'ipc.ping.interval': interval })).catch(() => undefined);
    await world.run({ untilMs: 5500 });
    expect(pings).toBe(expected);
  });
});
