/** Apache's JournalNode and ours under the same calls of writers, made up by chance (rpc-differential.ts). */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { journalNodeConfigFrom } from '../../src/journal/config.js';
import { startJournalNode } from '../../src/journal/journal-node.js';
import { qjournalProtocol } from '../../src/wire/hadoop/protocols/qjournal.js';
import { nextNetwork } from '../network.js';
import { eventually, startRole, stopAll } from './apache.js';
import { RandomCalls } from './journal-differential/calls.js';
import { COUNT, seeds } from './lockstep.js';
import { RpcDifferential } from './rpc-differential.js';

/** The client's address; directories; how a file is described beside its name. */
const CHANCE = / from client \S+|; location= null|EditLogFile\(file=|,first=[^)]*\)|\/\S*\/(?=edits_|book\b)/g;

const BEHIND = { reason: 'a lagging JournalNode throws NewerTxnIdException (HDFS-16659)', cap: 3 };

const home = mkdtempSync(join(tmpdir(), 'halab-differential-'));

afterAll(async () => {
  await stopAll();
  rmSync(home, { recursive: true, force: true });
});

const settings = (directory: string, address: string): Readonly<Record<string, string>> => ({
  'dfs.journalnode.edits.dir': directory,
  'dfs.journalnode.rpc-address': `${address}:8485`,
  'dfs.journalnode.http-address': `${address}:8480`,
  'dfs.journalnode.enable.sync': 'false',
  'dfs.ha.tail-edits.in-progress': 'true',
});

test.each(seeds(1))(
  'equal answers to whatever writers call, seed %i',
  async (seed) => {
    const network = nextNetwork();
    const [theirs, own] = [`${network}.1`, `${network}.2`];
    const conf = join(home, 'conf');
    mkdirSync(conf);
    const properties = Object.entries(settings(join(home, 'apache'), theirs)).map(
      ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
    );
    for (const name of ['core-site.xml', 'hdfs-site.xml'])
      writeFileSync(join(conf, name), `<configuration>${properties.join('\n')}</configuration>`);
    startRole(apacheRuntime, 'journalnode', [], { conf });
    const host = createLiveHost({ id: 'jn1', address: own, logLevel: 'error' });
    const config = journalNodeConfigFrom(configurationOf(settings(join(home, 'ours'), own)), { address: own });
    const role = await startJournalNode(host, config);

    const servers = new RpcDifferential(seed, { protocol: qjournalProtocol, port: 8485, theirs, own, chance: CHANCE });
    await eventually("Apache's JournalNode", async () => {
      const answer = await servers.ask(theirs, { method: 'isFormatted', request: { jid: { identifier: 'other' } } });
      return answer.includes('isFormatted') ? true : undefined;
    });
    const calls = new RandomCalls(seed);
    for (let left = COUNT; left > 0; left--) {
      const call = left === COUNT ? calls.first() : calls.next();
      // HDFS-16659: who is behind says so, and not that there is nothing new.
      const answer = await servers.both(call, (apache, ours) =>
        apache.includes(':0}') && ours.includes('NewerTxnId') ? BEHIND : undefined,
      );
      if (!answer.startsWith('"')) calls.done(call);
    }
    servers.close();
    await role.stop();
  },
  3_600_000,
);
