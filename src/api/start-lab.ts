/** `startLab`: a private lab for a test or a program. */
import { SCRIPT_MODES } from '../base/user-script.js';
import type { Consent } from '../cluster/script-review.js';
import { PROFILES } from '../config/profile.js';
import { checkChoice } from './arguments.js';
import { clientEnvironment } from './client-environment.js';
import { millisecondsOf } from './faults.js';
import { openPrivateLab, type PrivateLabOptions } from './private-lab.js';
import { runningLab } from './running-lab.js';
import type { Environment, RunningLab, StartLabOptions } from './types.js';
import { replacedLines } from '../base/replaced-keys.js';
import { chosenProfile } from '../cluster/plan/plan.js';
import { replacedInLab } from '../cluster/replaced-by-profile.js';

const START_TIMEOUT = '2m';

/** A test runner's own Node options would be applied to every process of the lab. */
export function defaultEnvironment(): Environment {
  const { NODE_OPTIONS: _options, NODE_V8_COVERAGE: _coverage, ...rest } = process.env;
  return rest;
}

export async function startLab(given: StartLabOptions = {}): Promise<RunningLab> {
  const options: StartLabOptions = Object.fromEntries(
    Object.entries(given).filter(([, value]) => value !== null && value !== undefined),
  );
  const { profile, scripts = 'stub' } = options;
  if (profile !== undefined) checkChoice('profile', profile, PROFILES);
  return startLabWith({ timeout: START_TIMEOUT, ...options }, { mode: checkChoice('scripts', scripts, SCRIPT_MODES) });
}

/** `startLab` with the caller's own way to decide about scripts, and to choose the lab's name and addresses. */
export async function startLabWith(
  options: StartLabOptions & Pick<PrivateLabOptions, 'name' | 'oneAddress'>,
  consent: Partial<Consent>,
): Promise<RunningLab> {
  const { topology, profile, dir, name, oneAddress, env = defaultEnvironment(), signal } = options;
  signal?.throwIfAborted();
  const limitMs = options.timeout === undefined ? undefined : millisecondsOf(options.timeout, 'timeout');
  const warnings: string[] = [];
  const notice = (text: string): void => void warnings.push(text);
  const owned = await openPrivateLab({
    topology,
    profile,
    shape: options,
    endpoints: options,
    runtimes: options,
    onProgress: options.onProgress,
    signal,
    dir,
    name,
    oneAddress,
    allowOtherUsers: options.allowOtherUsers,
    env,
    notice,
    consent: { warn: notice, ...consent },
  });
  try {
    const { active } = await owned.start({ wait: 'active', promotes: true, limitMs, signal });
    const { fields, line } = await (await import('../predict/not-rehearsed.js')).reviewFiles(
      owned.lab,
      owned.described,
    );
    if (line !== undefined) notice(line);
    const { plan } = owned.lab;
    warnings.push(...replacedLines(chosenProfile(plan), replacedInLab(plan)));
    signal?.throwIfAborted();
    return runningLab(owned, {
      env: clientEnvironment(owned.lab, owned.described, options.env ?? process.env, active),
      warnings: [...owned.warnings, ...warnings],
      gaps: fields,
      signal,
    });
  } catch (error) {
    await owned.stop();
    throw error;
  }
}
