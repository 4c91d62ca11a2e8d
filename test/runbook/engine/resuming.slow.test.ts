/** A run that has changed the cluster goes on only if the operator says so, and the cluster is as it remembers. */
import { cpSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { startsIn } from '../printed.js';
import { StubCluster } from './stub-cluster.js';

/** A run of rebuild-standby that has stopped nn2, and then failed at the bootstrap. */
function stoppedRun() {
  const cluster = new StubCluster('rebuild-standby');
  cluster.hook('before', '*-bootstrapStandby*', 'echo Read timed out >&2; exit 1');
  const stopped = cluster.follow('m2', 'STANDBY_ID=nn2');
  expect(stopped, stopped.all).toMatchObject({ code: 1, host: 'm2', out: expect.stringContaining('Read timed out') });
  cluster.remove('hook');
  return { cluster, stopped, run: /--continue (\S+)\n/.exec(stopped.out)[1] };
}

test('a command without --continue shows the age, the owner and the progress, and changes nothing', () => {
  const { cluster, run } = stoppedRun();
  cluster.write('bin/date', '#!/bin/bash\n[[ $1 != +%s ]] || set -- -d "+3 days 2 hours" +%s\nexec /bin/date "$@"\n');
  cluster.type('m2', 'chmod +x bin/date');
  for (const words of ['', 'STANDBY_ID=nn2', 'STANDBY_ID=nn2 --yes']) {
    const { code, out } = cluster.type('m2', `${cluster.script} ${words}`);
    expect(code, out).toBe(4);
    expect(out).toContain(`The run ${run} of rebuild-standby is unfinished. operator@m2 began it 3 d 2 h `);
    expect(out).toMatch(/done: Step 1 of 4. Stop nn2\n +next: Step 2 of 4/);
  }
  expect(cluster.type('m1', cluster.script)).toMatchObject({ code: 4, out: expect.stringContaining('went on to m2') });
  expect(cluster.calls).toEqual(['m2 stop namenode']);
  expect(cluster.follow('m2', `--continue ${run}`).code).toBe(0);
  expect(cluster.calls.filter((call) => call.includes('stop'))).toHaveLength(1);
});

test('no form of --continue goes on while the cluster differs', () => {
  const { cluster, stopped, run } = stoppedRun();
  const lines = [`${cluster.script} --continue ${run}`, `${cluster.script} --confirm 1`, stopped.visits.at(-1)[1]];
  const file = (path, text) => [() => cluster.write(path, text), () => cluster.remove(path)];
  const differences = [
    ['nn1 has the block pool BP-2, but had BP-1', () => cluster.format('m1', 2), () => cluster.format('m1', 1)],
    ['nn1 is standby, but was active', () => cluster.write('active', 'none'), () => cluster.write('active', 'nn1')],
    ['nn1 is unreachable, but was active', ...file('m1/run/namenode', '1').reverse()],
    ['nn1 has the block pool unknown', ...file('hook', '[[ $call != curl* ]] || exit 22')],
    ['The namenode runs here', ...file('m2/run/namenode', '1')],
    ['The name directories here have changed', ...file('m2/name2/current/edits_1-9', '')],
  ];
  for (const [index, [difference, change, restore]] of differences.entries()) {
    change();
    const line = `${lines[index % lines.length]} --yes`;
    expect(cluster.type('m2', line)).toMatchObject({ code: 1, out: expect.stringContaining(difference) });
    restore();
  }
  expect(cluster.calls).toEqual(['m2 stop namenode']);
  expect(cluster.type('m2', lines[0]).code).toBe(0);
});

test('a word for the next host is refused once a NameNode that the run has stopped answers again', () => {
  const cluster = new StubCluster('restore-formatted-journal');
  cluster.format('m2', 2);
  for (const host of ['m1', 'm2', 'm3']) cluster.remove(`${host}/journal/ns1`);
  cluster.hook('after', "*'start journalnode'", '[[ $HOST != m2 ]] || echo 1 > "$CLUSTER/m2/run/namenode"');
  const { code, out, host } = cluster.follow('m1', 'ACTIVE_ID=nn1 STANDBY_ID=nn2');
  expect({ code, out }).toEqual({ code: 1, out: expect.stringMatching(/nn2 is \w+, but this run has stopped it/) });
  expect(cluster.calls).not.toContain(`${host} stop journalnode`);
});

test('--abandon ends the run, lists what is stopped, and the printed command starts that', () => {
  const { cluster, stopped, run } = stoppedRun();
  expect(stopped.out).toMatch(/Still stopped.*\n {2}On m2: hdfs --daemon start namenode\n$/);
  const { code, out } = cluster.type('m2', `${cluster.script} --abandon`);
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('It is now abandoned') });
  for (const line of [`${cluster.script} --continue ${run}`, stopped.visits.at(-1)[1]])
    expect(cluster.type('m2', line)).toMatchObject({ code: 2, out: expect.stringContaining('is abandoned') });
  for (const [host, line] of startsIn(out)) expect(cluster.type(host, line).code).toBe(0);
  expect(cluster.calls).toEqual(['m2 stop namenode', 'm2 start namenode']);
  expect(cluster.type('m2', `${cluster.script} --abandon`).out).toContain('has no unfinished run');
  expect(cluster.follow('m2', 'STANDBY_ID=nn2').code).toBe(0);
});

