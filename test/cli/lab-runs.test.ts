/** Which recordings the commands show for a lab, and the reports of several rounds. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { ownedFile, stateDir } from '../../src/cluster/state/state-dir.js';
import { openRecording, type RecordingOptions } from '../../src/recorder/recording.js';
import type { RoundRow } from '../../src/recorder/run-file.js';
import type { RunResult } from '../../src/report/result.js';
import { rowOf } from '../../src/report/rounds.js';
import { killActive } from '../report/samples.js';
import { halab } from '../tools/said.js';

let state = '';
beforeEach(() => {
  state = mkdtempSync(join(tmpdir(), 'halab-lab-runs-'));
  vi.stubEnv('XDG_STATE_HOME', state);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(state, { recursive: true, force: true });
});

const inHome = (...names: string[]): string => join(state, 'halab', ...names);

function makeLab(name: string, createdMs?: number): string {
  const dir = inHome(name);
  mkdirSync(dir, { recursive: true });
  writeFileSync(stateDir(dir).labFile, '{}');
  writeFileSync(ownedFile(dir), JSON.stringify({ version: 1, paths: [], createdMs }));
  return dir;
}

async function record(where: RecordingOptions, changes: Partial<RunResult> = {}) {
  const given = { ...killActive.result, ...changes };
  const recording = await openRecording(inHome('runs'), given, where);
  for (const entry of killActive.entries) recording.append(entry);
  const result = { ...given, id: recording.id };
  await recording.finish(result);
  await recording.close();
  return result;
}

const listed = async (...words: string[]): Promise<string[]> =>
  JSON.parse((await halab('runs', '--json', ...words)).out).map(({ id }) => id);

describe('a run belongs to its lab', () => {
  test.each(['show', 'show kill-active', 'dash --replay latest', 'compare latest latest', 'runs --remove latest'])(
    '%s does not take the run of another lab',
    async (line) => {
      const { id } = await record({ lab: makeLab('trial', 1) });
      makeLab('live', 1);
      const { code, out, err } = await halab(...line.split(' '), '--name', 'live');
      expect([code, out, err]).toEqual([2, '', expect.stringContaining('halab runs --all')]);
      expect(await listed('--name', 'trial')).toEqual([id]);
    },
  );

  test('each lab lists its own, and an id opens any', async () => {
    const ofBook = await record({ lab: makeLab('book') });
    const ofTrial = await record({ lab: makeLab('trial', 1) });
    const drill = await record({ lab: '/tmp/halab-private' }, { drill: 'plain' });
    const named = await record({ labName: 'trial' }, { drill: 'named' });
    expect((await listed()).sort()).toEqual([ofBook.id, drill.id].sort());
    expect((await listed('--name', 'trial')).sort()).toEqual([ofTrial.id, named.id].sort());
    expect(await listed('--all')).toHaveLength(4);
    expect(await halab('show', ofTrial.id)).toMatchObject({ code: 0, err: expect.stringContaining('to lab trial') });
  });

  test.each([
    ['was wiped', () => rmSync(inHome('book'), { recursive: true })],
    ['was wiped and created again', () => makeLab('book', Date.now() + 1)],
  ])('the run of a lab that %s opens only by its id', async (_what, wipe) => {
    const { id } = await record({ lab: makeLab('book', 1) });
    wipe();
    expect([await listed(), (await halab('show')).code]).toEqual([[], 2]);
    expect((await halab('runs', '--all')).out).toContain('book (wiped)');
    expect((await halab('show', id)).out).toMatch(/^PASSED/);
  });
});

describe('a report covers all rounds', () => {
  /** A negative outage stands for a round that failed. */
  async function recordRounds(outages: readonly number[], of = outages.length): Promise<readonly RoundRow[]> {
    const rows: RoundRow[] = [];
    const series = `series-${Math.random()}`;
    for (const ms of outages) {
      const client = { ...killActive.result.client, longestOutageMs: Math.abs(ms) };
      const round = { series, number: rows.length + 1, of, from: 'nn1', earlier: [...rows] };
      const result = await record({}, { client, round, verdict: ms < 0 ? 'failed' : 'passed' });
      rows.push(rowOf({ ...result, client }, 'nn1'));
    }
    return rows;
  }
  const reports = async (run: string): Promise<string[]> => {
    const texts = [];
    for (const flags of [[], ['--markdown', '-'], ['--html', '-'], ['--junit', '-']])
      texts.push((await halab('show', run, ...flags)).out);
    return texts;
  };

  test('in every format, whichever round is named', async () => {
    const [other] = await recordRounds([100, 200]);
    const rows = await recordRounds([700, 900, 500]);
    for (const run of ['latest', rows[0].id]) {
      for (const report of await reports(run)) {
        expect(report).toMatch(/Median outage 700 ms|median outage<\/dt><dd>700 ms/);
        for (const part of ['3 rounds', '500 ms to 900 ms', ...rows.map(({ id }) => id)])
          expect(report).toContain(part);
        expect(report).not.toMatch(new RegExp(`${other.id}(?!-)`));
      }
      const { series } = JSON.parse((await halab('show', run, '--json')).out);
      expect(series).toMatchObject({
        verdict: 'passed',
        outageMs: { median: 700, least: 500, most: 900 },
        rounds: rows,
      });
    }
  });

  test('an earlier round that failed fails the report, also after its recording was removed', async () => {
    const [failed] = await recordRounds([-700, 900, 500]);
    await halab('runs', '--remove', failed.id);
    const [text, markdown, html, junit] = await reports('latest');
    expect(text).toMatch(/^FAILED {2}Median outage 700 ms in 3 rounds/);
    expect(markdown).toContain('**❌ failed** · Median outage 700 ms');
    expect(html).toContain('<title>failed: ');
    expect(junit).toMatch(/<testcase name="round 1".*\n *<failure/);
  });

  test('rounds that did not run make it incomplete', async () => {
    await recordRounds([700, 900], 5);
    const [text, , , junit] = await reports('latest');
    expect(text).toMatch(/^INCOMPLETE .* in 2 of 5 rounds/);
    expect(junit).toContain('<error type="incomplete" message="2 of 5 rounds ran">');
  });
});
