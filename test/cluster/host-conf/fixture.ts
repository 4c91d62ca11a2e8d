/** A lab on disk without processes or sockets, made from a copy of the default cluster's files. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { writeClusterFiles } from '../../../src/cluster/cluster-files.js';
import { saveLab } from '../../../src/cluster/lab.js';
import { prepareRoles } from '../../../src/cluster/launch.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { shifted } from '../../../src/cluster/plan/port-shift.js';
import {
  confPlace,
  hostEnvironment,
  refreshConfiguration,
  shellEnvironment,
} from '../../../src/cluster/process/environment.js';
import { renderHosts } from '../../../src/cluster/render-hosts.js';
import { shapedSource } from '../../../src/cluster/shaped-lab.js';
import { confCopyDir, drillDir, stateDir } from '../../../src/cluster/state/state-dir.js';
import { packageRoot } from '../../../src/config/package-root.js';
import { hadoopConfiguration, roleContext } from '../../../src/tools/shared/role-context.js';

export const read = (...path: string[]) => readFileSync(join(...path), 'utf8');

export function write(path: string, text: string) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** `set` gives the lab its own copy of the files, as --set and drills do. `prepare` changes the user's files. */
export async function labOnDisk({ oneAddress = false, set = undefined, prepare = (_conf: string) => {} } = {}) {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'halab-host-conf-')));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const [conf, dir] = [join(home, 'conf'), join(home, 'the lab')];
  cpSync(join(packageRoot, 'configs/book'), conf, { recursive: true });
  prepare(conf);
  const source = set && shapedSource({ topology: conf, profile: 'fast', shape: { config: set } });
  const described = await (source
    ? draftPlan(writeClusterFiles(source, drillDir(dir)))
    : draftPlan(conf, { profile: 'fast' }));
  const hosts = described.draft.hosts.map((host, index) => {
    const portShift = oneAddress ? 100 * (index + 1) : 0;
    const roles = host.roles.map((role) => ({ ...role, ports: role.ports.map((port) => shifted(port, portShift)) }));
    return { ...host, roles, portShift, address: oneAddress ? '127.0.0.1' : `127.73.0.${index + 1}` };
  });
  // Without a PATH, a shell's environment needs no link for each of the system's programs.
  const lab = { dir, plan: { ...described.draft, hosts }, startedAt: undefined, env: { PATH: '' } };
  write(stateDir(dir).hostsFile, hosts.map(({ address, name }) => `${address}\t${name}\n`).join(''));
  saveLab(lab);
  await renderHosts(lab, described);
  const shell = (host = 'm2') => shellEnvironment(lab, host);
  const role = (id: string) => rolesOfPlan(lab.plan).find((each) => each.id === id);
  /** The path of a file on a host. */
  const on = (name: string, host = 'm2') => {
    refreshConfiguration(lab, host);
    return join(confCopyDir(confPlace(lab, host, /^zoo/.test(name) ? 'zookeeper' : 'hadoop')), name);
  };
  return {
    home,
    conf,
    lab,
    described,
    shell,
    role,
    on,
    /** Puts a changed version of the user's file on m2. */
    push: (name: string, change: (text: string) => string) => write(on(name), change(read(conf, name))),
    prepare: (id: string) => prepareRoles(lab, [role(id)], {}),
    daemonConf: (host = 'm2') => hadoopConfiguration(roleContext({ env: hostEnvironment(lab, host) })),
  };
}
