/** ansible-playbook runs the scripts on the hosts of a lab of Apache's daemons, while a client writes. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { shellWord } from '../../src/base/shell-word.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { root, run } from '../cluster/lab-fixture.js';
import { LIMIT_MS } from '../runbook/clusters.js';
import { ScriptLab } from '../runbook/script-lab.js';
import { pythonPackages } from './python.js';

const lab = new ScriptLab();
let packages = '';
beforeAll(async () => {
  packages = await pythonPackages('ansible-core==2.19.15');
  await lab.up({}, '--hadoop', '3.3.6');
});
afterAll(() => lab.end());

/** The lab's hosts have no sshd, so Ansible connects locally, and its modules run in each host's shell. */
async function play(id, ...args) {
  const directory = join(lab.home, id);
  await lab.write(id, ['--ansible', directory, ...args]);
  const [python] = (await run('python3', ['-c', 'import sys; print(sys.executable)'])).out.split('\n');
  mkdirSync(join(directory, 'host_vars'), { recursive: true });
  for (const host of ['m1', 'm2', 'm3']) {
    const interpreter = join(directory, `python-${host}`);
    const words = [join(root, 'lab/bin/halab'), 'shell', '--dir', lab.dir, host, '--', python].map(shellWord);
    writeFileSync(interpreter, `#!/bin/sh\nexec ${words.join(' ')} "$@"\n`, { mode: 0o755 });
    const variables = { ansible_connection: 'local', ansible_become: false, ansible_python_interpreter: interpreter };
    writeFileSync(join(directory, 'host_vars', `${host}.json`), JSON.stringify(variables));
  }
  const home = join(lab.home, 'user');
  mkdirSync(home, { recursive: true });
  // A login shell resets the PATH.
  writeFileSync(join(home, '.profile'), `PATH=${shellWord(process.env.PATH)}\n`);
  const env = {
    PYTHONPATH: packages,
    HOME: home,
    LC_ALL: 'C.UTF-8',
    XDG_CACHE_HOME: CACHE_HOME,
    ANSIBLE_REMOTE_TMP: join(home, 'tmp'),
  };
  const files = [
    '-e',
    JSON.stringify({ runbook_directory: home }),
    '-i',
    join(directory, 'inventory.yml'),
    join(directory, 'playbook.yml'),
  ];
  return run(python, [join(packages, 'bin/ansible-playbook'), ...files], env);
}

const CACHE_HOME = process.env.XDG_CACHE_HOME ?? join(process.env.HOME, '.cache');

/** Resolves with what `work` resolves with, once every write that was acknowledged during it has been read back. */
async function underWriter(name, work) {
  const acknowledged = [];
  let isWriting = true;
  const writing = (async () => {
    for (let number = 0; isWriting; number++)
      if ((await lab.on('m3', `hdfs dfs -mkdir -p /${name}/${number}; code=$?; sleep 1; exit $code`)).code === 0)
        acknowledged.push(`/${name}/${number}`);
  })();
  const result = await work().finally(() => {
    isWriting = false;
    return writing;
  });
  expect(acknowledged.length).toBeGreaterThan(0);
  expect((await lab.well('m3', `hdfs dfs -ls -C /${name}`)).split('\n')).toEqual(expect.arrayContaining(acknowledged));
  return result;
}

const pidsOf = async (...kinds) =>
  rolesOf(await lab.status()).flatMap(({ kind, pid }) => (kinds.includes(kind) ? pid : []));

test('rolling-restart restarts every JournalNode, NameNode and ZKFC', { timeout: LIMIT_MS }, async () => {
  const before = await pidsOf('journalnode', 'namenode', 'zkfc');
  const { code, out, err } = await underWriter('restart', () => play('rolling-restart'));
  expect(code, out + err).toBe(0);
  const after = await pidsOf('journalnode', 'namenode', 'zkfc');
  expect(after.filter((pid) => pid !== undefined && !before.includes(pid))).toHaveLength(7);

  const again = await play('rolling-restart');
  expect(again).toMatchObject({ code: 2, out: expect.stringContaining('is complete') });
  expect(await pidsOf('journalnode', 'namenode', 'zkfc')).toEqual(after);
});

test('rebuild-standby rebuilds a NameNode that has lost its directory', { timeout: LIMIT_MS }, async () => {
  const { active } = await lab.status();
  const [standby, host] = active === 'nn1' ? ['nn2', 'm2'] : ['nn1', 'm1'];
  await lab.halab('stop', standby);
  rmSync(join(lab.dir, host, 'data/name'), { recursive: true });
  const { code, out, err } = await underWriter('rebuild', async () => {
    const played = await play('rebuild-standby', '--var', `STANDBY_ID=${standby}`);
    if (played.code === 0) await lab.halab('kill', active);
    return played;
  });
  expect(code, out + err).toBe(0);
  expect((await lab.status()).active).toBe(standby);
});
