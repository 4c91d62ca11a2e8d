/** Orders and shards the test files by their durations, which `.ci/run --record` stores. */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import durations from './durations.json' with { type: 'json' };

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
  readonly #secondsOf = ({ moduleId }: TestSpecification): number => {
    const { root, mode } = this.ctx.config;
    const file = relative(root, moduleId);
    return (mode === 'gate' ? undefined : durations.full[file]) ?? durations.gate[file] ?? UNLISTED_SECONDS;
  };

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((a, b) => this.#secondsOf(b) - this.#secondsOf(a) || (a.moduleId < b.moduleId ? -1 : 1));
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard;
    return balanced(await this.sort(files), count, this.#secondsOf)[index - 1];
  }
}
