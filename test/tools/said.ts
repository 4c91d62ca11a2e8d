/** `halab` within this process: what it prints, and its exit code. */
import { vi } from 'vitest';
import { main } from '../../src/cli/main.js';

export interface Said {
  readonly code: number | string | undefined;
  readonly out: string;
  readonly err: string;
}

export function halab(...words: string[]): Promise<Said> {
  return saidBy(() => main(words));
}

/** Of anything that speaks through this process and gives its exit code, or sets it. */
export async function saidBy(run: () => Promise<number | void>): Promise<Said> {
  const said = { out: '', err: '' };
  const spies = (['out', 'err'] as const).map((stream) =>
    vi.spyOn(process[`std${stream}`], 'write').mockImplementation((text) => {
      said[stream] += String(text);
      return true;
    }),
  );
  const before = process.exitCode;
  try {
    process.exitCode = undefined;
    const code = await run();
    return { code: code ?? process.exitCode ?? 0, ...said };
  } finally {
    process.exitCode = before;
    for (const spy of spies) spy.mockRestore();
  }
}
