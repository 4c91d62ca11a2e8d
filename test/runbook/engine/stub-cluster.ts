/** Three hosts of stub programs, on which bash runs a runbook's whole script in about a second. */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { readRunbook } from '../../../src/runbook/file.js';
import { scriptOf } from '../scripts.js';

const PROGRAMS = 'hdfs curl pgrep hostname getent scp ssh mv df sleep systemctl zkCli.sh'.split(' ');
export const NAME_DIRS = ['name 1', 'name2'];

export const versionOf = (pool) => `namespaceID=${pool}\nclusterID=CID-1\nblockpoolID=BP-${pool}\n`;

export class StubCluster {
  readonly root = mkdtempSync(join(tmpdir(), 'halab-stubs-'));

  /** nn1 on m1 is active, nn2 on m2 is standby, and each host has a JournalNode. `runbook` is an id or a runbook. */
  constructor(runbook, values = {}) {
    onTestFinished(() => rmSync(this.root, { recursive: true }));
    const whole = typeof runbook === 'string' ? readRunbook(runbook).runbook : runbook;
    this.script = `bash ${whole.id}.sh`;
    this.write(`${whole.id}.sh`, scriptOf(whole, { WAIT: '0', LONG_WAIT: '0', ...values }));
    const files = { active: 'nn1', safemode: 'OFF', txid: '1', missing: '0', free: '9000000', calls: '' };
    for (const [path, text] of Object.entries(files)) this.write(path, text);
    this.write('fencing', 'shell(ipmitool -P Hunter2 power off)\n');
    this.write('breadcrumb', 'nn1 Sat Jan 01 00:00:00 UTC 2000\n');
    mkdirSync(join(this.root, 'bin'));
    for (const name of PROGRAMS) symlinkSync(join(import.meta.dirname, 'stub.bash'), join(this.root, 'bin', name));
    for (const host of ['m1', 'm2', 'm3']) {
      this.write(`${host}/conf/hdfs-site.xml`, '<configuration/>');
      this.write(`${host}/journal/ns1/current/VERSION`, `${versionOf(1)}storageType=JOURNAL_NODE\n`);
      this.write(`${host}/data/current/VERSION`, 'clusterID=CID-1\n');
      this.write(`${host}/data/current/BP-1/current/VERSION`, versionOf(1));
      this.write(`${host}/data/current/BP-1/current/blk_1_1001.meta`);
      for (const daemon of host === 'm3' ? ['journalnode'] : ['journalnode', 'namenode', 'zkfc'])
        this.write(`${host}/run/${daemon}`, '1');
      if (host !== 'm3') this.format(host, 1);
    }
  }

  format(host, pool) {
    for (const dir of NAME_DIRS) {
      this.remove(`${host}/${dir}/current`);
      this.write(`${host}/${dir}/current/VERSION`, versionOf(pool));
      for (const file of ['fsimage_0', 'fsimage_0.md5', 'edits_inprogress_1'])
        this.write(`${host}/${dir}/current/${file}`, file.startsWith('edits') ? '<TXID>1</TXID>' : host);
    }
  }

  /** The problem of restore-formatted-journal. */
  formatWithJournal() {
    this.format('m2', 2);
    for (const dir of NAME_DIRS) this.remove(`m2/${dir}/current/edits_inprogress_1`);
    for (const host of ['m1', 'm2', 'm3']) this.write(`${host}/journal/ns1/current/VERSION`, versionOf(2));
  }

  write(path, text = '') {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), text);
  }

  read = (path) => readFileSync(join(this.root, path), 'utf8').trim();
  has = (path) => existsSync(join(this.root, path));
  list = (path) => readdirSync(join(this.root, path)).sort();
  remove = (path) => rmSync(join(this.root, path), { recursive: true, force: true });

  /** The changes so far, such as `m2 stop namenode`. */
  get calls() {
    return this.read('calls').split('\n').filter(Boolean);
  }

  /** Runs `action` in the stub `when` a call matches the glob. `kill -9 -- -$SCRIPT` ends the script. */
  hook(when, glob, action) {
    this.write('hook', `[[ $when != ${when} || $call != ${glob} ]] || { ${action}; }\n`);
  }

  /** Types a line on a host. */
  type(host, line, input = '') {
    const home = join(this.root, host);
    const env = { PATH: `${this.root}/bin:${process.env.PATH}`, CLUSTER: this.root, HOST: host, HOME: home };
    this.write('input', input);
    // bash reads ~/.bashrc if its input is a socket, as Node's pipes are.
    const text = `export SCRIPT=$$; exec < input 2>&1\n${line.startsWith('bash ') ? 'exec ' : ''}${line}`;
    const { status, stdout } = spawnSync('bash', ['--norc', '-c', text], {
      cwd: this.root,
      env: { ...env, SUDO_USER: 'operator' },
      encoding: 'utf8',
      detached: true,
      timeout: 100_000,
    });
    expect(stdout).not.toMatch(/\.sh: line \d+: /);
    return { code: status, out: stdout, host };
  }

  /** Goes where the script says, until it ends in another way. `visits` are the hosts with the lines typed there. */
  follow(host, words = '', suffix = '--yes') {
    const visits = [];
    let all = '';
    for (let next = [host, `${this.script} ${words}`]; ;) {
      visits.push(next);
      const result = this.type(next[0], `${next[1]} ${suffix}`);
      all += result.out;
      if (visits.length > 40) throw new Error(`the script does not end:\n${all.slice(-2000)}`);
      if (result.code !== 3) return { ...result, all, visits };
      next = /^Next, on (\S+):\n +(.*)\n$/m.exec(result.out).slice(1);
    }
  }
}
