/** Three blank hosts on the runbooks' bed. Their network has no route to the machine's, and no name server. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { HOSTS } from '../../../../src/learn/live/lesson.js';

const pathOf = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const bedFile = (name) => pathOf(`../../../apache/bed/${name}`);

const ENVIRONMENT = ['PATH=/usr/sbin:/usr/bin:/opt/hadoop/bin', 'HOME=/root', 'USER=root', 'LC_ALL=C.UTF-8'];

/** Returns an empty text if the file does not exist, or its process has exited. */
function readIfPresent(path) {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (error.code === 'ENOENT' || error.code === 'ESRCH') return '';
    throw error;
  }
}

class Host {
  #enter;
  #root;

  constructor(name, enter, root) {
    this.name = name;
    this.#enter = enter;
    this.#root = root;
  }

  path(file) {
    return this.#root + file;
  }

  read(file) {
    return readIfPresent(this.path(file));
  }

  write(file, text) {
    writeFileSync(this.path(file), text);
  }

  /** The names of the Java programs that run, such as `namenode`. */
  daemons() {
    const pids = readdirSync(this.path('/proc')).filter((name) => /^\d+$/.test(name));
    return pids.flatMap((pid) => /\0-Dproc_(\w+)\0/.exec(this.read(`/proc/${pid}/cmdline`))?.[1] ?? []).sort();
  }

  /** Runs a shell line as root, and kills it when `givesUp(output)` is true. Resolves to `{ exit, output }`. */
  async run(line, input = '', givesUp = () => false) {
    const words = [...this.#enter, 'env', '-i', ...ENVIRONMENT, 'bash', '-c', `cd; echo $$; exec 2>&1; ${line}`];
    const child = spawn('nsenter', words, { stdio: ['pipe', 'pipe', 'inherit'] });
    // Most commands do not read their input.
    child.stdin.on('error', () => {}).end(input);
    let text = '';
    let killed;
    child.stdout.setEncoding('utf8').on('data', (chunk) => {
      text += chunk;
    });
    const output = () => text.slice(text.indexOf('\n') + 1);
    const timer = setInterval(() => {
      const pid = Number.parseInt(text, 10);
      if (pid && !killed && givesUp(output())) killed = this.run(`kill -9 $(pgrep -P ${pid}) ${pid}`);
    }, 500);
    const [code] = await once(child, 'close');
    clearInterval(timer);
    await killed;
    return { exit: killed ? 'timed out' : code, output: output() };
  }
}

/** Calls `use` with the hosts by name. The kernel removes them when it returns, or when this process dies. */
export async function withHosts({ home, javaHome, shared }, use) {
  const namespaces = ['--net', '--mount', '--uts', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const workstation = spawn('unshare', [...namespaces, 'bash', bedFile('workstation.bash')], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(workstation, 'close');
  const isReady = await Promise.race([once(workstation.stdout, 'data').then(() => true), closed.then(() => false)]);
  if (!isReady) throw new Error('The test bed could not create its namespaces. It needs Linux and root.');
  const proc = `/proc/${workstation.pid}`;
  const links = { net: 'net', mount: 'mnt', uts: 'uts', pid: 'pid_for_children' };
  const enter = Object.entries(links).map(([option, link]) => `--${option}=${proc}/ns/${link}`);
  const run = async (...words) => (await promisify(execFile)('nsenter', [...enter, ...words])).stdout;
  try {
    await run('ssh-keygen', '-q', '-t', 'ecdsa', '-m', 'PEM', '-N', '', '-f', '/run/bed/keys/fence');
    const hosts = {};
    for (const name of HOSTS) {
      await run('bash', bedFile('add-host.bash'), name, name, home, javaHome, shared);
      const init = (await run('pgrep', '--newest', '--exact', 'tini')).trim();
      const inner = ['nsenter', '--target', init, '--net', '--mount', '--uts', '--ipc', '--pid', '--root', '--wd'];
      hosts[name] = new Host(name, [...enter, ...inner], `${proc}/root/proc/${init}/root`);
      const key = await run('cat', '/run/bed/keys/fence');
      const { exit, output } = await hosts[name].run(readFileSync(pathOf('blank-host.bash'), 'utf8'), key);
      if (exit !== 0) throw new Error(`The host ${name} could not be prepared:\n${output}`);
    }
    return await use(hosts);
  } finally {
    workstation.stdin.end();
    await closed;
  }
}
