/** Parts that several descriptors have in common. */
import type { Party } from '../fault.js';
import type { Objection } from './kind.js';

interface Latency {
  readonly delayMs: number;
  readonly jitterMs?: number;
}

export const noCheck = (): undefined => undefined;

export const requires = (isValid: boolean, reason: string): Objection | undefined =>
  isValid ? undefined : { code: 'USAGE', reason };

export const checkLatency = ({ delayMs, jitterMs = 0 }: Latency): Objection | undefined =>
  requires(delayMs >= 0 && jitterMs >= 0 && delayMs + jitterMs > 0, 'the delay must be greater than 0');

export const latencyText = ({ delayMs, jitterMs }: Latency): string =>
  `${delayMs}${jitterMs === undefined ? '' : ` ± ${jitterMs}`} ms`;

export const addLatency = <State extends Required<Latency>>(state: State, added: Latency): State => ({
  ...state,
  delayMs: state.delayMs + added.delayMs,
  jitterMs: state.jitterMs + (added.jitterMs ?? 0),
});

/** A fault on roles or hosts, which does not affect their links. */
export const LOCAL = {
  targets: ({ on }: { readonly on: readonly Party[] }, list: (parties: readonly Party[]) => string): string => list(on),
  link: 'none',
} as const;
