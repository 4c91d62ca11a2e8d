/**
 * Class data sharing: JVMs map an archive of parsed and verified classes, and so start sooner and share that memory.
 * The first JVM of each kind records which classes it loads, and the archive is made from those lists. It is only a
 * cache: a JVM ignores an archive that does not fit it, and a failure here is not an error.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { taskEnvironment } from './jvm-process.js';
import { jvmDir } from '../../state/state-dir.js';
import { TUNING } from './command.js';
import type { Java } from './java.js';
import { cacheDirectory } from './release.js';

const ARCHIVE = 'classes.jsa';
const DUMP_LIMIT_MS = 120_000;

/** The archive of one class path on one Java. */
export class ClassArchive {
  readonly #lab: Lab;
  readonly #java: Java;
  readonly #jars: readonly string[];
  readonly #directory: string;
  /** The directory of the JVM that records, by kind. */
  readonly #recording = new Map<string, string>();

  constructor(lab: Lab, java: Java, jars: readonly string[]) {
    this.#lab = lab;
    this.#java = java;
    this.#jars = jars;
    const files = [java.path, ...jars].map((path) => `${path} ${statSync(path).size} ${statSync(path).mtimeMs}`);
    const hash = createHash('sha256').update([java.version, ...TUNING, ...files].join('\n'));
    this.#directory = join(cacheDirectory(envOf(lab)), 'classes', hash.digest('hex').slice(0, 16));
  }

  /** The options of this role's JVMs. With `mayRecord`, the caller calls `update` once the role has started. */
  optionsFor({ kind, host, id }: PlannedRole, mayRecord: boolean): readonly string[] {
    const archive = join(this.#directory, ARCHIVE);
    const use = existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`] : [];
    const isKnown = use.length > 0 && existsSync(join(this.#directory, `${kind}.list`));
    if (isKnown || !mayRecord || this.#recording.has(kind)) return use;
    const directory = jvmDir(this.#lab.dir, host, id);
    this.#recording.set(kind, directory);
    // One list for each process, which includes the tools that format. The path is relative to the JVM's directory.
    return [...use, '-XX:DumpLoadedClassList=%p.list'];
  }

  get isOutdated(): boolean {
    return this.#recording.size > 0;
  }

  /** Makes the archive again, with the classes that have been recorded. Resolves with the reason if that failed. */
  async update(signal?: AbortSignal): Promise<string | undefined> {
    const [scratch = ''] = this.#recording.values();
    const [list, fresh] = [join(scratch, 'tmp', 'classes'), join(this.#directory, `${randomUUID()}.new`)];
    try {
      mkdirSync(this.#directory, { recursive: true });
      writeFileSync(fresh, '');
      const recorded = [...this.#recording].map(([kind, directory]) => [kind, classesIn([directory])] as const);
      writeFileSync(list, classesIn([this.#directory, ...this.#recording.values()]));
      await this.#dump(list, fresh, signal);
      renameSync(fresh, join(this.#directory, ARCHIVE));
      for (const [kind, classes] of recorded) {
        writeFileSync(fresh, classes);
        renameSync(fresh, join(this.#directory, `${kind}.list`));
      }
      return undefined;
    } catch (error) {
      if (existsSync(fresh)) rmSync(fresh, { force: true });
      return (error as { shortMessage?: string }).shortMessage?.split(':')[0] ?? (error as Error).message;
    }
  }

  async #dump(list: string, archive: string, signal: AbortSignal | undefined): Promise<void> {
    const { execa } = await import('execa');
    const dump = ['-Xshare:dump', `-XX:SharedClassListFile=${list}`, `-XX:SharedArchiveFile=${archive}`];
    await execa(this.#java.path, [...TUNING, '-Xmx512m', ...dump, '-cp', this.#jars.join(delimiter)], {
      env: taskEnvironment(this.#lab),
      extendEnv: false,
      stdio: 'ignore',
      cleanup: false,
      timeout: DUMP_LIMIT_MS,
      ...(signal && { cancelSignal: signal }),
    });
  }
}

/** The lists in these directories as one. A class's id is valid only within its own list. */
function classesIn(directories: readonly string[]): string {
  const lists = directories.flatMap((directory) =>
    readdirSync(directory).flatMap((name) => (name.endsWith('.list') ? join(directory, name) : [])),
  );
  // A running JVM may be in the middle of the last line. `source:` marks a class of a custom loader.
  const lines = lists.flatMap((list) => readFileSync(list, 'utf8').split('\n').slice(0, -1));
  const usable = lines.filter((line) => /^([\w$/]+( id: \d+)?|@lambda-.*)$/.test(line));
  return `${[...new Set(usable.map((line) => line.replace(/ id: \d+$/, '')))].join('\n')}\n`;
}
