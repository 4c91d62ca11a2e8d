/**
 * `hdfs oiv` and `hdfs oev` beside Hadoop's own: the same command lines over the same files must give the same output
 * and exit code. One of the images is ours, made of XML, with holes in its tree.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { oev } from '../../src/tools/hadoop/oev/oev.js';
import { oiv } from '../../src/tools/hadoop/oiv/oiv.js';
import { stopAll, tools } from './apache.js';

const given = (name: string): string => fileURLToPath(new URL(`../tools/offline/${name}`, import.meta.url));
const work = mkdtempSync(join(tmpdir(), 'halab-offline-'));
afterAll(async () => {
  await stopAll();
  rmSync(work, { recursive: true, force: true });
});

const CLASSES = {
  oiv: 'org.apache.hadoop.hdfs.tools.offlineImageViewer.OfflineImageViewerPB',
  oev: 'org.apache.hadoop.hdfs.tools.offlineEditsViewer.OfflineEditsViewer',
} as const;

interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly err: string;
  readonly file: string;
}

const noHost = (): never => expect.unreachable('no network is needed');

/** Without what log4j and stack traces add. */
const comparable = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !/^\d{4}-\d\d-\d\d [\d:,]+ (WARN|ERROR|INFO)|^\tat |^\t\.\.\. \d+ more/.test(line))
    .filter((line) => !/^(Caused by: )?(java|org)\.[\w.$]+(: |$)|^SLF4J: /.test(line))
    // Hadoop's has no words for a file that ends too soon.
    .map((line) =>
      line.replace(/(?<=Exiting: |EXITING ON ERROR: )(null|java.io.EOFException|the file ends .*)$/, 'END'),
    )
    .join('\n');

/** What a line wrote into its file, which goes. */
function written(at: number): string {
  const path = join(work, `out${at}`);
  const text = existsSync(path) ? readFileSync(path, 'latin1') : '';
  rmSync(path, { force: true });
  return text;
}

test('the same lines say the same', async () => {
  const xml = readFileSync(given('fsimage.xml'), 'utf8');
  writeFileSync(join(work, 'whole.xml'), xml);
  // A file and a directory are gone; the entries that name them are not.
  const holes = xml
    .replace(/<inode><id>16391<.*<\/inode>\n/, '')
    .replace(/<inode><id>16393<.*<\/inode>\n/, '')
    .replace('<numInodes>20<', '<numInodes>18<');
  writeFileSync(join(work, 'holes.xml'), holes);
  for (const name of ['whole', 'holes']) {
    const words = ['-p', 'ReverseXML', '-i', join(work, `${name}.xml`), '-o', join(work, name)];
    expect(await oiv(words, { out: () => {}, err: expect.unreachable }, noHost)).toBe(0);
  }
  const edits = readFileSync(given('edits'));
  writeFileSync(join(work, 'torn'), edits.subarray(0, edits.length - 7));
  writeFileSync(join(work, 'text'), 'no image');
  const lines = [
    'oiv',
    'oiv -h',
    'oiv --help',
    'oiv -h -i x',
    'oiv foo',
    'oiv -p XML',
    'oiv -i GIVEN/fsimage -p foo',
    'oiv -i WORK/none -p XML',
    'oiv -i WORK/text -p XML',
    'oiv -i WORK/text -p Delimited',
    'oiv -i WORK/text -p DetectCorruption',
    'oiv -i WORK/text -p FileDistribution',
    'oiv -i GIVEN/fsimage -p XML -o WORK/none/out',
    'oiv -i GIVEN/fsimage -p XML -o WORK/out',
    'oiv -i WORK/whole -p XML',
    'oiv -i WORK/holes -p xml',
    'oiv -i GIVEN/fsimage -p Delimited',
    'oiv -i GIVEN/fsimage -p Delimited -delimiter , -sp -o WORK/out',
    'oiv -i GIVEN/fsimage -p Delimited -delimiter || -t WORK/temp',
    'oiv -i WORK/holes -p Delimited',
    'oiv -i GIVEN/fsimage -p DetectCorruption',
    'oiv -i WORK/holes -p DetectCorruption',
    'oiv -i WORK/holes -p DetectCorruption -delimiter , -o WORK/out',
    'oiv -i GIVEN/fsimage -p FileDistribution',
    'oiv -i GIVEN/fsimage -p FileDistribution -maxSize 100 -step 10',
    'oiv -i GIVEN/fsimage -p FileDistribution -maxSize 100 -step 1 -format -o WORK/out',
    'oiv -i GIVEN/fsimage -p FileDistribution -step x',
    'oiv -i GIVEN/fsimage -p Web -addr foo',
    'oev',
    'oev -h',
    'oev -i GIVEN/edits',
    'oev -i GIVEN/edits -o WORK/out -p foo',
    'oev -i GIVEN/edits -o WORK/out',
    'oev -i GIVEN/edits -o WORK/out -v -p stats',
    'oev -i GIVEN/edits -o WORK/out -f -p xml',
    'oev -i GIVEN/edits -o WORK/out -p binary',
    'oev -i GIVEN/edits.xml -o WORK/out -p xml',
    'oev -i GIVEN/edits.xml -o WORK/out -p binary',
    'oev -i WORK/none -o WORK/out',
    'oev -i WORK/text -o WORK/out',
    'oev -i WORK/torn -o WORK/out -p stats',
    'oev -i WORK/torn -o WORK/out -p stats -r',
  ];
  const cases = lines.map((line, at) => {
    const text = line.replaceAll('WORK/out', join(work, `out${at}`)).replaceAll('WORK', work);
    const [tool, ...words] = text.replaceAll('GIVEN/', given('')).split(' ');
    return { tool: tool as keyof typeof CLASSES, words };
  });
  const ours: Outcome[] = [];
  for (const [at, { tool, words }] of cases.entries()) {
    const said = { out: '', err: '' };
    const console = { out: (text: string) => void (said.out += text), err: (text: string) => void (said.err += text) };
    const code = await (tool === 'oiv' ? oiv : oev)(words, console, noHost);
    ours.push({ code, ...said, file: written(at) });
  }
  const answers = await tools(
    '-',
    cases.map(({ tool, words }) => ({ words: [CLASSES[tool], ...words] })),
    { classpath: 'hadoop' },
  );
  const theirs = answers.map(({ code, stdout, stderr }, at) => ({
    code: code!,
    out: stdout,
    err: stderr,
    file: written(at),
  }));
  const table = (outcomes: readonly Outcome[]): unknown[] =>
    lines.map((line, at) => {
      const { code, out, err, file } = outcomes[at]!;
      return { line, code, out: comparable(out), err: comparable(err), file: comparable(file) };
    });
  expect(table(ours)).toEqual(table(theirs));
});
