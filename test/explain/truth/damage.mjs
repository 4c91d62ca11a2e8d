// Damages a case's logs as their collection does. Each kind maps logs to logs; `offsetMs` is the true clock offset.
import { diceOf } from '../../oracle/dice.mjs';

const STAMP = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d),(\d{3})/gm;
const OFFSETS_MS = [5000, 20_000, 47_000, 300_000, 3_600_000, 8 * 3_600_000];

/** One of the victims is always a NameNode's or a ZKFC's log, because those matter most. */
function victimsOf(logs, dice) {
  const shuffled = dice.shuffle(logs);
  return new Set([shuffled.find(({ name }) => /^(nn|zkfc)/.test(name)), ...shuffled.slice(0, dice.below(4))]);
}

function cut(log, dice) {
  const lines = log.text.split('\n');
  const at = log.firstLine - 1 + dice.below(lines.length - log.firstLine + 1);
  if (dice.chance(0.5)) return { ...log, text: `${lines.slice(0, at).join('\n')}\n` };
  return { ...log, firstLine: 1, text: lines.slice(at).join('\n') };
}

const shift = (log, offsetMs) => ({
  ...log,
  offsetMs,
  text: log.text.replace(STAMP, (_, day, time, fraction) =>
    new Date(Date.parse(`${day}T${time}.${fraction}Z`) + offsetMs).toISOString().replace(/T(.*)\.(.*)Z/, ' $1,$2'),
  ),
});

const DAMAGES = {
  intact: (logs) => logs,
  /** Up to four logs are missing. */
  removed: (logs, dice, victims = victimsOf(logs, dice)) => logs.filter((log) => !victims.has(log)),
  /** Up to four logs begin or end at a random line of the case. */
  cut: (logs, dice, victims = victimsOf(logs, dice)) => logs.map((log) => (victims.has(log) ? cut(log, dice) : log)),
  /** The clock of one host is wrong by 5 s to 8 h. */
  shifted(logs, dice) {
    const { host } = dice.pick(logs);
    const offsetMs = dice.pick(OFFSETS_MS) * dice.pick([1, -1]);
    return logs.map((log) => (log.host === host ? shift(log, offsetMs) : log));
  },
};

export const DAMAGE_NAMES = Object.keys(DAMAGES);
export const damaged = ({ seed, logs }, name) => DAMAGES[name](logs, diceOf(seed, 5 + DAMAGE_NAMES.indexOf(name)));
