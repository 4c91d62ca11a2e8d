/**
 * rsync between the hosts of a lab. The machine's rsync cannot do it, because the files below one directory of a host
 * are stored in several places. test/tools/rsync.live.test.ts compares the two.
 */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { assert, messageOf } from '../../../base/errors.js';
import { orElse } from '../../../base/or-else.js';
import { printableLine } from '../../../base/printable.js';
import { staysInside } from '../../../cluster/directory/ownership.js';
import { resolvePaths, type PathContext } from '../../../cluster/paths/resolve.js';
import { notice, print } from '../../shared/terminal.js';
import { fileList, isLinkOfLab, type Sent, type Source } from './file-list.js';
import { isExcluded } from './filter.js';
import type { Flag, RsyncOptions } from './options.js';

/** rsync's exit code for "some files were not transferred". */
const PARTIAL = 23;

export interface Destination {
  readonly context: PathContext;
  readonly path: string;
  /** Otherwise `path` is the new name of the only file. */
  readonly isDirectory: boolean;
}

const lstatOf = (path: string): fs.Stats | undefined => orElse(() => fs.lstatSync(path), undefined);
const secondsOf = ({ mtimeMs }: fs.Stats): number => Math.floor(mtimeMs / 1000);
const parentOf = (path: string): string => (path.includes('/') ? dirname(path) : '');

export class Transfer {
  readonly #sources: readonly Source[];
  readonly #to: Destination;
  readonly #options: RsyncOptions;
  #code = 0;

  constructor(sources: readonly Source[], to: Destination, options: RsyncOptions) {
    this.#sources = sources;
    this.#to = to;
    this.#options = options;
  }

  /** Returns the exit code. */
  run(): number {
    const present = this.#sources.filter(({ source }) => this.#attempt(source, () => fs.lstatSync(source)));
    if (this.#has('recursive')) this.#list('sending incremental file list');
    const list = fileList(present, this.#options, this.#to.context.dir, (message) => this.#say(message));
    // Everything that a missing source has put there would be deleted.
    const deletes = this.#has('delete') && this.#code === 0;
    const directories = new Map<string, { readonly sent: Sent; readonly target: string; readonly isNew: boolean }>();
    for (const [sent, resolved] of this.#resolve([...list.values()])) {
      const parent = sent.path === '' ? undefined : directories.get(parentOf(sent.path));
      if (parent === undefined && sent.path !== '' && list.has(parentOf(sent.path))) continue;
      this.#attempt(sent.path, () => {
        const target = this.#targetOf(sent, resolved, parent);
        const old = parent?.isNew && target !== resolved ? undefined : lstatOf(target);
        if (this.#has(old === undefined ? 'existing' : 'ignore-existing') && sent.path !== '')
          if (!(sent.stats.isDirectory() && old?.isDirectory())) return;
        if (!sent.stats.isDirectory()) return this.#receive(sent, target, old);
        this.#makeDirectory(sent, target, old);
        directories.set(sent.path, { sent, target, isNew: parent?.isNew === true || old?.isDirectory() === false });
        if (deletes && old?.isDirectory()) this.#deleteExtra(sent.path, target, list);
      });
    }
    // Its contents change a directory's time, and may need its old permissions.
    for (const { sent, target } of [...directories.values()].reverse())
      this.#attempt(sent.path, () => this.#setAttributes(sent, target));
    return this.#code;
  }

  #has(flag: Flag): boolean {
    return this.#options.flags.has(flag);
  }

  #say(line: string): void {
    if (!this.#has('quiet')) print(printableLine(line));
  }

  #list(line: string): void {
    if (this.#has('verbose')) this.#say(line);
  }

