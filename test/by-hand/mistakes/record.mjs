/**
 * Performs cases on Apache's daemons, and stores the results in apache/. It needs root, a JDK, Maven and the programs
 * of the runbooks' bed.
 *
 *   node lab/setup.mjs && node test/by-hand/mistakes/record.mjs DIR [--jobs 4] [--again] SEED|FROM-TO...
 *
 * DIR keeps the jars and a transcript of each case with all logs. A case that has a transcript is only summarized,
 * unless --again is given.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import '../../setup/compiled-imports.mjs';

const { withHosts } = await import('./bed/hosts.mjs');
const { Installation } = await import('./bed/installation.mjs');
const { perform } = await import('./bed/perform.mjs');
const { summarize } = await import('./bed/summarize.mjs');
const { digestOf, draw } = await import('./draw.mjs');
const { resultFile } = await import('./recorded.mjs');

const { values: options, positionals } = parseArgs({
  options: { jobs: { type: 'string', default: '4' }, again: { type: 'boolean' } },
  allowPositionals: true,
});
const [directory, ...ranges] = positionals;
if (ranges.length === 0 || !ranges.every((it) => /^\d+(-\d+)?$/.test(it)) || !/^[1-9]\d*$/.test(options.jobs)) {
  console.error('Usage: node test/by-hand/mistakes/record.mjs DIR [--jobs 4] [--again] SEED|FROM-TO...');
  process.exit(2);
}
const seeds = ranges.flatMap((range) => {
  const [from, to = from] = range.split('-').map(Number);
  return Array.from({ length: to - from + 1 }, (_, n) => from + n);
});

const installation = new Installation(resolve(directory));
const transcripts = join(directory, 'transcripts');

/** The correct procedure tests the bed, and loads the classes for the archives. */
async function prepare(hosts) {
  const { clients, daemons } = await perform(draw(0), hosts);
  const failed = [...Object.values(clients).filter(({ exit }) => exit !== 0), ...daemons.filter((it) => !it.isRunning)];
  if (failed.length > 0) throw new Error(`The correct procedure failed:\n${failed[0].output ?? failed[0].log}`);
  installation.makeArchives(Object.values(hosts));
}

async function record(seed) {
  const began = Date.now();
  const drawn = draw(seed);
  const file = join(transcripts, `${seed}-${digestOf(drawn)}.json`);
  if (options.again || !existsSync(file))
    writeFileSync(file, JSON.stringify(await withHosts(installation, (hosts) => perform(drawn, hosts))));
  const result = summarize(drawn, JSON.parse(readFileSync(file, 'utf8')));
  writeFileSync(resultFile(seed), `${JSON.stringify(result)}\n`);
  console.log(`seed ${seed}: ${Math.round((Date.now() - began) / 1000)} s${result.settled ? '' : ', not settled'}`);
}

mkdirSync(transcripts, { recursive: true });
installation.install();
if (!installation.hasArchives) await withHosts(installation, prepare);
await Promise.all(
  Array.from({ length: Number(options.jobs) }, async () => {
    while (seeds.length > 0) await record(seeds.shift());
  }),
);
