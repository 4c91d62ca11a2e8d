/** What an operator may collect of a simulated run's logs, and what happened in the period of that collection. */
import { diceOf } from '../../oracle/dice.mjs';

interface Log {
  readonly name: string;
  readonly text: string;
}

interface Entry {
  readonly role: string;
  readonly wallMs: number;
  readonly event?: { readonly type: string; readonly target?: string; readonly to?: string };
}

/** No daemon need notice the loss of a host sooner: twice the default session timeout. */
const NOTICE_MS = 20_000;

const timeOf = (record: string): number => Date.parse(`${record.slice(0, 23).replace(' ', 'T').replace(',', '.')}Z`);
const recordsOf = (text: string): string[] => text.split(/^(?=\d{4}-\d\d-\d\d )/m).filter(Boolean);

/** Some of the logs, from the start or from a later time, until the end or an earlier time. */
export function drawCollection(logs: readonly Log[], seed: number, index: number): Log[] {
  const dice = diceOf(seed, 100 + index);
  const times = logs.flatMap(({ text }) => recordsOf(text).map(timeOf));
  const [firstMs, lastMs] = [Math.min(...times), Math.max(...times)];
  const fromMs = dice.chance(0.6) ? firstMs : firstMs + dice.below(10_000);
  const toMs = dice.chance(0.3) ? lastMs : fromMs + dice.below(lastMs - fromMs);
  const share = dice.pick([0.2, 0.5, 0.8]);
  // Without the NameNodes' logs, the answer is easy.
  const hasNameNodes = dice.chance(0.5);
  const isInPeriod = (record: string): boolean => fromMs <= timeOf(record) && timeOf(record) <= toMs;
  return logs
    .filter(({ name }) => dice.chance(share) || (hasNameNodes && name.startsWith('nn')))
    .map(({ name, text }) => ({ name, text: recordsOf(text).filter(isInPeriod).join('') }))
    .filter(({ text }) => text !== '');
}

/** The simulator's first failover, or loss of the active NameNode, between the first and the last record. */
export function troubleIn(logs: readonly Log[], entries: readonly Entry[]): Entry | undefined {
  const times = logs.flatMap(({ text }) => recordsOf(text).map(timeOf));
  const [fromMs, toMs] = [Math.min(...times), Math.max(...times)];
  let active: string | undefined;
  return entries.find(({ role, wallMs, event }) => {
    if (event?.type === 'HaStateChanged' && event.to === 'ACTIVE') {
      const isFailover = active !== undefined;
      active = role;
      return isFailover && fromMs < wallMs && wallMs < toMs;
    }
    const ended = event?.type === 'RoleKilled' ? event.target : role;
    const isLoss = ['RoleKilled', 'RoleStopped', 'HaStateChanged'].includes(event?.type ?? '') && ended === active;
    return isLoss && fromMs < wallMs && wallMs + NOTICE_MS < toMs;
  });
}
