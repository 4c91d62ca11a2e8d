/** The plays by the names that `halab recipe` knows. */
import { election, lock, plainElection, sharedLock } from './holding.js';
import { balance, barrier, doubleBarrier, membership, registry } from './meeting.js';
import { configuration, naming, publish, queue } from './passing.js';
import type { Play } from './play.js';

export const PLAYS = {
  election,
  'plain-election': plainElection,
  lock,
  'shared-lock': sharedLock,
  queue,
  barrier,
  'double-barrier': doubleBarrier,
  naming,
  publish,
  configuration,
  registry,
  membership,
  balance,
} as const satisfies Record<string, Play>;

export type PlayName = keyof typeof PLAYS;
export const PLAY_NAMES = Object.keys(PLAYS) as readonly PlayName[];
