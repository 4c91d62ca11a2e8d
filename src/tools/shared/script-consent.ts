/** How the commands of `halab` obtain the user's decision about scripts: by `--scripts`, or by asking once. */
import { basename } from 'node:path';
import type { ScriptMode, UserScript } from '../../base/user-script.js';
import type { Consent } from '../../cluster/script-review.js';
import { scriptKey } from '../../cluster/state/script-choice.js';
import { ask, canAsk } from './question.js';
import { notice } from './terminal.js';

export interface ScriptOptions {
  readonly scripts?: ScriptMode | undefined;
}

/** Each run of a drill has its own copy of an env file, so its name and statements identify it. */
const questionKey = (script: UserScript): string =>
  JSON.stringify(script.kind === 'env-file' ? [basename(script.command), script.unevaluated] : scriptKey(script));

/** One answer about the same scripts serves every lab that is opened with the result, as in a repeated drill. */
export function consentOf({ scripts }: ScriptOptions = {}): Consent {
  const answers = new Map<string, Promise<ScriptMode>>();
  const askOnce = (found: readonly UserScript[]): Promise<ScriptMode> => {
    const key = found.map(questionKey).join();
    const answer = answers.get(key) ?? ask(found);
    answers.set(key, answer);
    return answer;
  };
  return { mode: scripts, ask: canAsk() ? askOnce : undefined, warn: (text) => notice(`halab: warning: ${text}`) };
}
