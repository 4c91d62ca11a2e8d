/** `halab runs`, `show`, `compare` and `dash --replay`, as a shell meets them: on recordings, without a lab. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openRecording } from '../../src/recorder/recording.js';
import type { RunResult } from '../../src/report/result.js';
import { hostile, killActive, type Sample } from '../report/samples.js';
import { halab as halabAnywhere, type Said } from '../tools/said.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-shown-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const halab = (...words: string[]): Promise<Said> => halabAnywhere(...words, '--dir', dir);

async function record({ result, entries }: Sample): Promise<string> {
  const recording = await openRecording(join(dir, 'runs'), result);
  for (const entry of entries) recording.append(entry);
  await recording.finish({ ...result, id: recording.id });
  await recording.close();
  return recording.id;
}

test('nothing recorded yet', async () => {
  expect(await halab('runs')).toMatchObject({ code: 0, out: '', err: expect.stringContaining('nothing is recorded') });
  expect(await halab('show')).toMatchObject({ code: 2, err: expect.stringContaining('no run "latest"') });
});

describe('recorded runs', () => {
  let first: string;
  let second: string;
  beforeAll(async () => {
    first = await record(killActive);
    second = await record(hostile);
  });

  test('are listed, newest first', async () => {
    const { code, out } = await halab('runs');
    expect(code).toBe(0);
    const lines = out.trim().split('\n');
    expect(lines[0]).toMatch(/^RUN +DRILL +MODE +VERDICT +OUTAGE +TOOK +WHEN$/);
    expect(lines[1]).toMatch(new RegExp(`^${second} +hostile +sim 42 +failed +1.05 s +60 s +\\d{4}-`));
    expect(lines[2]).toMatch(new RegExp(`^${first} +kill-active +live +passed +420 ms +1.65 s +\\d{4}-`));
    const listed = JSON.parse((await halab('runs', '--json')).out) as unknown[];
    expect(listed[0]).toMatchObject({
      id: second,
      state: 'finished',
      verdict: 'failed',
      longestOutageMs: 1050,
      seed: 42,
    });
  });

  test('are shown: as text, JSON, entries', async () => {
    expect((await halab('show', 'kill-active')).out).toMatch(/^PASSED {2}Outage 420 ms - SIGKILL/);
    const json = JSON.parse((await halab('show', second, '--json')).out) as RunResult;
    expect(json).toMatchObject({ state: 'finished', notes: [], id: second, client: { longestOutageMs: 1050 } });
    const lines = (await halab('show', first, '--entries')).out.trim().split('\n');
    expect(lines).toHaveLength(killActive.entries.length);
    expect(lines.some((line) => /"session":"\d+"/.test(line))).toBe(true);
  });

  test('as files; several go into one JUnit file, and into no other', async () => {
    const at = (name: string): string => join(dir, name);
    const wrote = await halab(
      'show',
      'latest',
      '--html',
      at('a.html'),
      '--markdown',
      at('a.md'),
      '--junit',
      at('a.xml'),
    );
    expect(wrote).toMatchObject({ code: 0, out: '' });
    expect(readFileSync(at('a.html'), 'utf8')).toMatch(/^<!doctype html>/);
    expect(readFileSync(at('a.md'), 'utf8')).toMatch(/^# A title/);
    expect((await halab('show', first, second, '--junit', '-')).out.match(/<testsuite /g)).toHaveLength(2);
    expect(await halab('show', first, second)).toMatchObject({ code: 2 });
    expect(await halab('show', first, second, '--html', at('b.html'))).toMatchObject({ code: 2 });
    expect(await halab('show', 'latest', '--html', at('none/b.html'))).toMatchObject({
      code: 2,
      err: expect.stringContaining(at('none/b.html')),
    });
  });

  test('are compared', async () => {
    const { code, out } = await halab('compare', 'kill-active', 'hostile');
    expect(code).toBe(0);
    expect(out).toMatch(/^SLOWER {2}Outage 420 ms (→|->) 1\.05 s - \+630 ms \(\+150 %\)\n/);
    expect(await halab('compare', 'kill-active')).toMatchObject({ code: 2 });
  });

  test('are replayed, here as lines', async () => {
    expect((await halab('dash', '--replay', 'kill-active', '--lines')).out).toContain('active nn1   lock holder nn1');
    expect(await halab('dash', '--replay', 'latest', '--speed', 'fast')).toMatchObject({ code: 2 });
    expect(await halab('dash', '--speed', '4')).toMatchObject({
      code: 2,
      err: expect.stringContaining('--replay RUN'),
    });
  });

  test('one that did not end, one whose entries are damaged, one that cannot be read at all', async () => {
    const open = await openRecording(join(dir, 'runs'), { ...killActive.result, drill: 'unended' });
    open.append({
      kind: 'step',
      wallMs: killActive.result.startedAtMs + 500,
      role: 'drill',
      index: 0,
      phase: 'begun',
      text: 'kill',
    });
    await expect.poll(async () => (await halab('show', 'unended')).out).toContain('0.500 s  kill: not done');
    expect((await halab('show', 'unended')).out).toMatch(/^RUNNING .*\nnote: the run is still in progress/);
    const report = async (format: string) => (await halab('show', 'unended', `--${format}`, '-')).out;
    expect(await report('markdown')).toContain('**⏳ running**');
    expect(await report('html')).toMatch(/<title>running: .*class="badge running">running</s);
    expect(await report('junit')).toMatch(/errors="0" skipped="1".*name="verdict" value="running"/s);
    expect((await halab('compare', first, 'unended')).out).toMatch(/^B {2}running /m);
    await open.close();
    expect(await report('junit')).toMatch(/errors="1" skipped="0".*name="verdict" value="unfinished"/s);
    expect((await halab('show', 'unended')).out).toContain('its process ended before the run did');
    expect((await halab('runs')).out).toMatch(/unended +live +unfinished/);

    rmSync(join(dir, 'runs', second, 'entries', 'CURRENT'));
    const shown = await halab('show', second);
    expect(shown.code).toBe(0);
    expect(shown.out).toMatch(/note: .*damaged recording: .*CURRENT is missing.*rm -r /);

    writeFileSync(join(dir, 'runs', second, 'run.json'), '{');
    const refused = await halab('show', second);
    expect(refused).toMatchObject({ code: 1, out: '', err: expect.stringContaining('damaged recording') });
    expect((await halab('runs')).out).toMatch(new RegExp(`${second} +- +- +damaged`));
    expect(await halab('runs', '--remove', second, 'unended')).toMatchObject({ code: 0 });
    expect((await halab('runs')).out.trim().split('\n')).toHaveLength(2);
  });
});
