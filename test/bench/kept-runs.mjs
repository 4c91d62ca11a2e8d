// Runs commands of halab that create a lab, and keeps each one's JSON result and logs, so that a series can be resumed.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const root = join(import.meta.dirname, '../..');

export function usage(message) {
  console.error(message);
  process.exit(2);
}

export const seconds = (ms) => (ms === undefined ? '' : `${(ms / 1000).toFixed(1)} s`);

/** The first line of a text, for a Markdown table. */
export const cell = (text) =>
  text
    .split('\n')[0]
    .slice(0, 200)
    .replace(/[\\|<*_`]/g, '\\$&');

const HALAB = 'lab/bin/halab';

const node = (program, ...args) =>
  spawnSync(process.execPath, [join(root, program), ...args], { encoding: 'utf8', maxBuffer: 1 << 28 });

export class KeptRuns {
  #directory;
  #again;
  #untilMs;
  #program;

  /** `again` repeats runs that have a result. No run starts after `minutes`. `program` replaces halab. */
  constructor(directory, { again = false, minutes = Infinity, program = HALAB }) {
    this.#program = program;
    this.#directory = directory;
    this.#again = again;
    this.#untilMs = Date.now() + Number(minutes) * 60_000;
  }

  #resultFile(name, runtime) {
    return resolve(this.#directory, name, `${runtime}.json`);
  }

  stored(name, runtime) {
    const file = this.#resultFile(name, runtime);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  }

  /** Runs `halab ARGS --json --dir LAB`, unless it has a result or the time is up. */
  run(name, runtime, args) {
    if (Date.now() >= this.#untilMs || (!this.#again && this.stored(name, runtime) !== undefined)) return;
    const [lab, kept] = ['lab', runtime].map((each) => resolve(this.#directory, name, each));
    const wipe = () => existsSync(lab) && node(HALAB, 'down', '--wipe', '--dir', lab);
    wipe();
    rmSync(kept, { recursive: true, force: true });
    mkdirSync(kept, { recursive: true });
    const { stdout, stderr, status } = node(this.#program, ...args, '--json', '--dir', lab);
    for (const part of ['logs', 'events', 'lab.json'])
      if (existsSync(join(lab, part)))
        cpSync(join(lab, part), join(kept, part), { recursive: true, preserveTimestamps: true });
    writeFileSync(join(kept, 'stderr.txt'), stderr);
    wipe();
    if (status === null || status > 2) process.exit(status ?? 1);
    const printed = stdout.startsWith('{') ? JSON.parse(stdout) : {};
    const error = printed.error?.message ?? /^halab: (?!warning)(.*)(?![\s\S]*^halab: )/m.exec(stderr)?.[1] ?? stderr;
    const result = printed.verdict === undefined ? { verdict: 'not run', error } : printed;
    writeFileSync(this.#resultFile(name, runtime), `${JSON.stringify(result, null, 2)}\n`);
    console.error(`${name} on ${runtime}: ${result.verdict}`);
  }
}
