/** Plays build-it in an 80x24 terminal, on real processes, with its own commands and the usual mistakes. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { strayProcesses } from '../../../src/cluster/process/strays.js';
import { drillDir, hostPath } from '../../../src/cluster/state/state-dir.js';
import { findLesson } from '../../../src/learn/format/catalogue.js';
import { readLiveLesson } from '../../../src/learn/live/format.js';
import { lessonTerminal, unwrapped, WAIT } from './terminal.js';

const lesson = readLiveLesson(findLesson('build-it').file);
const mistakes = lesson.steps.flatMap((step) => step.mistakes);
const FILES = lesson.steps.findIndex(({ goal }) => goal[0].predicate !== 'configured');

const terminal = (...variables) => lessonTerminal('build-it', variables);

/** What a learner writes with the editor of each step. The directories are not those of the examples. */
const upTo = (marker) =>
  `{ sed '/${marker}/,$d; s#/root/#/data/#' "$EXAMPLES/hdfs-site.xml"; echo '</configuration>'; }`;
const WRITTEN = {
  'zoo.cfg': 'cp "$EXAMPLES/zoo.cfg" "$CONF"',
  'core-site.xml': 'cp "$EXAMPLES/core-site.xml" "$CONF"',
  nameservice: `${upTo('shared edit log')} > "$CONF/hdfs-site.xml"`,
  journal: `${upTo('automatic failover')} > "$CONF/hdfs-site.xml"`,
  failover: `sed 's#/root/hdfs/datanode#/data/dn#' "$EXAMPLES/hdfs-site.xml" > "$CONF/hdfs-site.xml"`,
};

/** The same on m1, in the file that the step's `vi` opens. */
const inPlaceOf = (vi, subject) => WRITTEN[subject].replace(/"\$CONF[^"]*"$/, vi.replace('vi ', ''));

/** The commands that release 0.7.0 printed for a step, with an editor's work in place of `vi`. */
function released({ goal: [{ subject, predicate }], commands }) {
  if (predicate !== 'configured') return commands;
  if (subject !== 'myid') return [{ host: 'm1', line: WRITTEN[subject] }];
  return [1, 2, 3].map((n) => ({
    host: `m${n}`,
    line: `mkdir -p root/zookeeper/data; echo ${n} > root/zookeeper/data/myid`,
  }));
}

const MY_ID = 'mkdir -p /root/zookeeper/data; echo 1 > /root/zookeeper/data/myid';
const MY_IDS = `for n in 1 2 3; do ssh m$n "mkdir -p /root/zookeeper/data; echo $n > /root/zookeeper/data/myid"; done`;

/** The learner quits and resumes before these steps, counted from the first daemon. */
const BREAKS = { en: [11], zh: [-2, 12] };

/** By step, counted from the first daemon: lines to type first, with words from the explanations they bring. */
const DETOURS = {
  en: {
    [-4]: [
      ['zkServer.sh start', 'myid file is missing'],
      ['echo 1 > /root/none/myid', 'must exist first'],
    ],
    2: [['zkServer.sh status', 'until a leader']],
    3: [['ssh m3 hdfs zkfc -formatZK', 'm3 has no NameNode']],
    5: [['hdfs --daemon start namenode', 'formats nothing']],
    7: [['ssh m2 hdfs namenode -format -nonInteractive', 'Never format twice']],
  },
  zh: {
    3: [['hdfs --daemon start zkfc', 'znode is missing']],
    6: [
      ['ssh m2 hdfs namenode -format -force', 'Never format twice', 'no longer matches'],
      ['ssh m2 hdfs --daemon start namenode && hdfs namenode -bootstrapStandby -force'],
      ['ssh m2 hdfs --daemon stop namenode; ssh m2 rm -r /root/hdfs/namenode'],
    ],
  },
};

test.for(['en', 'zh'])('build-it plays to its end in %s', { timeout: 600_000 }, async (language) => {
  // On macOS, the hosts share one address and the lab shifts the ports in the learner's files.
  const variables = language === 'en' ? ['HALAB_ONE_ADDRESS=1'] : [];
  const { open, type, quit, shown, progress, tmux, dir, home } = await terminal(...variables);
  await open(language);
  const words = (text) => unwrapped(text[language]);
  const explained = new Set();
  for (const [index, step] of lesson.steps.entries()) {
    if (BREAKS[language].includes(index + 1 - FILES)) {
      await quit();
      expect(progress()).toMatchObject({ completed: false, step: index + 1 });
      await open(language);
      explained.clear();
    }
    expect(unwrapped(await tmux.screen())).toContain(words(step.text));
    for (const [line, ...explanations] of DETOURS[language][index + 1 - FILES] ?? []) {
      await type(line);
      for (const part of explanations) explained.add(mistakes.find(({ text }) => text.en.includes(part)));
    }
    await type('hint');
    expect(await shown()).toContain(words(step.hint));
    expect(await shown()).not.toContain(words(step.done));
    for (const { host, line } of language === 'en' ? step.commands : released(step)) {
      // No learner types fast enough for the two ZKFCs to race.
      if (host === 'm2' && line.endsWith('zkfc'))
        await type('until hdfs haadmin -getServiceState nn1 | grep active; do :; done');
      if (line.startsWith('scp ')) expect(await shown()).not.toContain(words(step.done));
      if (line.startsWith('vi ')) await type(inPlaceOf(line, step.goal[0].subject));
      else await type(...(host === 'm1' ? [line] : [`ssh ${host}`, line, 'exit']));
    }
    const all = await shown();
    expect(all).toContain(words(step.done));
    expect(new Set(mistakes.filter(({ text }) => all.includes(words(text))))).toEqual(explained);
  }
  expect(await shown()).toContain(words(lesson.outro));
  expect(strayProcesses(dir).length).toBeGreaterThan(13);
  await quit();
  expect(existsSync(dir)).toBe(false);
  expect(readdirSync(home).sort()).toEqual(['.cache', 'state', 'tmux']);
  // The shell's confinement needs this directory to exist.
  expect(readdirSync(join(home, '.cache'), { recursive: true })).toEqual(['halab']);
  expect(progress().completed).toBe(true);
});

