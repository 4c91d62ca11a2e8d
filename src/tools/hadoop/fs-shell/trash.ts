/**
 * Where `-rm` puts things where trash is enabled: `.Trash/Current` in the user's home, which `-expunge` and the
 * NameNode turn into a checkpoint, `.Trash/261218150400`, and delete when it is old. Mirrors Trash and
 * TrashPolicyDefault.
 */
import { messageOf } from '../../../base/errors.js';
import { checkpointName, checkpointTime } from '../../../base/trash-checkpoint.js';
import { remoteClassName } from '../../../wire/hadoop/rpc/exceptions.js';
import type { Shell } from './command.js';
import { CommandFault } from './fault.js';
import type { FileSystem } from './file-systems.js';
import { homeDirectory } from './homes.js';
import { childrenOf, nameOf, parentOf, statusAt, wholePath, type Item } from './items.js';

const MINUTE = 60_000;
const POLICY = 'fs.TrashPolicyDefault';
const PRIVATE = { masked: { perm: 0o700 }, unmasked: { perm: 0o700 }, createParent: true };

export class Trash {
  readonly #shell: Shell;
  readonly #fs: FileSystem;
  readonly #root: string;

  constructor(shell: Shell, fs: FileSystem) {
    this.#shell = shell;
    this.#fs = fs;
    this.#root = `${fs.homeDirectory ?? homeDirectory(shell.conf, shell.user)}/.Trash`;
  }

  /** How long things stay; 0: there is no trash. The NameNode's word counts before the client's. */
  async #intervalMs(): Promise<number> {
    const { serverDefaults } = await this.#fs.call('getServerDefaults', {});
    const minutes = Number(serverDefaults.trashInterval ?? 0n) || this.#ownMinutes();
    return minutes * MINUTE;
  }

  #ownMinutes(): number {
    return Math.max(0, this.#shell.conf.getDecimal('fs.trash.interval'));
  }

  /** False: it is to be deleted instead. */
  async take(item: Item): Promise<boolean> {
    if ((await this.#intervalMs()) === 0) return false;
    const { path } = item;
    if (isWithin(path, this.#root)) return false;
    if (isWithin(parentOf(this.#root), path)) {
      const why = `Cannot move "${wholePath(item)}" to the trash, as it contains the trash`;
      throw new CommandFault(`${why}. Consider using -skipTrash option`);
    }
    for (let attempt = 1; ; attempt++) {
      let target = `${this.#root}/Current${path}`;
      try {
        target = await this.#placeFor(path);
        await this.#rename(path, target, true);
        this.#shell.log(POLICY, `Moved: '${wholePath(item)}' to trash at: ${this.#fs.uri}${target}`);
        return true;
      } catch (error) {
        // Once more: what is thrown away may have been put aside in between.
        if (attempt === 1 && remoteClassName(error) !== undefined) continue;
        const why = messageOf(error).split('\n')[0];
        throw new CommandFault(`Failed to move ${wholePath(item)} to trash ${this.#fs.uri}${target}: ${why}`);
      }
    }
  }

  /** Makes the directories above it. */
  async #placeFor(path: string): Promise<string> {
    const { clock } = this.#shell.host;
    let directory = parentOf(`${this.#root}/Current${path}`);
    for (;;) {
      try {
        await this.#fs.call('mkdirs', { src: directory, ...PRIVATE });
        break;
      } catch (error) {
        if (!/FileAlreadyExists|ParentNotDirectory/.test(remoteClassName(error) ?? '')) throw error;
        // A file of that name was thrown away before.
        let file = directory;
        while ((await statusAt(this.#fs, file)) === undefined) file = parentOf(file);
        directory = directory.replace(file, `${file}${clock.wallMs()}`);
      }
    }
    const target = `${directory}/${nameOf(path)}`;
    let free = target;
    while ((await statusAt(this.#fs, free)) !== undefined) free = `${target}${clock.wallMs()}`;
    return free;
  }

  async checkpoint(): Promise<void> {
    const current = `${this.#root}/Current`;
    if ((await statusAt(this.#fs, current)) === undefined) return;
    const base = `${this.#root}/${checkpointName(this.#shell.host.clock.wallMs())}`;
    for (let attempt = 0; ; attempt++) {
      const name = attempt === 0 ? base : `${base}-${attempt}`;
      try {
        await this.#rename(current, name, false);
        this.#shell.log(POLICY, `Created trash checkpoint: ${name}`);
        return;
      } catch (error) {
        if (!/FileAlreadyExists/.test(remoteClassName(error) ?? '') || attempt === 1000) throw error;
      }
    }
  }

  async deleteCheckpoints(how: 'all' | 'old'): Promise<void> {
    if ((await statusAt(this.#fs, this.#root)) === undefined) return;
    const oldest = this.#shell.host.clock.wallMs() - this.#ownMinutes() * MINUTE;
    for (const status of await childrenOf(this.#fs, this.#root)) {
      const name = status.path.toString('utf8');
      if (name === 'Current') continue;
      const path = `${this.#root}/${name}`;
      const at = checkpointTime(name);
      if (at === undefined) this.#shell.log(POLICY, `Unexpected item in trash: ${path}. Ignoring.`);
      else if (how === 'all' || at < oldest) {
        await this.#fs.call('delete', { src: path, recursive: true });
        this.#shell.log(POLICY, `Deleted trash checkpoint: ${path}`);
      }
    }
  }

  async #rename(src: string, dst: string, moveToTrash: boolean): Promise<void> {
    await this.#fs.call('rename2', { src, dst, overwriteDest: false, ...(moveToTrash ? { moveToTrash } : {}) });
  }
}

/** Names count, not letters: `/user/ann/.Trash2` is no part of the trash, nor `/user/a` the home of `ann`. */
function isWithin(path: string, top: string): boolean {
  return path === top || path.startsWith(top === '/' ? top : `${top}/`);
}
