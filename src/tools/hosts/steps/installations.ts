/**
 * A blank host has one installation of each product, and a tutorial may give that any path. The first use of such a
 * path makes it a link to the installation, so daemons and programs find the same files there.
 */
import * as fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '../../../base/or-else.js';
import { isPresent } from '../../../cluster/state/is-present.js';
import { hostHome, hostRoot } from '../../../cluster/state/state-dir.js';
import { notice } from '../../shared/terminal.js';

const { HALAB_DIR: dir = '', HALAB_HOST: host = '', HOME } = process.env;
const [root, home] = [hostRoot(dir, host), hostHome(dir, host)];

const VERSIONED = /^(apache-)?(hadoop|zookeeper)-?\d+(\.\d+)+(-[A-Za-z\d.]+)?$/;
const PARTS = { hadoop: ['bin', 'sbin', 'etc'], zookeeper: ['bin', 'conf'] } as const;
type Product = keyof typeof PARTS;

const statOf = (path: string): fs.Stats | undefined => orElse(() => fs.statSync(path), undefined);
const isLink = (path: string): boolean => orElse(() => fs.lstatSync(path).isSymbolicLink(), false);
const isSame = (a: string, b: string): boolean => orElse(() => fs.realpathSync(a) === fs.realpathSync(b), false);

const isInstallation = (path: string): boolean =>
  isLink(path) && Object.keys(PARTS).some((product) => isSame(path, join(home, product)));

/** `rest` are the names after the host's directory `path`. `mayBeNew`: `cd` enters it, and it is not storage. */
function productOf(path: string, rest: readonly string[], mayBeNew: boolean): Product | undefined {
  const [name, parent] = [basename(path), dirname(path)];
  const product = name.includes('hadoop') ? 'hadoop' : /zookeeper|^zk$/.test(name) ? 'zookeeper' : undefined;
  if (product === undefined || /\.(gz|jar|tar|tgz)$/.test(name)) return undefined;
  // /home/hadoop and /etc/hadoop are no installations, and neither is a copy of one.
  if (parent === '/home' || parent.endsWith('/etc') || root + path === HOME || statOf(`${root}${path}/bin`))
    return undefined;
  if (PARTS[product].some((part) => part === rest[0]) || VERSIONED.test(name)) return product;
  // /data/hadoop looks the same, so only `cd` to a directory that nothing has made is evidence.
  return mayBeNew && rest.length === 0 && name === product && !statOf(root + path) ? product : undefined;
}

/** Moves what the user has created in a directory into the installation, and removes it. Nothing is overwritten. */
function merge(from: string, to: string): void {
  for (const name of orElse(() => fs.readdirSync(from), [])) {
    const [source, target] = [join(from, name), join(to, name)];
    if (!isLink(source) && [source, target].every((path) => statOf(path)?.isDirectory())) merge(source, target);
    else if (!isPresent(target)) fs.renameSync(source, target);
  }
  orElse(() => fs.rmdirSync(from), undefined);
}

/** Links the first directory of the host's path that is an installation. */
export function linkInstallation([path = '', mayBeNew = '']: readonly string[]): number {
  const rest = path.split('/').filter((name) => name !== '' && name !== '.');
  let at = '/';
  for (let name = rest.shift(); name !== undefined && !/[*?[]/.test(name); name = rest.shift()) {
    at = join(at, name);
    const place = root + at;
    if (isInstallation(place) && rest[0] !== '..') break;
    const product = isLink(place) || statOf(place)?.isFile() ? undefined : productOf(at, rest, mayBeNew !== '');
    if (product === undefined) continue;
    orElse(() => {
      merge(place, join(home, product));
      fs.mkdirSync(dirname(place), { recursive: true });
      fs.symlinkSync(join(home, product), place);
    }, undefined);
    break;
  }
  return 0;
}

/** For cp and mv of an installation: succeeds if the command only gives it another path, as tutorials do. */
export function copyInstallation([program = '', source = '', given = '']: readonly string[]): number {
  const target = statOf(given)?.isDirectory() && !isSame(given, source) ? join(given, basename(source)) : given;
  if (!isSame(target, source)) {
    // Under another name, it is a backup.
    if (program !== 'cp' || basename(target) !== basename(source) || isPresent(target) || !statOf(dirname(target)))
      return 1;
    fs.symlinkSync(fs.readlinkSync(source), target);
  }
  if (program === 'cp') notice(`cp: ${host} has one installation, so both paths now name the same files`);
  return 0;
}
