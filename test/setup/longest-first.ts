/** Orders and shards the test files by their durations, which `.ci/run --record` stores. */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification, type Vitest } from 'vitest/node';
import durations from './durations.json' with { type: 'json' };

/** Seconds by file, for each mode of `.ci/run`. */
type Durations = Readonly<Record<'gate' | 'full', Readonly<Record<string, number>>>>;

/** The record omits files that take less than a second. */
const UNLISTED_SECONDS = 0.2;

/** Gives each file, from the longest on, to the shard that has the least work so far. */
export function balanced<T>(longestFirst: readonly T[], count: number, secondsOf: (file: T) => number): T[][] {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, files: [] as T[] }));
  for (const file of longestFirst) {
    const lightest = shards.reduce((a, b) => (b.seconds < a.seconds ? b : a));
    lightest.seconds += secondsOf(file);
    lightest.files.push(file);
  }
  return shards.map(({ files }) => files);
}

export class LongestFirst extends BaseSequencer {
  readonly #record: Durations;

  constructor(ctx: Vitest, record: Durations = durations) {
    super(ctx);
    this.#record = record;
  }

  readonly #secondsOf = ({ moduleId, project }: TestSpecification): number => {
    const { gate, full } = this.#record;
    const file = relative(this.ctx.config.root, moduleId);
    // `config.mode` does not follow `--mode`. This variable is what the tests read.
    const isGate = project.config.env.TESTS_MODE === 'gate';
    const [own, other] = isGate ? [gate, full] : [full, gate];
    return own[file] ?? other[file] ?? UNLISTED_SECONDS;
  };

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((a, b) => this.#secondsOf(b) - this.#secondsOf(a) || (a.moduleId < b.moduleId ? -1 : 1));
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard;
    return balanced(await this.sort(files), count, this.#secondsOf)[index - 1];
  }
}