test('restart removes the work and starts over', { timeout: 300_000 }, async () => {
  const { open, type, tmux, dir, progress } = await terminal();
  await open('en');
  await type(WRITTEN['zoo.cfg'], 'sleep 600 &', 'exit');
  await tmux.shows('To end the lesson');
  await type('restart');
  await tmux.shows(/stopped and removed.*Step 1\//s);
  expect(strayProcesses(dir)).toHaveLength(1);
  expect(progress().step).toBe(1);
});

test.for(['a closed terminal', 'SIGKILL'])(
  '%s leaves no process and keeps the work',
  { timeout: 300_000 },
  async (how) => {
    const { open, type, tmux, dir, progress } = await terminal();
    await open('en');
    await type(WRITTEN['zoo.cfg'], MY_ID, 'sleep 600 &', 'zkServer.sh start');
    expect(strayProcesses(dir)).toHaveLength(3);
    if (how === 'SIGKILL') await tmux.press('kill -9 $PPID', 'Enter');
    else await tmux.open(['true']);
    await expect.poll(() => strayProcesses(dir), WAIT).toEqual([]);
    expect(existsSync(join(drillDir(dir), 'zoo.cfg'))).toBe(true);
    expect(progress()).toEqual({ completed: false, step: 2, steps: lesson.steps.length });
  },
);

test('the files are also read as the daemons read them', { timeout: 300_000 }, async () => {
  const { open, type, shown } = await terminal();
  const edited = (script) => `sed '${script}' "$EXAMPLES/hdfs-site.xml" > "$CONF/hdfs-site.xml"`;
  await open('en');
  await type(`cp "$EXAMPLES"/{zoo.cfg,core-site.xml} "$CONF"; ${edited('s#>3<#>three<#')}`);
  await type(MY_IDS);
  expect(await shown()).toMatch(/Check:.*dfs.replication/);
  await type(edited('s#hdfs/datanode#hdfs/namenode#'));
  expect(await shown()).toContain(unwrapped('both have the directory /root/hdfs/namenode'));
  expect(await shown()).not.toContain(unwrapped(lesson.steps[FILES - 1].done.en));
});

test('a login has the files, the home directory and the redirections of its host', { timeout: 300_000 }, async () => {
  const { open, type, shown, dir, home, tmux } = await terminal();
  await open('en');
  await type('ssh m2', `echo 'WHERE=on-$HOSTNAME' >> /etc/profile; source /etc/profile; echo $WHERE > ~/where`);
  await tmux.press('cat > /opt/zookeeper/conf/zoo.cfg << EOF', 'Enter', 'x > /y', 'Enter');
  await type('EOF', 'exit');
  expect(await shown()).toContain('Check:Onm2:');
  expect(readFileSync(hostPath(dir, 'm2', home, 'where'), 'utf8')).toBe('on-m2\n');
  expect(readFileSync(hostPath(dir, 'm2', '/opt/zookeeper/conf/zoo.cfg'), 'utf8')).toBe('x > /y\n');
  expect(readFileSync(hostPath(dir, 'm1', '/etc/profile'), 'utf8')).not.toContain('WHERE');
  expect(existsSync(hostPath(dir, 'm1', home, 'where'))).toBe(false);
});

test('a profile that selects another Hadoop does not take the shell out of the lab', { timeout: 300_000 }, async () => {
  const { open, type, shown, dir, home: usersHome } = await terminal();
  await open('en');
  const home = hostPath(dir, 'm1', usersHome);
  for (const name of ['jps', 'zkServer.sh', 'pgrep'])
    writeFileSync(join(home, name), '#!/bin/sh\necho OUTSIDE\n', { mode: 0o755 });
  writeFileSync(join(home, 'profile'), 'export PATH="$HOME:$PATH" ZOOCFGDIR="$HOME" PS1="other> "\n');
  await type('. ~/profile; jps; pgrep -fc NameNode', WRITTEN['zoo.cfg'], MY_ID, 'zkServer.sh start');
  expect(await shown()).toContain('Jps');
  expect(await shown()).toContain('STARTED');
  expect(await shown()).not.toContain('OUTSIDE');
});
