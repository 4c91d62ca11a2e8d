/** `halab run --drill NAME... -- COMMAND`: tests a client against drills and reports the results. */
import { writeFile } from 'node:fs/promises';
import { testClient } from '../../api/client-test.js';
import type { Profile } from '../../config/profile.js';
import { clientTestText, clientTestXml, outcomeText } from '../../report/client-test-text.js';
import type { ScriptOptions } from '../../tools/shared/script-consent.js';
import { Exit, notice, print, printJson } from '../../tools/shared/terminal.js';
import { interruptible } from '../interrupt.js';
import { shapeOf, type ShapeOptions } from '../shape-options.js';
import { checkDestinations } from '../../explain/output/destinations.js';
import { clearJunit } from '../text-output.js';
import { secondsOf } from './up.js';

export interface RunDrillsOptions extends ScriptOptions, ShapeOptions {
  readonly drill: readonly string[];
  readonly skip?: readonly string[];
  readonly expectFail?: readonly string[];
  readonly topology?: string;
  readonly profile?: Profile;
  readonly dir?: string;
  /** Seconds. */
  readonly timeout?: string;
  readonly json?: boolean;
  readonly junit?: string;
}

/** Resolves with 0 if the command survived every drill, apart from expected failures. */
export async function runDrills(command: readonly string[], options: RunDrillsOptions): Promise<number> {
  const { drill: drills, topology, profile, scripts, dir, timeout, json, junit } = options;
  const timeoutMs = timeout === undefined ? undefined : secondsOf(timeout);
  checkDestinations({ junit });
  await clearJunit(junit);
  const result = await interruptible((signal) =>
    testClient(command, {
      drills,
      topology,
      profile,
      scripts,
      dir,
      timeoutMs,
      signal,
      shape: shapeOf(options),
      skip: options.skip,
      expectFail: options.expectFail,
      env: process.env,
      onStart: ({ name, title }) => notice(`${name}: ${title}`),
      onResult: (each) => notice(`  ${outcomeText(each)}`),
      onNotice: (text) => notice(`halab: ${text}`),
    }),
  );
  if (json === true) printJson(result);
  else print(`\n${clientTestText(result)}`);
  if (junit !== undefined) await writeFile(junit, clientTestXml(result));
  return result.passed ? Exit.OK : Exit.FAILED;
}
