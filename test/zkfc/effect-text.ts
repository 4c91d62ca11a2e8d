/** How the effects of the ZKFC's machines read in a trace. */
import { matcherOf } from '../../src/logs/messages/match.js';
import { ZKFC_MESSAGES } from '../../src/logs/messages/zkfc.js';
import { valueText } from '../trace.js';

const match = matcherOf(ZKFC_MESSAGES);

/** The names under which `halab explain` recognizes a log line. */
export const messagesIn = (message: string) => match({ file: 'zkfc.log', line: 1, message }).map(({ name }) => name);

/** Shows a log line only if it is a warning or an error, or if `halab explain` recognizes it. */
export function effectText(effect) {
  if (effect.type !== 'log') return valueText(effect);
  const isRoutine = ['debug', 'info'].includes(effect.level) && messagesIn(effect.message).length === 0;
  return isRoutine ? undefined : `log ${effect.level}: ${effect.message}`;
}