test("a second operator's run stops at the host of the first one's", () => {
  const { cluster, run } = stoppedRun();
  const second = cluster.follow('m1', '--again STANDBY_ID=nn2');
  expect(second).toMatchObject({ code: 4, host: 'm2', out: expect.stringContaining(`The run ${run} `) });
  expect(cluster.calls).toEqual(['m2 stop namenode']);
});

test('after --again, the old run can go on, unless the new one is under way', () => {
  const { cluster, run } = stoppedRun();
  expect(cluster.follow('m2', '--again STANDBY_ID=nn2', '')).toMatchObject({
    code: 4,
    all: expect.stringContaining(run),
  });
  cluster.hook('before', '*-bootstrapStandby*', 'exit 1');
  expect(cluster.follow('m2').code).toBe(1);
  cluster.remove('hook');
  expect(cluster.follow('m2', `--continue ${run}`).code).toBe(4);
  cluster.type('m2', `${cluster.script} --abandon`);
  expect(cluster.follow('m2', `--continue ${run}`).code).toBe(0);
});

test('a run that has changed nothing begins again with the same choices, also if --yes answers its question', () => {
  const cluster = new StubCluster('rebuild-standby');
  expect(cluster.follow('m2', 'STANDBY_ID=nn2', '')).toMatchObject({ code: 4, host: 'm2' });
  const again = cluster.follow('m2', '', '');
  expect(again).toMatchObject({ code: 4, all: expect.stringContaining('ok: nn2 has no other namespace') });
  expect(cluster.calls).toEqual([]);
  expect(cluster.follow('m2')).toMatchObject({ code: 0, all: expect.stringContaining('ok: nn2 has no other') });
});

describe('stored state', () => {
  /** Written by the script of 0.6.0, which had stopped nn2 and failed at the bootstrap. */
  const RELEASED = join(import.meta.dirname, 'state-0.6.0');

  test('a run of 0.6.0 is shown and left unchanged, until it is abandoned', () => {
    const cluster = new StubCluster('rebuild-standby');
    cpSync(RELEASED, join(cluster.root, 'm2/.runbook'), { recursive: true });
    cluster.remove('m2/run/namenode');
    const [file] = cluster.list('m2/.runbook');
    const before = cluster.read(`m2/.runbook/${file}`);
    const shown = cluster.follow('m2', 'STANDBY_ID=nn2');
    expect(shown).toMatchObject({ code: 4, out: expect.stringMatching(/began it at 20270101-014014.*halab 0.6.0/s) });
    expect(cluster.read(`m2/.runbook/${file}`)).toBe(before);
    const abandoned = cluster.type('m2', `${cluster.script} --abandon`);
    expect(startsIn(abandoned.out)).toEqual([['m2', 'hdfs --daemon start namenode']]);
    expect(cluster.has(`m2/.runbook/${file}`)).toBe(false);
    expect(cluster.follow('m2', 'STANDBY_ID=nn2').code).toBe(0);
  });

  test('a line that was cut short is ignored, and a newer format is refused', () => {
    const { cluster, run } = stoppedRun();
    const file = `m2/.runbook/rebuild-standby-ns1/${run}`;
    const stored = cluster.read(file);
    cluster.write(file, `${stored}\n3|other|.`);
    expect(cluster.follow('m2', '--continue last')).toMatchObject({ code: 2, out: expect.stringContaining('newer') });
    cluster.write(file, `${stored}\n2|cut`);
    expect(cluster.follow('m2', '--continue last').code).toBe(0);
  });

  test('another script shows and abandons the run, but does not continue it', () => {
    const { cluster, run } = stoppedRun();
    const other = new StubCluster('rebuild-standby', { STANDBY_ID: 'nn2' });
    renameSync(join(other.root, 'rebuild-standby.sh'), join(cluster.root, 'rebuild-standby.sh'));
    expect(cluster.follow('m2')).toMatchObject({ code: 4, out: expect.stringContaining('another script') });
    expect(cluster.follow('m2', `--continue ${run}`).code).toBe(2);
    expect(startsIn(cluster.type('m2', `${cluster.script} --abandon`).out)).toHaveLength(1);
  });
});
