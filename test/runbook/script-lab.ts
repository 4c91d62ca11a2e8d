/** A lab in which a test writes a script with the CLI, and runs the commands that the script prints. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { shellWord } from '../../src/base/shell-word.js';
import { readWatchTarget } from '../../src/observe/watch/target.js';
import { scriptTargetOf } from '../../src/runbook/cluster/script-target.js';
import { runbookScript } from '../../src/runbook/script/script.js';
import { LabFixture, root, run } from '../cluster/lab-fixture.js';
import { site } from '../predict/files.js';

const QUICK = {
  'dfs.namenode.safemode.extension': '0',
  'dfs.heartbeat.interval': '1',
  'dfs.ha.tail-edits.period': '1',
};

export class ScriptLab extends LabFixture {
  readonly conf = join(this.home, 'conf');
  /** Its programs replace the lab's in a script. */
  readonly programs = join(this.home, 'programs+');
  workers = ['m3'];

  /** Starts the small cluster with these further keys. */
  async up(settings = {}, ...options) {
    mkdirSync(this.programs);
    this.configure(this.conf, settings);
    const { code, err } = await this.halab('up', this.conf, ...options);
    expect(code, err).toBe(0);
    if ((await this.status()).active !== 'nn1') await this.well('m1', 'hdfs haadmin -failover nn2 nn1');
  }

  configure(directory, settings) {
    cpSync(join(import.meta.dirname, 'small'), directory, { recursive: true });
    writeFileSync(join(directory, 'workers'), this.workers.join('\n'));
    const file = join(directory, 'hdfs-site.xml');
    const added = site({ ...QUICK, ...settings }).replace('<configuration>\n', '');
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace('</configuration>', () => added),
    );
  }

  async well(host, line) {
    const { code, out, err } = await this.on(host, line);
    expect(code, out + err).toBe(0);
    return out;
  }

  /** `next` is how the program runs the one that it replaces. */
  replace(name, body) {
    const next = `next() { PATH=\${PATH#*:} command ${name} "$@"; }`;
    writeFileSync(join(this.programs, name), `#!/bin/sh\n${next}\n${body}\n`, { mode: 0o755 });
  }

  async write(id, args = [], { conf = this.conf, env = {} } = {}) {
    const words = ['runbook', id, '--cluster', conf, ...args];
    const form = args.includes('--ansible') ? [] : ['--script', join(this.home, `${id}.sh`)];
    const { code, err } = await run(join(root, 'lab/bin/halab'), [...words, ...form], env);
    expect(code, err).toBe(0);
  }

  writeMutant(runbook, values = {}) {
    const target = scriptTargetOf(runbook, readWatchTarget(this.conf, {}), values);
    writeFileSync(join(this.home, `${runbook.id}.sh`), runbookScript(runbook, target));
  }

  /** Runs a line in the directory of the scripts. */
  type(host, line) {
    return this.on(host, `cd ${shellWord(this.home)} && HALAB_FIRST=${shellWord(this.programs)}: ${line}`);
  }

  /** Goes where the script says, until it ends in another way. `lines` are all that were typed, with their hosts. */
  async follow(host, line, { prefix = '', suffix = ' --yes' } = {}) {
    const lines = [];
    let all = '';
    for (let next = [host, line]; ;) {
      lines.push(next);
      const { code, out, err } = await this.type(next[0], `${prefix}${next[1]}${suffix}`);
      all += out + err;
      if (code !== 3) return { code, out: out + err, all, lines, host: next[0] };
      next = /^Next, on (\S+):\n +(.*)/m.exec(out).slice(1);
    }
  }

  /** Answers each question with the option that the script prints. Resolves with the last run and the questions. */
  async confirming(first: string, script: string) {
    const questions: string[] = [];
    for (let [host, line] = [first, script]; ;) {
      const ran = await this.follow(host, line);
      if (ran.code !== 4) return { ...ran, questions };
      questions.push(ran.out);
      [host, line] = [ran.host, /run here: (.* --confirm \d+)/.exec(ran.out)[1]];
    }
  }
}
