/** Watches the dashboard's panel during a run, and finds lines that contradict each other or the faults in force. */
import { sleep } from '../../../src/host/host.js';
import { SimScreen } from '../../dashboard/sim-screen.js';

export const WRITER_PAUSE_MS = 100;
const SAMPLE_MS = 1500;
const SIZE = { width: 160, height: 48 };

const CONTRADICTIONS = [
  [/(\w+) still holds the lock/, (zkfc) => new RegExp(`${zkfc} (noticed|gave up|left the election)`)],
  [/No failover (is under way|can proceed)/, () => /is waiting for \w+ to (become active|fence)|Failing over/],
  [/(Failing) over/, () => /Held up by|Waiting for ZooKeeper to elect|failed (once|\d+ times)/],
  [/zkfc(\d) took the lock/, (number) => new RegExp(`The promotion of nn(?!${number})`)],
  [/(\w+) timed out waiting for the JournalNodes/, () => /noticed the failure/],
  [/(\w+) stayed active/, () => /Failover \w+ →|held up (detect|expire|elect|fence|recover)/],
];

export const contradictionsIn = (text) =>
  CONTRADICTIONS.flatMap(([statement, denialOf]) => {
    const said = statement.exec(text);
    const denied = said && denialOf(said[1]).exec(text);
    return denied ? `"${said[0]}" beside "${denied[0]}":\n${text}` : [];
  });

/** Pass `listener` and `watch` to `runOutages`. */
export function panelWatcher() {
  const [screen, panels] = [new SimScreen(), []];
  let isWatching = true;
  const panelOf = () =>
    screen.text({ size: SIZE }).replace(/^[\s\S]*?\n(?=─ [A-Z].*\n)(?!─ Timeline)|─ Timeline[\s\S]*/g, '');
  async function watch(arena) {
    await screen.watch(arena);
    screen.startWriter({ next: () => sleep(arena.clock, WRITER_PAUSE_MS) });
    const sample = async () => {
      for (; isWatching; await sleep(arena.clock, SAMPLE_MS)) panels.push(panelOf());
    };
    void sample();
    return () => {
      isWatching = false;
      return screen.stop();
    };
  }
  const listener = { onEvent: (event) => screen.onEvent(event), onFault: (fault) => screen.onFault(fault) };
  return { listener, watch, panels, screen };
}
