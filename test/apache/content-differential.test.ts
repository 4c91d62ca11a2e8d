/**
 * Files of a few small blocks are written, grow, are cut, joined, moved and deleted by chance, between snapshots, on
 * Apache's HDFS and on ours (lockstep.ts). DataNodes obey and report all the while: a block that a NameNode has wrong
 * is soon gone. Now and then our NameNode starts again. What is read of a file or a snapshot, and the space that is
 * counted, must be the same.
 */
import { test } from 'vitest';
import { SeededRandom } from '../../src/base/prng.js';
import { eventually } from './apache.js';
import { sendOn, startPair } from './hdfs-differential/pair.js';
import { COUNT, Lockstep, seeds } from './lockstep.js';

const [seed] = seeds(1) as [number];

const SETTINGS = {
  'dfs.blocksize': '1024',
  'dfs.namenode.fs-limits.min-block-size': '1024',
  'dfs.heartbeat.interval': '50ms',
  'dfs.blockreport.intervalMsec': '300',
  // Ours leaves safe mode when it has heard of every block that it knows.
  'dfs.namenode.safemode.threshold-pct': '1',
  'dfs.namenode.safemode.extension': '0',
};
const ROOTS = ['/s', '/t'];
const NAMES = ['a', 'b', 'd/a', 'd/b'];
/** Others are joined to this one. Hadoop's client cannot append to a file with a short block in its middle. */
const ALL_NAMES = [...NAMES, 'joined'];
const SIZES = [0, 1, 300, 512, 700, 1024, 1500, 2048, 2500];

/** `line` is `METHOD /path?op=…`. Of an exception only its class is told, of a summary only the space. */
async function ask(server: string, line: string, body = ''): Promise<string> {
  const [method, target] = line.split(' ') as [string, string];
  const answer = (await sendOn(server, { method, target: `${target}&user.name=root`, body })).at(-1)!;
  if (answer.status >= 400) return `${answer.status} ${/"exception":"(\w+)"/.exec(answer.body)?.[1]}`;
  return /"spaceConsumed":\d+/.exec(answer.body)?.[0] ?? answer.body;
}

test(`content, seed ${seed}`, async () => {
  const pair = await startPair(SETTINGS);
  const servers = new Lockstep(seed, pair);
  const both = (line: string, body?: string): Promise<string> =>
    servers.both(body === undefined ? line : `${line} (${body.length} bytes)`, (server) => ask(server, line, body));
  const random = new SeededRandom(seed);
  const oneOf = <T>(list: readonly T[]): T => list[random.below(list.length)]!;
  const file = (names = ALL_NAMES): string => `${oneOf(ROOTS)}/${oneOf(names)}`;
  const label = (): string => oneOf(['x', 'y', 'z']);
  const text = (): string => Array.from({ length: oneOf(SIZES) }, () => random.below(10)).join('');

  const append = (): Promise<unknown> => both(`POST ${file(NAMES)}?op=APPEND`, text());
  const create = (): Promise<unknown> => both(`PUT ${file()}?op=CREATE&overwrite=true`, text());
  const snapshot = (): Promise<unknown> => both(`PUT ${oneOf(ROOTS)}?op=CREATESNAPSHOT&snapshotname=${label()}`);
  const truncate = async (path = file()): Promise<void> => {
    if ((await both(`POST ${path}?op=TRUNCATE&newlength=${oneOf(SIZES)}`)) !== '{"boolean":false}') return;
    for (const server of [pair.theirs, pair.own])
      await eventually(`the recovery of ${path} at ${server}`, async () => {
        const blocks = await ask(server, `GET ${path}?op=GET_BLOCK_LOCATIONS`);
        return blocks.includes('"isUnderConstruction":false') || undefined;
      });
  };
  const rename = (): Promise<unknown> =>
    both(`PUT ${file(NAMES)}?op=RENAME&destination=${file()}&renameoptions=OVERWRITE`);
  const changes = [
    ...[create, append, truncate, snapshot].flatMap((change) => [change, change]),
    () => both(`DELETE ${oneOf(ROOTS)}?op=DELETESNAPSHOT&snapshotname=${label()}`),
    () => both(`DELETE ${oneOf([file(), file(), `${oneOf(ROOTS)}/d`])}?op=DELETE&recursive=true`),
    () => both(`PUT ${file()}?op=SETREPLICATION&replication=${oneOf([1, 2])}`),
    (root = oneOf(ROOTS)) => both(`POST ${root}/joined?op=CONCAT&sources=${root}/b`),
  ];

  for (const root of ROOTS)
    for (const op of ['MKDIRS', 'ALLOWSNAPSHOT', 'SETQUOTA&namespacequota=1000&storagespacequota=1000000'])
      await both(`PUT ${root}?op=${op}`);
  const rounds = COUNT / 5;
  for (let round = 0; round < rounds; round++) {
    // Of a file that was moved and then deleted, Hadoop counts what a snapshot saw, and we what its blocks take.
    const hasMoves = round >= rounds / 2;
    await oneOf(hasMoves ? [...changes, rename, rename] : changes)();
    if (round % 50 === 49) await pair.restartOwn(oneOf(['image', 'edits'] as const));
    await both(`GET ${file()}?op=OPEN`);
    const root = oneOf(ROOTS);
    for (let n = 0; n < 2; n++) await both(`GET ${root}/.snapshot/${label()}/${oneOf(ALL_NAMES)}?op=OPEN`);
    // Not GETQUOTAUSAGE: with snapshots, the count that Hadoop keeps drifts away from its own summary.
    if (!hasMoves) await both(`GET ${root}?op=GETCONTENTSUMMARY`);
  }
}, 3_600_000);
