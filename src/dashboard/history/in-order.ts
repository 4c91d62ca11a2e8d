/**
 * Folds what is known about one nameservice in the order of time. Each process reports through a file of its own, so an
 * event can arrive after its consequences. Those are then folded again.
 */
import { foldEntry, foldObservation, type Observation } from '../../account/account.js';
import { foldOutages } from '../../account/outages.js';
import type { Account } from '../../account/state.js';
import type { Entry, OperationFact } from '../../recorder/entry.js';
import { withAcks, type Service } from './clients.js';
import type { Tally } from './load.js';

type Input =
  | Entry
  | { readonly kind: 'probe'; readonly wallMs: number; readonly state: Observation }
  | {
      readonly kind: 'acks';
      readonly wallMs: number;
      readonly tally: Tally;
      readonly operation: OperationFact | undefined;
    };

export interface OrderedService extends Service {
  /** The latest inputs, each with the state before it. */
  readonly recent?: readonly { readonly input: Input; readonly before: Service }[];
}

/** An input that is later than this is folded when it arrives, as after a step of the clock. */
const LATE_MS = 3000;
const KEPT_INPUTS = 256;

export function foldInput(service: Service, input: Input): Service {
  if (input.kind === 'acks') return withAcks(service, input.tally, input.operation);
  const { account: before } = service;
  const account = input.kind === 'probe' ? foldObservation(before, input.state) : foldEntry(before, input);
  return withAccount(service, account, input.wallMs);
}

/** `account` is what the entry at `atMs` has made of the service's. */
export const withAccount = (service: Service, account: Account, atMs: number): Service =>
  account === service.account
    ? service
    : { ...service, account, outages: foldOutages(service.outages, service.account, account, atMs) };

function append({ recent = [], ...before }: OrderedService, input: Input): OrderedService {
  const kept = recent.slice(-KEPT_INPUTS).filter((each) => each.input.wallMs > input.wallMs - LATE_MS);
  return { ...foldInput(before, input), recent: [...kept, { input, before }] };
}

export function foldInOrder(service: OrderedService, input: Input): OrderedService {
  const { recent = [] } = service;
  const at =
    1 + recent.findLastIndex(({ input: { wallMs } }) => wallMs <= input.wallMs || wallMs > input.wallMs + LATE_MS);
  const later = recent.slice(at);
  const start = later[0] === undefined ? service : { ...later[0].before, recent: recent.slice(0, at) };
  return [input, ...later.map((each) => each.input)].reduce(append, start);
}
