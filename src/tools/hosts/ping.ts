/** The options, timing and output of iputils' ping, over a network that is a function. */
import { LabError } from '../../base/errors.js';
import { readOptions } from './options.js';

export interface PingRequest {
  readonly name: string;
  readonly count: number;
  readonly intervalMs: number;
  /** The wait for a reply after the last request. */
  readonly timeoutMs: number;
  readonly deadlineMs: number;
  readonly bytes: number;
  readonly isQuiet: boolean;
  readonly isNumeric: boolean;
}

export interface PingWorld {
  readonly address: string;
  /** The round-trip time of a request that is sent now. Undefined if it gets no reply. */
  echo(): number | undefined;
  /** Resolves with false if the user interrupts the wait. */
  wait(ms: number): Promise<boolean>;
  print(line: string): void;
}

const OPTIONS = 'count,c= interval,i= timeout,W= deadline,w= size,s= ttl,t= quiet,q numeric,n ipv4,4';
const ICMP_HEADER = 8;
const IP_HEADER = 20;
/** A smaller packet has no room for the time at which it was sent. */
const MIN_TIMED_BYTES = 16;

/** Throws LabError `USAGE`. */
export function pingRequest(argv: readonly string[]): PingRequest {
  const options = readOptions(argv, { honoured: OPTIONS });
  const [name, ...others] = options.operands;
  const unknown = options.unknown[0] ?? argv.find((word) => /^--./.test(word));
  if (unknown !== undefined || name === undefined || others.length > 0)
    throw new LabError('USAGE', `for a lab host, ${unknown ?? 'anything but one destination'} is not supported`, {
      remedy: 'The options are -4, -c, -i, -n, -q, -s, -t, -w and -W.',
    });
  const number = (option: string, form: RegExp): number | undefined => {
    const text = options.last(option);
    if (text !== undefined && !form.test(text)) throw new LabError('USAGE', `invalid argument: '${text}'`);
    return text === undefined ? undefined : Number(text);
  };
  const [positive, whole, decimal] = [/^0*[1-9]\d*$/, /^\d+$/, /^(\d+\.?\d*|\.\d+)$/];
  // All hosts are one hop away, so any TTL is enough.
  number('ttl', positive);
  return {
    name,
    count: number('count', positive) ?? Infinity,
    intervalMs: Math.max(2, (number('interval', decimal) ?? 1) * 1000),
    timeoutMs: (number('timeout', decimal) ?? 10) * 1000 || Infinity,
    deadlineMs: (number('deadline', whole) ?? 0) * 1000 || Infinity,
    bytes: number('size', whole) ?? 56,
    isQuiet: options.has('quiet'),
    isNumeric: options.has('numeric'),
  };
}

/** Resolves with the exit code. */
export async function ping(request: PingRequest, { address, echo, wait, print }: PingWorld): Promise<number> {
  const { name, count, intervalMs, timeoutMs, deadlineMs, bytes } = request;
  const [hasDeadline, isTimed] = [deadlineMs < Infinity, bytes >= MIN_TIMED_BYTES];
  const from = request.isNumeric || name === address ? address : `${name} (${address})`;
  const pending: { sequence: number; tripMs: number; atMs: number }[] = [];
  const trips: number[] = [];
  let [nowMs, sent, endMs] = [0, 0, deadlineMs];
  print(`PING ${name} (${address}) ${bytes}(${bytes + ICMP_HEADER + IP_HEADER}) bytes of data.`);
  while (trips.length < count) {
    // With a deadline, the count is that of the replies.
    const sendMs = hasDeadline || sent < count ? sent * intervalMs : Infinity;
    const [reply] = pending.sort((a, b) => a.atMs - b.atMs);
    const nextMs = Math.min(sendMs, reply?.atMs ?? Infinity, endMs);
    if (!(await wait(nextMs - nowMs)) || nextMs === endMs) break;
    nowMs = nextMs;
    if (reply?.atMs === nowMs) {
      pending.shift();
      trips.push(reply.tripMs);
      const time = isTimed ? ` time=${timeText(reply.tripMs)} ms` : '';
      if (!request.isQuiet)
        print(`${bytes + ICMP_HEADER} bytes from ${from}: icmp_seq=${reply.sequence} ttl=64${time}`);
      continue;
    }
    const tripMs = echo();
    sent++;
    if (tripMs !== undefined) pending.push({ sequence: sent, tripMs, atMs: nowMs + tripMs });
    if (sent === count && !hasDeadline)
      endMs = nowMs + (trips.length === 0 ? timeoutMs : Math.max(2 * largest(trips), intervalMs));
  }
  const loss = Number(((100 * (sent - trips.length)) / sent).toPrecision(6));
  const time = Math.round((sent - 1) * intervalMs);
  print(`\n--- ${name} ping statistics ---`);
  print(`${sent} packets transmitted, ${trips.length} received, ${loss}% packet loss, time ${time}ms`);
  print(isTimed && trips.length > 0 ? tripsText(trips) : '');
  return trips.length === 0 || (hasDeadline && count < Infinity && trips.length < count) ? 1 : 0;
}

const timeText = (ms: number): string => ms.toFixed(ms < 1 ? 3 : ms < 10 ? 2 : ms < 100 ? 1 : 0);
const largest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b));
const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;

function tripsText(trips: readonly number[]): string {
  const average = mean(trips);
  const deviation = Math.sqrt(mean(trips.map((ms) => (ms - average) ** 2)));
  const figures = [trips.reduce((a, b) => Math.min(a, b)), average, largest(trips), deviation];
  return `rtt min/avg/max/mdev = ${figures.map((ms) => ms.toFixed(3)).join('/')} ms`;
}
