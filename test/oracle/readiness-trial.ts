/** One trial of the readiness oracle: inject faults, observe, kill the active NameNode, and try to write. */
import { inCase } from './cases.js';
import { killActive, LIMIT_MS, PROMPT_MS, timeToWrite } from './takeover.js';

const promisesTakeover = (verdict) => verdict === 'ready' || verdict === 'at-risk';

/** `assess` is the model under test. */
export function trial(seed, assess) {
  const promotions = [];
  const onEvent = ({ type, to, role }) => type === 'HaStateChanged' && to === 'ACTIVE' && promotions.push(role);
  return inCase(
    seed,
    async ({ arena, injectFaults }) => {
      const faults = await injectFaults();
      const state = await arena.observe();
      const { verdict } = assess(arena.map, state);
      await killActive(arena, promotions);
      const tookMs = await timeToWrite(arena, promisesTakeover(verdict) ? LIMIT_MS : PROMPT_MS);
      return { seed, faults, map: arena.map, state, verdict, tookMs };
    },
    { listeners: [{ onEvent }] },
  );
}

/** `at-risk` promises a takeover, and `ready` a prompt one. */
export const brokePromise = ({ verdict, tookMs }) =>
  promisesTakeover(verdict) && tookMs > (verdict === 'ready' ? PROMPT_MS : LIMIT_MS);

export const isFalseAlarm = ({ verdict, tookMs }) => verdict === 'not-ready' && tookMs <= PROMPT_MS;
