/** `kill-active --with` on a simulated cluster, in which a function takes the place of the user's script. */
import { describe, expect, test } from 'vitest';
import { untilAborted } from '../../../src/base/abort.js';
import { killActive } from '../../../src/commands/actions/kill-active.js';
import { runKillRounds } from '../../../src/drill/kill-active/rounds.js';
import { roundsText } from '../../../src/drill/kill-active/text.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { htmlReport } from '../../../src/report/html.js';
import { junitXml } from '../../../src/report/junit.js';
import { markdown } from '../../../src/report/markdown.js';
import { PLAIN_STYLE } from '../../../src/report/text-page.js';
import { inSmallCluster, type SmallCluster } from '../../small-cluster.js';

/** `script` receives the options of `arena.command`, and may return parts of its result. The lab must be restored. */
async function withScript({ arena }: SmallCluster, script, { line = './kill.sh', on = 'active', ...options } = {}) {
  // The writers wait for each reply, so latency reduces the number of writes to simulate.
  const writers = ['client-1', 'client-2'];
  for (const id of writers) arena.client(id);
  const delay = await arena.inflict({ type: 'delay', delayMs: 100, from: writers, to: ['*'] });
  const calls = [];
  const command = arena.command.bind(arena);
  arena.command = async (argv, given) => {
    if (argv[0] !== 'bash') return command(argv, given);
    calls.push({ line: argv.at(-1), ...given });
    const result = await untilAborted(script(given), given.signal).catch(() => ({ exitCode: 137 }));
    return { exitCode: 0, stdout: '', stderr: '', ...result };
  };
  const states = async () => rolesOf(await arena.observe()).map(({ id, state }) => `${id} ${state}`);
  const before = await states();
  try {
    const outcome = await runKillRounds(arena, {
      ...{ target: 'active', command: { line, on }, rounds: 1, limitMs: 20_000, profile: 'fast' },
      ...{ source: '', repeat: '', user: arena.lab.user, commandLine: (args) => `halab ${args}`, say: () => {} },
      ...options,
    });
    const text = roundsText(outcome, { ...PLAIN_STYLE, width: 80 }, false);
    return { ...outcome.rounds[0], passed: outcome.passed, reason: outcome.error?.message, text, calls };
  } finally {
    expect([await states(), arena.faults()]).toEqual([before, [delay]]);
    expect(calls.filter(({ signal }) => !signal.aborted)).toEqual([]);
  }
}

const forever = () => new Promise(() => {});

