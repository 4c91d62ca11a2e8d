/** How the commands of `halab` obtain the user's decision about scripts: by `--scripts`, or by asking once. */
import type { ScriptMode, UserScript } from '../../base/user-script.js';
import type { Consent } from '../../cluster/script-review.js';
import { ask, canAsk } from './question.js';
import { notice } from './terminal.js';

export interface ScriptOptions {
  readonly scripts?: ScriptMode | undefined;
}

/** One answer serves every lab that is opened with the result, such as the repeated runs of a drill. */
export function consentOf({ scripts }: ScriptOptions = {}): Consent {
  let answer: Promise<ScriptMode> | undefined;
  let listed = 0;
  const askOnce = (found: readonly UserScript[]): Promise<ScriptMode> => {
    if (answer === undefined || found.length > listed) [answer, listed] = [ask(found), found.length];
    return answer;
  };
  return { mode: scripts, ask: canAsk() ? askOnce : undefined, warn: (text) => notice(`halab: warning: ${text}`) };
}
