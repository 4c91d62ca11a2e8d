/** Hadoop's own classes: test/tools/exit-codes.ts holds what they end with and say for lines that are wrong. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { writeCliConf } from '../tools/cli-conf.js';
import { TOOL_CASES, type ExitCase } from '../tools/exit-codes.js';
import { java, stopAll, tools, type JavaResult } from './apache.js';

const CLASSES: Readonly<Record<string, string>> = {
  namenode: 'org.apache.hadoop.hdfs.server.namenode.NameNode',
  zkfc: 'org.apache.hadoop.hdfs.tools.DFSZKFailoverController',
  datanode: 'org.apache.hadoop.hdfs.server.datanode.DataNode',
  getconf: 'org.apache.hadoop.hdfs.tools.GetConf',
  haadmin: 'org.apache.hadoop.hdfs.tools.DFSHAAdmin',
  dfsadmin: 'org.apache.hadoop.hdfs.tools.DFSAdmin',
  dfs: 'org.apache.hadoop.fs.FsShell',
  fetchdt: 'org.apache.hadoop.hdfs.tools.DelegationTokenFetcher',
  classpath: 'org.apache.hadoop.util.Classpath',
};

const conf = mkdtempSync(join(tmpdir(), 'halab-exit-'));
writeCliConf(conf);
afterAll(async () => {
  await stopAll();
  rmSync(conf, { recursive: true, force: true });
});

/** Here the main method has a part in the answer, and ends its JVM. The others are tools, and share one. */
const ALONE = /^(namenode|zkfc|datanode|fetchdt|classpath)\b|^getconf --?h|^dfs -conf /;

const options = { classpath: 'hadoop', conf } as const;
const [alone, shared] = [true, false].map((is) => TOOL_CASES.filter(({ line }) => ALONE.test(line) === is));

function same({ code, stdout, stderr }: JavaResult, { line: _line, ...wanted }: ExitCase): void {
  const has = (text: string, first: string | undefined): string | undefined =>
    first === undefined ? undefined : text.split('\n').find((said) => said === first);
  expect({ code, out: has(stdout, wanted.out), err: has(stderr, wanted.err) }, stderr).toEqual(wanted);
}

test.each(alone!)('hdfs $line', async (wanted) => {
  const [command, ...words] = wanted.line.split(' ');
  same(await java(CLASSES[command!]!, words, options), wanted);
});

describe('in one JVM', () => {
  let results: readonly JavaResult[];
  beforeAll(async () => {
    const lines = shared!.map(({ line }) => line.split(' '));
    results = await tools(
      '-',
      lines.map(([command, ...words]) => ({ words: [CLASSES[command!]!, ...words] })),
      options,
    );
  });
  test.each(shared!)('hdfs $line', (wanted) => same(results[shared!.indexOf(wanted)]!, wanted));
});