describe('a command that passes', () => {
  test('runs on the host of each round, and is timed from its kill', () =>
    inSmallCluster({}, async (cluster) => {
      const script = ({ env }) => cluster.pass(900).then(() => cluster.kill(env.HALAB_ACTIVE));
      const line = `$active "\${x}"`;
      const { passed, result, calls, text } = await withScript(cluster, script, { rounds: 2, line });
      expect({ passed, result }).toMatchObject({ passed: true, result: { killed: ['nn1'], to: 'nn2', manual: false } });
      expect(result.times.totalMs).toBeLessThan(900);
      expect(calls).toMatchObject([
        { line, host: 'm1', env: { HALAB_ACTIVE_HOST: 'm1', HALAB_STANDBY: 'nn2', HALAB_NAMESERVICE: 'ns' } },
        { line, host: 'm2', env: { HALAB_ACTIVE_SERVICE_ID: 'nn2', HALAB_STANDBY_HOST: 'm1' } },
      ]);
      expect(text).toContain('Round 2: the command killed nn2 (active)');
    }));

  const failOver = (cluster) => cluster.hdfs('haadmin -failover nn1 nn2');
  const manual = { failover: 'manual' };
  test.each([
    ['a graceful failover', {}, failOver, /^Effect +demoted nn1 \(active\)$/m],
    ['a manual failover', manual, failOver, /under load\n.*^Effect +demoted nn1 \(active\)$/ms],
    ['a kill with manual failover', manual, (cluster) => cluster.kill('nn1'), /promote\s+nn2.*^Effect +killed nn1/ms],
    ['a whole host', {}, (cluster) => cluster.kill('m1'), /^Effect +killed nn1 \(active\), zkfc1$/m],
    ['the ZKFC', {}, (cluster) => cluster.kill('zkfc1'), /^Effect +killed zkfc1\nAlso +fencing demoted nn1/m],
    ['a pause', {}, (cluster) => cluster.pause('nn1'), /^Effect +paused nn1 \(active\)\n\n/m],
    [
      'a pause that sshfence ends',
      { settings: { 'dfs.ha.fencing.methods': 'sshfence', 'dfs.ha.fencing.ssh.private-key-files': '/key' } },
      (cluster) => cluster.pause('nn1'),
      /^Effect +paused nn1 \(active\)\nAlso +fencing killed nn1 \(active\)$/m,
    ],
    [
      'a network fault',
      {},
      ({ arena }) => arena.inflict({ type: 'cut', from: ['zkfc1'], to: ['q1'] }),
      /^Effect +injected a fault \(.*zkfc1/m,
    ],
  ])('%s', (_, shape, script, report) =>
    inSmallCluster(shape, async (cluster) => {
      const { passed, text } = await withScript(cluster, () => script(cluster));
      expect({ passed, text }).toEqual({ passed: true, text: expect.stringMatching(report) });
      expect(cluster.states).toEqual({ nn1: 'STANDBY', nn2: 'ACTIVE' });
    }),
  );

  test('may kill from a background process, and a role that was down before stays down', () =>
    inSmallCluster({ quorum: 3 }, async (cluster) => {
      await cluster.kill('jn3');
      const script = async () => {
        void cluster.pass(3000).then(() => cluster.kill('nn1'));
        return { hasBackgroundProcesses: () => true };
      };
      expect((await withScript(cluster, script)).result).toMatchObject({ passed: true, killed: ['nn1'] });
    }));
});

/** Runs steps such as `kill nn1`, `hdfs ...` or a wait in milliseconds. Those after `&` run in the background. */
const scriptOf =
  (cluster, line) =>
  async ({ signal }) => {
    const { arena } = cluster;
    const run = async (steps) => {
      for (const [verb, ...words] of steps.split('; ').map((step) => step.split(' '))) {
        if (signal.aborted) return;
        if (verb === 'hdfs') await cluster.hdfs(words.join(' '));
        else if (verb === 'cut') await arena.inflict({ type: 'cut', from: [words[0]], to: [words[1]] });
        else await (words.length === 0 ? cluster.pass(Number(verb)) : arena[verb](await arena.resolve(words)));
      }
    };
    const [first, background] = line.split(' & ');
    await run(first);
    let isRunning = background !== undefined;
    if (isRunning) void run(background).then(() => (isRunning = false));
    return { hasBackgroundProcesses: () => isRunning };
  };

const reportOf = (line, options) =>
  inSmallCluster({}, async (cluster) => {
    const seen = await withScript(cluster, scriptOf(cluster, line), options);
    return { ...seen, text: seen.text.replace(/\s+/g, ' ') };
  });

describe('a script of several steps', () => {
  test.each([
    ['kill nn1; 2000; start nn1; 2000; kill nn2', 'killed nn1 (active); started nn1; killed nn2 (active)'],
    ['hdfs haadmin -failover nn1 nn2; stop nn1', 'demoted nn1 (active); stopped nn1 (standby)'],
    ['restart nn2; 1000; stop nn1', 'stopped nn2 (standby); started nn2; stopped nn1 (active)'],
    ['cut nn1 nn2; 10; kill nn1', 'injected a fault (link cut: nn1 ↔ nn2); killed nn1 (active)'],
    ['kill nn1 & 2000; start nn1; 2000; kill m2', 'killed nn1 (active); started nn1; killed nn2 (active), zkfc2'],
  ])('has its effects in order: %s', async (line, effect) => {
    const { passed, text } = await reportOf(line);
    expect({ passed, text }).toEqual({ passed: true, text: expect.stringContaining(`Effect ${effect} Failover`) });
  });

  test.each([
    ['hdfs haadmin -failover nn1 nn2; 1000; hdfs dfsadmin -safemode enter', 'nn2 was active, but in safe mode'],
    ['hdfs dfsadmin -safemode enter; kill nn1', 'nn2 was active, but in safe mode'],
    ['kill nn1 & 8000; kill nn2', 'every NameNode was down'],
    ['kill m1; 5000; start nn1; kill nn2', 'nn1 was standby and nn2 was down'],
  ])('fails by its final state: %s', async (line, state) => {
    const { reason, text } = await reportOf(line, { limitMs: 6000 });
    expect(reason).toContain(`in the end, ${state}: the command `);
    expect(text).toContain('Checks 1 step failed');
  });

  test('shows for how long every NameNode was down', async () => {
    const { passed, result, text } = await reportOf('kill nn2; 500; kill nn1; 2000; start nn2');
    const lengths = result.command.allDown.map(({ fromMs, toMs }) => toMs - fromMs);
    expect({ passed, lengths }).toEqual({ passed: true, lengths: [expect.closeTo(2000, -2)] });
    expect(text).toMatch(/Warning every NameNode was down for 2(\.0\d)? s/);
  });

  test.each([
    ['kill nn1 & 14000', 3000, false],
    ['kill nn1 & 17000; kill nn2', 3000, true],
    ['0 & 17000; kill nn1', 20_000, false],
  ])('passes whether or not its background job finishes: %s', async (line, limitMs, backgroundKilled) => {
    const { result, text } = await reportOf(line, { limitMs });
    expect(result).toMatchObject({ passed: true, command: { backgroundKilled } });
    expect(text.includes('halab killed its background jobs')).toBe(backgroundKilled);
  });

  test.each([
    ['stop m1', true],
    ['stop zkfc1; 500; kill nn1', true],
    ['stop zkfc1', false],
    ['kill m1', false],
    ['stop nn1; 500; stop zkfc1', false],
    ['hdfs haadmin -failover nn1 nn2; stop m1', false],
    ['stop nn2; stop m1; 500; start nn2', false],
  ])(
    "is advised to hand over only if that would have avoided a stopped ZKFC's session: %s",
    async (line, isAdvised) => {
      const { run, text } = await reportOf(line);
      const { stoppedZkfc, times } = run.failovers[0];
      // The fence follows the wait for the session, and includes one retry of the refused connection.
      const waitedMs = expect.closeTo(run.client.longestOutageMs - times.phases.fence, -3);
      expect(stoppedZkfc).toEqual(isAdvised ? { id: 'zkfc1', waitedMs } : undefined);
      for (const report of [text, markdown(run), htmlReport(run, [])])
        expect(report.includes('Handing over first avoids it')).toBe(isAdvised);
    },
  );
});

describe('a command that fails', () => {
  test.each([
    ['nn1 stayed active: the command killed nn2 (standby)', {}, (cluster) => cluster.kill('standby')],
    ['nn1 stayed active: the command killed, stopped, paused or demoted no role', {}, async () => {}],
    [
      'no other NameNode was left to take over: the command killed nn1 (active), nn2 (standby)',
      {},
      (cluster) => cluster.kill('namenode'),
    ],
    [
      'failover is manual, and nn1 was not fenced: the command paused nn1 (active)',
      { failover: 'manual' },
      (cluster) => cluster.pause('nn1'),
    ],
    ['the command exited with code 3', {}, (cluster) => cluster.kill('nn1').then(() => ({ exitCode: 3 }))],
  ])('before the timeout: %s', (reason, shape, script) =>
    inSmallCluster(shape, async (cluster) => {
      const seen = await withScript(cluster, () => script(cluster));
      expect(seen).toMatchObject({ passed: false, reason, run: { verdict: 'failed' } });
      expect(seen.run.durationMs).toBeLessThan(15_000);
      for (const report of [seen.text.replace(/\s+/g, ' '), htmlReport(seen.run, []), junitXml([seen.run])])
        expect(report).toContain(reason);
      expect(seen.text).not.toMatch(/No failover was needed|.{81}/);
    }),
  );

  test('by hanging', () =>
    inSmallCluster({}, async (cluster) => {
      const { reason, result } = await withScript(cluster, forever, { limitMs: 1000 });
      expect(reason).toBe('the command did not exit within 1 s, so its processes were killed');
      expect(result).toMatchObject({ passed: false, command: { exitCode: null, timedOut: true } });
    }));

  test('because the failover is stuck', () =>
    inSmallCluster({}, async (cluster) => {
      const { reason } = await withScript(cluster, () => cluster.kill('zkfc2', 'nn1'), { limitMs: 3000 });
      expect(reason).toMatch(/^no other NameNode acknowledged a write within 3 s: the command killed .*zkfc2/);
    }));

  test('stays text in every report, as does its output', () =>
    inSmallCluster({}, async (cluster) => {
      const [line, stderr] = ['<img /x/y>\u001b\nPASSED', '<img src=x>\u001b[2J\nPASSED'];
      const { text, run } = await withScript(cluster, async () => ({ exitCode: 1, stderr }), { line });
      expect(text).toContain('Output     <img src=x>\\u001b[2J');
      for (const report of [htmlReport(run, []), markdown(run)]) expect(report).not.toMatch(/(?<!\\)<img/);
      expect([text.includes('\u001b'), /^PASSED/m.test(text)]).toEqual([false, false]);
    }));
});

test('an interruption ends the command at once, and restores the lab', () =>
  inSmallCluster({}, async (cluster) => {
    const interruption = new AbortController();
    const script = async () => {
      await cluster.kill('nn1');
      interruption.abort(new Error('Ctrl-C'));
      await forever();
    };
    const beganMs = cluster.arena.clock.nowMs();
    await expect(withScript(cluster, script, { signal: interruption.signal })).rejects.toThrow('Ctrl-C');
    expect(cluster.arena.clock.nowMs() - beganMs).toBeLessThan(15_000);
  }));

test('--on must mean one host', () =>
  inSmallCluster({}, (cluster) => expect(withScript(cluster, forever, { on: 'zkfc' })).rejects.toThrow('single host')));

test.each([
  [{ with: 'x', target: 'zkfc' }, '--target cannot be combined with --with'],
  [{ on: 'm1' }, '--on requires --with'],
  [{ with: ' ' }, '--with: the command is empty'],
  [{ with: 'x' }, '--with needs a live lab, because a simulation has no shell'],
])('%j is a usage error', async (options, message) => {
  const context = { open: async () => ({ arena: { kind: 'sim' } }) };
  const refused = killActive(context, { target: 'active', rounds: '1', timeout: '1', ...options });
  await expect(refused).rejects.toMatchObject({ code: 'USAGE', message });
});
