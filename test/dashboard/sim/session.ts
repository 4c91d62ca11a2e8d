/** A simulated dashboard for tests. */
import * as fc from 'fast-check';
import { onTestFinished } from 'vitest';
import { simCommand } from '../../../src/api/sim-commands.js';
import { bookTopology } from '../../../src/cluster/plan/default-topology.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { renderFrame } from '../../../src/dashboard/frame.js';
import { SimSource } from '../../../src/dashboard/sim/source.js';
import { initialState } from '../../../src/dashboard/state.js';
import { plainText } from '../../../src/dashboard/text.js';

const drafts = {};

/** It is paused, and stops with the test. */
export async function open({ profile = 'production', ...options } = {}, onEnd = onTestFinished) {
  drafts[profile] ??= draftPlan(bookTopology(), { profile });
  const drafted = await drafts[profile];
  const source = await SimSource.open({ drafted, seed: 1, paused: true, runCommand: simCommand, ...options });
  onEnd(() => source.stop());
  return source;
}

export function screenOf(source, view = 'Overview', size = { width: 80, height: 24 }) {
  const frame = renderFrame({ ...initialState(source.scene(view), size), view });
  return frame.map((line) => plainText(line).trimEnd()).join('\n');
}

export const wait = (source, ms) => source.seek(source.time.atMs + ms);

/** Runs a command line or its words, and lets time pass until it has ended. */
export async function run(source, line) {
  const outcome = source.run(typeof line === 'string' ? line.split(' ') : line);
  await source.arrived();
  while (source.time.isBusy) await wait(source, 100);
  return outcome;
}

/** Each step is a command line or a number of milliseconds to wait. */
export async function perform(source, steps) {
  for (const step of steps) await (typeof step === 'number' ? wait(source, step) : run(source, step));
}

export function play(source, ...plays) {
  for (const each of plays) source.play(each);
  return source.arrived();
}

export const anyCommand = fc
  .constantFrom(
    'kill active',
    'kill zk-leader',
    'kill active-zkfc',
    'kill jn:minority',
    'kill m1 --power-loss --for 3s',
    'pause active',
    'pause zk-follower --for 2s',
    'restart standby',
    'stop nn1',
    'heal',
    'expire active-zkfc',
    'net isolate active-host --for 4s',
    'net loss m1 m2 30%',
    'net delay active journalnode 20ms',
    'disk full jn1',
    'haadmin -failover nn1 nn2',
    'hdfs dfs -mkdir /a',
    'kill-active',
    'writer start',
    'writer stop',
    'hold no-active',
  )
  .map((line) => line.split(' '));
