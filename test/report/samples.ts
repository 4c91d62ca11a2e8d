/**
 * Runs that reports are made of, each a result and its entries as `halab show` prints them (`--json`, `--entries`):
 * kill-active live, and simulated (only every fourth write far from the failover); a storm of the simulator, with no
 * client; and one made up, with long names and everything that can be wrong.
 */
import { readFileSync } from 'node:fs';
import type { RunResult } from '../../src/report/result.js';
import { entryOf } from '../../src/recorder/codec.js';
import type { Entry, Fact } from '../../src/recorder/entry.js';

export interface Sample {
  readonly result: RunResult;
  readonly entries: readonly Entry[];
}

function recorded(name: string): Sample {
  const [first, ...rest] = readFileSync(new URL(name, import.meta.url), 'utf8')
    .trim()
    .split('\n');
  return { result: JSON.parse(first!) as RunResult, entries: rest.map((line) => entryOf(Buffer.from(line))) };
}

export const killActive = recorded('kill-active.ndjson');
export const killActiveSim = recorded('kill-active-sim.ndjson');
/** `kill-active --with 'halab net cut active journalnode'` on Hadoop 3.3.6, with the writes around the outage. */
export const apacheLostWrites = recorded('apache-lost-writes.ndjson');
export const storm = recorded('storm.ndjson');

const START = Date.UTC(2026, 10, 25, 16, 0, 0);
const at = (ms: number, role: string, fact: Fact): Entry => ({ ...fact, wallMs: START + ms, role });

const hosts = ['namenode-1.europe-west1.example.com', 'nn-2', 'observer & <friends>'].map((name, index) => ({
  name,
  roles: [
    { id: `zk${index + 1}`, kind: 'zookeeper' as const },
    { id: `a-role-with-a-long-name-${index + 1}`, kind: 'journalnode' as const },
    ...(index === 2
      ? []
      : [
          { id: `nn${index + 1}`, kind: 'namenode' as const },
          { id: `zkfc${index + 1}`, kind: 'zkfc' as const },
        ]),
  ],
}));

const cutFault = {
  id: 'f1',
  fault: { type: 'cut', from: ['nn-2'], to: ['*'] },
  sinceMs: START + 20_000,
} as const;
const slowFault = {
  id: 'f2',
  fault: { type: 'slowDisk', on: ['a-role-with-a-long-name-1'], delayMs: 40 },
  sinceMs: START + 21_000,
} as const;

/** A minute with an outage of one second, and a failover that everything hostile is written into. */
export const hostile: Sample = {
  result: {
    id: '20261125-160000-hostile',
    drill: 'hostile',
    title: 'A title with <script>alert(1)</script>, "quotes" & an ampersand',
    mode: 'sim',
    seed: 42,
    profile: 'production',
    source: 'drills/<hostile>.yaml',
    startedAtMs: START,
    durationMs: 60_000,
    hosts,
    lesson: 'What a writer wants learned:\n  </p> is text here.',
    repeat: "halab drill run hostile --sim --seed 42 'a b' | `tee` <x>",
    verdict: 'failed',
    error: 'an error\nof two lines & more',
    steps: [
      { index: 0, text: 'cut active-host from *', line: 12, begunMs: 20_000, doneMs: 20_010 },
      { index: 1, text: 'wait | for it', line: 13, begunMs: 21_000, doneMs: undefined, error: 'it <never> came' },
    ],
    expectations: [
      { text: 'active is nn1 within 5 s', line: 20, held: true, atMs: 21_050, detail: '' },
      {
        text: 'no outage over 500 ms | "at all"',
        line: 21,
        held: false,
        atMs: 60_000,
        detail: 'outage of 1.05 s\u0007',
      },
    ],
    violations: [{ check: 'OneWriter', atMs: 30_000, message: 'nn1 <and> nn2 both wrote' }],
    failovers: [
      {
        from: 'nn2',
        to: 'nn1',
        beganMs: 20_000,
        cause: 'kill zkfc2',
        times: {
          totalMs: 1050,
          phases: { detect: 20, expire: 500, elect: 5, fence: 400, recover: 100, catchUp: undefined, serve: 25 },
        },
      },
    ],
    client: {
      acknowledged: 12_345,
      retried: 7,
      failed: 2,
      longestOutageMs: 1050,
      longestOutageAtMs: 20_000,
      lost: ['/d/1 was acknowledged and is not there', '/d/<2>'],
    },
    explanation: [
      'zkfc2 lost its session: ha.zookeeper.session-timeout.ms (500 ms) was waited for.',
      'zkfc1 <fenced> nn2.',
    ],
  },
  entries: [
    at(0, 'nn1', { kind: 'state', state: 'standby', detail: '' }),
    at(0, 'nn2', { kind: 'state', state: 'active', detail: '' }),
    at(0, 'a-role-with-a-long-name-1', { kind: 'state', state: 'running', detail: '' }),
    at(19_950, 'client-1', {
      kind: 'operation',
      operation: { operation: 'mkdirs', path: '/d/1', tookMs: 2, outcome: 'acknowledged', retries: 0 },
    }),
    at(20_000, 'drill', {
      kind: 'action',
      text: 'cut nn-2 from everybody, clients and probes too, for ever',
      targets: [],
    }),
    at(20_000, 'drill', { kind: 'fault', phase: 'begun', fault: cutFault }),
    at(20_500, 'zkfc2', { kind: 'event', event: { type: 'LockLost', session: 5n, reason: '<session> "expired"' } }),
    at(20_525, 'zkfc1', { kind: 'event', event: { type: 'LockCreated', session: 6n } }),
    at(20_900, 'client-1', {
      kind: 'operation',
      operation: { operation: 'mkdirs', path: '/d/<2>', tookMs: 90, outcome: 'failed', retries: 3, error: 'a & b' },
    }),
    at(21_000, 'drill', { kind: 'fault', phase: 'begun', fault: slowFault }),
    at(21_025, 'nn1', { kind: 'event', event: { type: 'HaStateChanged', from: 'STANDBY', to: 'ACTIVE', txid: 9n } }),
    at(21_030, 'nn1', { kind: 'log', level: 'error', text: 'a line with <b>markup</b>' }),
    ...[21, 22, 23, 24, 25, 59].map((second) =>
      at(second * 1000 + 990, 'client-1', {
        kind: 'operations',
        operations: {
          acknowledged: 500,
          failed: 0,
          retries: 0,
          firstMs: START + second * 1000 + 50,
          firstAckMs: START + second * 1000 + 50,
          lastAckMs: START + second * 1000 + 990,
          longestPauseMs: second === 24 ? 300 : 4,
          longestPauseAtMs: START + second * 1000 + 400,
          slowestMs: 5,
        },
      }),
    ),
    at(40_000, 'drill', { kind: 'fault', phase: 'ended', fault: cutFault }),
    at(60_000, 'drill', { kind: 'verdict', verdict: 'failed', text: 'no outage over 500 ms' }),
  ],
};
