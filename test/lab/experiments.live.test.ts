/**
 * Runs the commands of lab/guide/experiments.md in order, on the running lab that `npm start` leaves. A command must
 * print what its comment quotes, and exit with the code that the comment gives, or else with 0.
 */
import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { DrillResult } from '../../src/index.js';
import { codeBlocks, readPage } from './pages.js';
import { commandsOf, createReader } from './reader.js';

const { shell, interrupted, labDir, json, roles, nameNodes, cleanUp } = createReader();
afterAll(cleanUp);

const LAB = 'book';

async function epochs(): Promise<{ zooKeeper: number; journal: number; active: string }> {
  const all = await roles(LAB);
  const active = all.find(({ haState }) => haState === 'ACTIVE');
  const zooKeeper = all.filter(({ kind }) => kind === 'zookeeper').map(({ epoch }) => Number(epoch ?? 0));
  return { zooKeeper: Math.max(...zooKeeper), journal: Number(active.epoch), active: active.id };
}

/** What the text below the commands claims, by the command after which it must be true. */
const CLAIMS: Readonly<Record<string, (perform: () => Promise<void>) => Promise<void>>> = {
  'halab kill-active --target zkfc': async (perform) => {
    await perform();
    const { client, failovers } = await json<DrillResult>('show', 'latest');
    expect(client.longestOutageMs).toBeLessThan(failovers[0].times.totalMs);
  },
  'halab kill-active --target zk-leader': async (perform) => {
    const { zooKeeper, ...before } = await epochs();
    await perform();
    const after = await epochs();
    expect(after).toMatchObject(before);
    expect(after.zooKeeper).toBeGreaterThan(zooKeeper);
    expect(before.journal).toBeGreaterThan(0);
  },
  'halab hdfs dfs -mkdir /d': async (perform) => {
    await perform();
    expect(await nameNodes(LAB)).toEqual(['dead', 'dead']);
  },
  'halab check --wait 5': async (perform) => {
    await perform();
    expect(await nameNodes(LAB)).toEqual(['dead', 'STANDBY']);
  },
};

async function perform(command: string, comment: string): Promise<void> {
  const seconds = /Ctrl-C after (\d+) s/.exec(comment)?.[1];
  if (seconds !== undefined) return expect(await interrupted(command, Number(seconds) * 1000), command).toBe(true);
  const { code, out, err } = await shell(command);
  const context = `${command}\n${out}${err}`;
  expect(code, context).toBe(Number(/exits with (\d+)/.exec(comment)?.[1] ?? 0));
  const unwrapped = `${out}${err}`.replace(/\s+/g, ' ');
  for (const [, quoted] of comment.matchAll(/"([^"]+)"/g)) expect(unwrapped, context).toContain(quoted);
}

test('every experiment shows what the page says, and leaves the lab healthy', async () => {
  const sections = readPage('lab/guide/experiments.md')
    .split(/^## /m)
    .map((text) => ({ isExperiment: /^\d+\. /.test(text), lines: codeBlocks(text, 'sh').flatMap(commandsOf) }));
  expect(sections.filter(({ isExperiment, lines }) => isExperiment && lines.length > 0)).toHaveLength(10);
  const commands = sections.flatMap(({ lines }) => lines.map(({ command }) => command));
  expect(commands).toEqual(expect.arrayContaining(Object.keys(CLAIMS)));

  await shell('export PATH="$PWD/lab/bin:$PATH"');
  await perform('halab up && halab hdfs dfs -put README.md /', '');
  for (const { isExperiment, lines } of sections) {
    for (const { command, comment } of lines) {
      const step = (): Promise<void> => perform(command, comment);
      await (CLAIMS[command]?.(step) ?? step());
    }
    if (isExperiment) expect((await roles(LAB)).map(({ state }) => state)).toEqual(Array(13).fill('running'));
  }
  expect(readdirSync(dirname(labDir(LAB))).sort()).toEqual([LAB, 'runs']);
  await perform('halab up', '"Profile production Web UI"');
  expect((await shell('halab hdfs dfs -ls -C /')).out).toBe('/README.md\n');
});
