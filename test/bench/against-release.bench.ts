/**
 * This checkout against another built one, in alternating rounds: the time and memory (PSS) of `halab up`, the times of
 * `halab sim` and `halab predict`, the size of the course page, and the page's time to an active NameNode. It fails if
 * a median is more than a tenth worse, or if one of 100 seeds of a scenario has other events.
 *
 *   OTHER=CHECKOUT ROUNDS=9 npx vitest run --config test/bench/vitest.config.ts against-release
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../../src/campaign/scenarios.js';
import { launch, openHtml } from '../browser.js';
import { DESKTOP } from '../learn/page/browsing.js';

const { OTHER, ROUNDS = '9' } = process.env;
const MAX_RATIO = 1.1;
const ROOT = join(import.meta.dirname, '../..');
if (OTHER === undefined) throw new Error('Set OTHER to the directory of another built checkout.');

async function up(halab) {
  const home = mkdtempSync(join(tmpdir(), 'halab-bench-'));
  const run = (...args) => execa(halab, [...args, '--dir', join(home, 'lab')], { env: { XDG_STATE_HOME: home } });
  try {
    const beganMs = performance.now();
    await run('up');
    const upMs = performance.now() - beganMs;
    return { upMs, upMb: JSON.parse((await run('status', '--json')).stdout).pssKb / 1024 };
  } finally {
    await run('down', '--wipe');
    rmSync(home, { recursive: true });
  }
}

/** The wall time, and the CPU time of all threads. */
async function timed(halab, ...args) {
  const { stderr } = await execa('bash', ['-c', 'TIMEFORMAT="%R %U %S"; time "$@"', 'bash', halab, ...args]);
  const [wallMs, userMs, systemMs] = stderr
    .split('\n')
    .at(-1)
    .split(' ')
    .map((seconds) => 1000 * seconds);
  return { wallMs, cpuMs: userMs + systemMs };
}

async function seedResults(root) {
  const { stdout } = await execa(join(root, 'lab/bin/halab'), ['sim', '--seeds', '1..100', '--json'], { lines: true });
  const results = stdout.map((line) => ({ ...JSON.parse(line), tookMs: undefined }));
  return Object.fromEntries(results.map((result) => [`${result.scenario} ${result.seed}`, result]));
}

async function openCourse(halab, browser) {
  const { stdout: html } = await execa(halab, ['learn', '--html', '-', '--lang', 'en']);
  const page = await openHtml(browser, html, DESKTOP);
  const isActive = `document.querySelector('.status').textContent.startsWith('nn1 is the active') && performance.now()`;
  // The page's policy forbids the eval that waitForFunction uses.
  const pageMs = await page.evaluate(
    `new Promise((resolve) => setInterval(() => { const ms = ${isActive}; if (ms) resolve(ms); }, 5))`,
  );
  await page.close();
  return { pageKb: Buffer.byteLength(html) / 1000, pageMs };
}

/**
 * The medians of each figure, for this checkout and the other, and the median of the rounds' ratios, which does not
 * drift with the machine's speed. The first round fills caches and is not counted.
 */
async function compare(measure) {
  const sides = [ROOT, OTHER].map((root) => ({ root, results: [] }));
  for (let round = 0; round <= Number(ROUNDS); round++)
    for (const { root, results } of sides) results.push(await measure(join(root, 'lab/bin/halab')));
  const rows = Object.keys(sides[0].results[0]).map((figure) => {
    const [ours, other] = sides.map(({ results }) => results.slice(1).map((result) => result[figure]));
    const ratio = Number(median(ours.map((value, round) => value / other[round])).toFixed(3));
    return { figure, ours: Math.round(median(ours)), other: Math.round(median(other)), ratio };
  });
  console.table(rows);
  return rows.filter(({ ratio }) => !(ratio <= MAX_RATIO));
}

const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];

test('halab up is at most a tenth slower or larger', async () => {
  expect(await compare(up)).toEqual([]);
});

test('halab sim is at most a tenth slower', async () => {
  expect(await compare((halab) => timed(halab, 'sim'))).toEqual([]);
});

test('halab predict is at most a tenth slower', async () => {
  expect(await compare((halab) => timed(halab, 'predict', join(ROOT, 'configs/book')))).toEqual([]);
});

test('seeds give the same events', async () => {
  const ours = await seedResults(ROOT);
  expect(Object.keys(ours)).toHaveLength(100 * Object.keys(SCENARIOS).length);
  expect(ours).toEqual(await seedResults(OTHER));
});

test('the course page is at most a tenth slower or larger', async () => {
  const browser = await launch();
  try {
    expect(await compare((halab) => openCourse(halab, browser))).toEqual([]);
  } finally {
    await browser.close();
  }
});
