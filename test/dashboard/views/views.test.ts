/** The protocol views as text, on events from simulated runs. */
import { describe, expect, test } from 'vitest';
import { noFacts } from '../../../src/dashboard/protocol/facts.js';
import type { ViewInput } from '../../../src/dashboard/protocol/view-input.js';
import { lineWidth } from '../../../src/dashboard/text.js';
import { journalView } from '../../../src/dashboard/views/journal.js';
import { logsView } from '../../../src/dashboard/views/logs.js';
import { zkfcView } from '../../../src/dashboard/views/zkfc.js';
import { znodesView } from '../../../src/dashboard/views/znodes.js';
import { zookeeperView } from '../../../src/dashboard/views/zookeeper.js';
import { detailsOf, inScene, textOf, topologyOf, type Scene } from './scene.js';

const VIEWS = [zookeeperView, journalView, zkfcView, znodesView];

/** Returns the scene's input, after checking that every view and detail page fits at every size. */
async function checked(scene: Scene, options?: { old: boolean }): Promise<ViewInput> {
  const input = await scene.input(options);
  for (const view of VIEWS)
    for (const width of [59, 79, 119, 199]) {
      const rows = view({ ...input, width });
      const lines = rows.flatMap(({ line, details }) => [line, ...(details?.() ?? [])]);
      expect(lines.filter((line) => lineWidth(line) > width)).toEqual([]);
      expect(JSON.stringify(lines)).not.toMatch(/undefined|NaN|\[object/);
      const ids = rows.flatMap(({ id }) => id ?? []);
      expect(ids).toEqual([...new Set(ids)]);
    }
  return input;
}

describe('ZooKeeper', () => {
  test('shows the votes of a leader election and why the winner won', () =>
    inScene({}, async (scene) => {
      expect(await scene.act('kill', 'zk-leader')).toBe('zk3');
      await scene.pass(1500);
      const rows = zookeeperView(await checked(scene));
      const text = textOf(rows);
      expect(text).toContain('Servers  leader zk2 · 2 of 3 serving');
      expect(text).toMatch(/^zk1 +m1 +follower +2 +2 +0x20000000(\w) +2:\1 +DIFF$/m);
      expect(text).toContain('Last leader election  zk2 leads epoch 2');
      expect(text).toMatch(/^ +2 +zk1 +1:\d+ +✓ follows zk2 +zk1 → zk2$/m);
      expect(text).toContain('zk2 won on its higher server id: zk1 had the same zxid.');
      expect(text).toMatch(/^0x\w+ +zkfc\d .* 2 s +◆ lock$/m);
      expect(detailsOf(rows, /^zk1/)).toContain('DIFF: the leader sent only the transactions');
      const old = textOf(zookeeperView(await checked(scene, { old: true })));
      expect(old).toMatch(/^ +2 +zk1 +- +✓ follows zk2 +-$/m);
      expect(old).toContain('The votes were not recorded.');
    }));

  test('shows an election without a quorum, and then that the later history wins', () =>
    inScene({}, async (scene) => {
      await scene.act('kill', 'zk3');
      await scene.pass(1500);
      await scene.act('kill', 'zk2');
      await scene.pass(2000);
      const stuck = await checked(scene);
      expect(textOf(zookeeperView(stuck))).toMatch(/no leader[\s\S]*in progress for [12] s[\s\S]*zk1 .*… looking +zk1/);
      expect(textOf(zkfcView(stuck))).toContain('The lock and the breadcrumb cannot be read');
      await scene.act('start', 'zk3');
      await scene.pass(1500);
      expect(textOf(zookeeperView(await checked(scene)))).toContain('zk1 won with a later epoch than zk3 (2 > 1).');
      await scene.act('start', 'zk2');
      await scene.pass(1500);
      const text = textOf(zookeeperView(await checked(scene)));
      expect(text).toContain('Last leader election  zk1 leads epoch 3');
      expect(text).toContain('zk2 joined the leader of epoch 3 without an election');
    }));
});

describe('Journal', () => {
  test('shows a missed segment, the copy that recovery chose, and the rejected writer', () =>
    inScene({}, async (scene) => {
      await scene.act('kill', 'jn3');
      await scene.write('/a', '/b', '/c');
      await scene.act('start', 'jn3');
      const lagging = textOf(journalView(await checked(scene)));
      expect(lagging).toMatch(/^jn3 +m3 +out of sync +1 +1 +1 +3$/m);
      expect(lagging).toMatch(/^jn1 +│▒+ 4\njn2 +│▒+ 4\njn3 +│▒{7}·{22} 1$/m);

      await scene.act('kill', 'jn2');
      const old = await scene.act('pause', 'active');
      await scene.pass(6000);
      await scene.act('resume', old);
      await scene.pass(11_000);
      const rows = journalView(await checked(scene));
      const text = textOf(rows);
      expect(text).toContain('2 of 3 up, quorum 2');
      expect(text).toMatch(/Last recovery {2}by nn\d in epoch 2 · up to txid 4/);
      expect(text).toMatch(/^jn1 +1-4 +in progress +1 +- +✓ chosen: longest\njn3 +1-1 +in progress +1 +-$/m);
      expect(text).toMatch(/^jn2 +│▒▒\? +│·+/m);
      expect(text).toMatch(new RegExp(`^\\S+ +jn1 +${old} +✕ 1 +2 `, 'm'));
      expect(detailsOf(rows, /^jn3 +m3/)).toContain('1-4 (finalized, epoch 1)');
      const before = textOf(journalView(await checked(scene, { old: true })));
      expect(before).toContain('The copies that it compared were not recorded.');
    }));

  test('shows the committed txids, which are behind the last ones', () =>
    inScene({}, async (scene) => {
      const input = await checked(scene);
      const { nameservice } = input.status;
      const stored = { nameservice, journal: nameservice, promisedEpoch: 3n, writerEpoch: 2n, segments: [] };
      const journals = [
        { ...stored, role: 'jn1', lastTxid: 19n, committedTxid: 15n },
        { ...stored, role: 'jn2', lastTxid: 18n, committedTxid: 17n },
        { ...stored, role: 'jn3', lastTxid: 12n, committedTxid: undefined },
      ];
      const rows = journalView({ ...input, inspection: { atMs: input.nowMs, journals } });
      expect(textOf(rows.slice(0, 5)).replace(/ ─+/, '').replace(/ +/g, ' ').split('\n')).toEqual([
        `Journal ${nameservice} 3 of 3 up, quorum 2 · committed txid 17`,
        'NODE HOST STATE PROMISED WRITER LAST TXID COMMITTED LAG',
        'jn1 m1 running 3 2 19 15 0',
        'jn2 m2 running 3 2 18 17 1',
        'jn3 m3 running 3 2 12 - 7',
      ]);
      expect(detailsOf(rows, /^jn1 +m1/)).toMatch(/Last txid +19 .*\n *Committed txid +15 /);
      // Without an inspection, as in a recording, no txid is known to be committed.
      expect(textOf(journalView(input))).not.toContain('committed txid');
    }));

  test("shows the standby's lag, and the wait for a lost quorum", () =>
    inScene({}, async (scene) => {
      await scene.write('/a', '/b');
      expect(textOf(journalView(await checked(scene)))).toMatch(/^nn\d +standby +tails +0 +3 /m);
      await scene.act('pause', 'jn1', 'jn2');
      scene.write('/c').catch(() => {});
      await scene.pass(2000);
      const text = textOf(journalView(await checked(scene)));
      expect(text).toContain('NO QUORUM: 1 of 3 up, 2 needed');
      expect(text).toMatch(/waiting for a JournalNode quorum \(sendEdits\)\n +█+░+ 2\.\d s of 5 s +dfs.qjournal.write/);
      await scene.pass(4000);
      expect(textOf(journalView(await checked(scene)))).toMatch(/✕ nn\d lost the quorum .*: Timed out waiting 5000ms/);
    }));
});

describe('ZKFC and Znodes', () => {
  test('follow a failover from the health check to the new breadcrumb', () =>
    inScene({}, async (scene) => {
      expect(await scene.act('pause', 'active')).toBe('nn1');
      await scene.pass(2000);
      expect(textOf(zkfcView(await checked(scene)))).toMatch(
        /▶ zkfc1 is waiting for nn1 to answer a health check\n +█+░+ [12]\.\d s of 3 s +ha.health-monitor.rpc-timeout/,
      );
      await scene.pass(2500);
      const fencing = textOf(zkfcView(await checked(scene)));
      expect(fencing).toMatch(/^zkfc1 .* NOT_RESPONDING +not in election +closed$/m);
      expect(fencing).toMatch(/^zkfc2 .* HEALTHY +◆ fencing +connected$/m);
      expect(fencing).toMatch(/^ActiveStandbyElectorLock +nn2 +zkfc2 .*\nActiveBreadCrumb +nn1 /m);
      await scene.pass(2000);
      for (const old of [false, true]) {
        const input = await checked(scene, { old });
        expect(textOf(zkfcView(input))).toMatch(/^zkfc2 .* ◆ ACTIVE [\s\S]*✓ fenced +shell\(\/bin\/true\)/m);
        expect(textOf(znodesView(input))).toMatch(/^The znode tree is not recorded[\s\S]*^ActiveBreadCrumb +nn2 /m);
      }
    }));

  test('list each fencing method that failed, with its output', () =>
    inScene({ hadoop: { 'dfs.ha.fencing.methods': 'shell(false)\npowershell(x)' } }, async (scene) => {
      await scene.act('kill', 'active');
      await scene.pass(500);
      const rows = zkfcView(await checked(scene));
      const text = textOf(rows);
      expect(text).toMatch(/^zkfc2 .* ✕ will retry/m);
      expect(text).toContain('Fencing  nn1 is not fenced');
      expect(text).toMatch(
        /✕ failed +powershell\(x\).*\n.*✕ failed +shell\(false\) +exit code 1\n.*transitionToStandby/,
      );
      expect(detailsOf(rows, /shell\(false\)/)).toMatch(/Output +Launched fencing command 'false'\n +exit code 1/);
      expect(textOf(zkfcView(await checked(scene, { old: true })))).toMatch(/✕ failed +all methods +Unable to fence/);
    }));

  test('give the conclusion of sshfence, and put a running fence above an earlier one', () =>
    inScene({ hadoop: { 'dfs.ha.fencing.methods': 'sshfence' } }, async (scene) => {
      await scene.act('kill', 'active');
      await scene.pass(2000);
      const rows = zkfcView(await checked(scene));
      expect(textOf(rows)).toMatch(/Fencing {2}nn1 was fenced[\s\S]*✓ fenced +sshfence +Verified that/);
      expect(detailsOf(rows, /✓ fenced/)).toMatch(/exit code 1[\s\S]*1\sfrom both means/);
      await scene.act('start', 'nn1');
      await scene.pass(5000);
      expect(await scene.act('pause', 'active')).toBe('nn2');
      await scene.pass(4500);
      expect(textOf(zkfcView(await checked(scene)))).toMatch(/^Fencing {2}zkfc1 is fencing nn2 · \d s so far/m);
    }));

  test('show who is active in a recording that began after the election', () =>
    inScene({}, async (scene) => {
      const text = textOf(zkfcView({ ...(await scene.input()), facts: noFacts() }));
      expect(text).toMatch(/^zkfc1 .* ◆ ACTIVE .*\nzkfc2 .* ○ STANDBY/m);
      expect(text).toContain('Health is recorded only when it changes.');
    }));
});

test('Logs filters by role and level, and shows a whole record as details', () =>
  inScene({}, async (scene) => {
    await scene.act('kill', 'active');
    await scene.pass(1000);
    const input = await scene.input();
    const warnings = textOf(logsView(input, { role: 'zkfc2', level: 'warn' })).split('\n');
    expect(warnings.filter((line) => !/^[\d:.]{12} zkfc2 (WARN|ERROR) /.test(line))).toEqual([]);
    expect(warnings.join('\n')).toContain('Unable to gracefully make NameNode');
    const all = logsView(input, { role: undefined, level: 'debug' });
    expect(new Set(all.map(({ id }) => id)).size).toBe(input.logs.length);
    expect(textOf(logsView(input, { role: 'jn1', level: 'error' }))).toMatch(/^No log lines from jn1 at level ERROR/);

    const record = { role: 'nn1', wallMs: 0, level: 'error' } as const;
    const logs = [
      { ...record, text: 'failed \u001b[2J' },
      { ...record, role: 'nn2', text: 'other' },
      { ...record, text: '\tat main', continued: true },
      { ...record, text: 'next' },
    ] as const;
    const details = detailsOf(logsView({ ...input, logs }, { role: undefined, level: 'info' }), /at main/);
    expect(details.split('\n').slice(2)).toEqual(['failed \\u001b[2J', '  at main']);
  }));

describe('other topologies', () => {
  test('manual failover', () => {
    const topology = topologyOf(['journalnode, namenode', 'journalnode, namenode', 'journalnode']);
    const hadoop = { 'dfs.ha.automatic-failover.enabled': 'false', 'ha.zookeeper.quorum': '' };
    return inScene({ topology, hadoop, setUp: 'started' }, async (scene) => {
      const input = await checked(scene);
      expect(textOf(zookeeperView(input))).toContain('This cluster has no ZooKeeper servers.');
      expect(textOf(znodesView(input))).toContain('no znodes');
      expect(textOf(zkfcView(input))).toContain('automatic failover is off');
      expect(textOf(journalView(input))).toContain('3 of 3 up');
    });
  });

  test('30 hosts', () => {
    const master = 'zookeeper, journalnode, namenode, zkfc';
    const topology = topologyOf([master, master, 'zookeeper, journalnode', ...Array<string>(27).fill('datanode')]);
    return inScene({ topology }, async (scene) => {
      const input = await checked(scene);
      expect(input.status.hosts).toHaveLength(30);
      for (const view of VIEWS) expect(view(input).length).toBeLessThanOrEqual(20);
    });
  });
});