  #attempt(path: string, work: () => unknown): boolean {
    try {
      work();
      return true;
    } catch (error) {
      notice(printableLine(`rsync: "${path}" failed: ${messageOf(error)}`));
      this.#code = PARTIAL;
      return false;
    }
  }

  #change(work: () => void): void {
    if (!this.#has('dry-run')) work();
  }

  /** The path of a file in the transfer, as the receiving host knows it. */
  #onHost(path: string): string {
    return this.#to.isDirectory && path !== '' ? `${this.#to.path}/${path}` : this.#to.path;
  }

  #resolve(list: readonly Sent[]): readonly (readonly [Sent, string])[] {
    const context = this.#has('dry-run') ? this.#to.context : { ...this.#to.context, notice };
    const paths = list.map(({ path }) => this.#onHost(path));
    const targets = resolvePaths(context, 'store', paths);
    return list.map((sent, at) => {
      const target = targets[at]?.[0];
      assert(target !== undefined, `${sent.path} is resolved`);
      return [sent, target];
    });
  }

  /** `resolved` has followed links, but rsync replaces one that is not the lab's or the destination itself. */
  #targetOf({ path }: Sent, resolved: string, parent?: { readonly target: string; readonly isNew: boolean }): string {
    const inParent = parent && join(parent.target, basename(path));
    if (inParent !== undefined && parent?.isNew) return inParent;
    if (path !== '' && (inParent === undefined || lstatOf(inParent)?.isSymbolicLink())) {
      // A link of the machine may be a storage directory, which the host does not see.
      const own = resolvePaths(this.#to.context, 'unlink', [this.#onHost(path)])[0]?.[0] ?? resolved;
      if (lstatOf(own)?.isSymbolicLink() && !isLinkOfLab(own, this.#to.context.dir)) return own;
    }
    return orElse(() => fs.realpathSync(resolved), resolved);
  }

  #makeDirectory({ path, stats }: Sent, target: string, old: fs.Stats | undefined): void {
    if (old?.isDirectory()) return;
    if (old !== undefined && path === '') throw new Error(`${this.#to.path} is not a directory`);
    this.#list(`${path || '.'}/`);
    if (old !== undefined) this.#remove(target);
    this.#change(() => {
      fs.mkdirSync(dirname(target), { recursive: true });
      fs.mkdirSync(target, { mode: (stats.mode & 0o777) | 0o700 });
    });
  }

  #receive(sent: Sent, target: string, old: fs.Stats | undefined): void {
    const { path, source, stats } = sent;
    const link = stats.isSymbolicLink() ? fs.readlinkSync(source) : undefined;
    if (old?.isFile() && link === undefined) {
      // Scripts also copy to their own host.
      if (fs.realpathSync(source) === target || (this.#has('update') && secondsOf(old) > secondsOf(stats))) return;
      // Unlike rsync, it compares the contents too, because the lab creates every host's files in the same second.
      const mayBeSame = old.size === stats.size && (this.#has('checksum') || secondsOf(old) === secondsOf(stats));
      if (mayBeSame && fs.readFileSync(source).equals(fs.readFileSync(target))) {
        this.#setAttributes(sent, target);
        return;
      }
    } else if (old?.isSymbolicLink() && fs.readlinkSync(target) === link) return;
    else if (old?.isDirectory()) {
      const isFree = this.#has('delete') || fs.readdirSync(target).length === 0;
      if (!isFree || !this.#deleteTree(path, target)) throw new Error('a directory that is not empty is in its place');
    } else if (old !== undefined && !old.isFile() && !old.isSymbolicLink()) throw new Error('a device is in its place');
    this.#list(link === undefined ? path : `${path} -> ${link}`);
    this.#change(() => {
      const draft = join(dirname(target), `.rsync-${process.pid}`);
      fs.mkdirSync(dirname(target), { recursive: true });
      try {
        if (link !== undefined) fs.symlinkSync(link, draft);
        else {
          fs.copyFileSync(source, draft, fs.constants.COPYFILE_EXCL);
          fs.chmodSync(draft, old?.isFile() ? old.mode : stats.mode & 0o777 & ~process.umask());
          this.#setAttributes(sent, draft);
        }
        fs.renameSync(draft, target);
      } finally {
        fs.rmSync(draft, { force: true });
      }
    });
  }

  #setAttributes({ stats }: Sent, target: string): void {
    this.#change(() => {
      if (this.#has('perms')) fs.chmodSync(target, stats.mode);
      if (this.#has('times')) fs.utimesSync(target, new Date(), stats.mtimeMs / 1000);
    });
  }

  #deleteExtra(path: string, directory: string, list: ReadonlyMap<string, Sent>): void {
    for (const name of fs.readdirSync(directory).filter((each) => !list.has(join(path, each))))
      this.#attempt(join(path, name), () => this.#deleteTree(join(path, name), join(directory, name)));
  }

  /** Returns false if an excluded file stays. */
  #deleteTree(path: string, target: string): boolean {
    const doomed: { readonly line: string; readonly target: string }[] = [];
    const gone = new Set<string>();
    const visit = (each: string, at: string): boolean => {
      const isDirectory = fs.lstatSync(at).isDirectory();
      if (this.#isProtected(each, isDirectory)) return false;
      const inside = isDirectory ? fs.readdirSync(at).map((name) => visit(join(each, name), join(at, name))) : [];
      if (inside.includes(false)) {
        this.#say(`cannot delete non-empty directory: ${each}`);
        return false;
      }
      doomed.push({ line: `deleting ${each}${isDirectory ? '/' : ''}`, target: at });
      gone.add(at);
      return true;
    };
    const isGone = visit(path, target);
    for (const each of doomed) {
      if (!gone.has(dirname(each.target))) this.#remove(each.target);
      this.#list(each.line);
    }
    return isGone;
  }

  #isProtected(path: string, isDirectory: boolean): boolean {
    const isPrivate = this.#sources.some(
      (each) =>
        `/${path}`.startsWith(join('/', each.name, '/')) &&
        each.isPrivate(path.slice(each.name.length).replace(/^\//, '')),
    );
    return isPrivate || (!this.#has('delete-excluded') && isExcluded(this.#options.rules, path, isDirectory));
  }

  /** Outside the lab, the shell's rm uses the trash, and spares the machine's storage directories. */
  #remove(target: string): void {
    const { dir, env } = this.#to.context;
    this.#change(() => {
      if (staysInside(dir, dirname(target))) return fs.rmSync(target, { recursive: true });
      const rm = join(env.HALAB_COMMANDS ?? '/dev/null', 'rm');
      const { status } = spawnSync(rm, ['-rf', '--', target], { env: { ...env, BASH_ENV: '' }, stdio: 'inherit' });
      if (status !== 0) throw new Error(`${target} is your machine's, and was not deleted`);
    });
  }
}
