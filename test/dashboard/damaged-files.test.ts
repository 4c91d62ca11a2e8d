/** Generated damage to each of a lab's files: its readers name the file, and never report that nothing has happened. */
import { appendFileSync, mkdirSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DamageList } from '../../src/base/file-damage.js';
import { followReports } from '../../src/cluster/diagnosis/role-reports.js';
import { openLogs } from '../../src/cluster/process/logs.js';
import { EventFiles } from '../../src/cluster/runtime/events.js';
import { recordFaultChange } from '../../src/cluster/state/fault-history.js';
import { keepOutages } from '../../src/cluster/state/outage-log.js';
import { readLabOutages } from '../../src/dashboard/sources/lab-outages.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { outagesHtml } from '../../src/report/html-outages.js';
import { outagesText } from '../../src/report/outages.js';
import * as the from '../account/sequences.js';
import { killActive } from '../report/samples.js';
import { Keyboard } from './keyboard.js';
import { labFiles } from './lab-files.js';

const ROLES = ['nn1', 'nn2', 'zkfc1', 'zkfc2'];
const LOG_LINE = '2026-01-31 12:00:00,000 INFO a.B: a line\n';

/** nn1 is killed, and nn2 takes over. */
function failedOver() {
  const files = labFiles();
  const lab = { ...files.lab, startedAt: 0 };
  const start = (role) => [the.event(10, 'lab', 'RoleLaunched', { target: role }), the.started(20, role)];
  files.write(ROLES.map(start), the.takeover(100, 1, 7n), the.killed(5000, 'nn1'), the.takeover(6000, 2, 8n));
  recordFaultChange(lab, [], [{ id: 'f1', fault: the.cut('dn1'), sinceMs: 1000, untilMs: 2000 }]);
  keepOutages(lab, [
    {
      ...{ nameservice: 'ns', observer: 'run', startMs: 4990, durationMs: 1200, durationFrom: 'writer', isOver: true },
      ...{ from: 'nn1', to: 'nn2', cause: 'nn1 killed', failoverCause: 'nn1 killed', prolongedBy: [] },
    },
  ]);
  mkdirSync(join(lab.dir, 'logs'));
  for (const role of ROLES) writeFileSync(join(lab.dir, `logs/${role}.log`), LOG_LINE.repeat(3));
  return { ...files, lab };
}

const edited = (edit) => (path) => writeFileSync(path, edit(readFileSync(path, 'latin1')), 'latin1');
const replaced = (create) => (path) => {
  rmSync(path);
  create(path);
};

const OF_ANY_FILE = {
  zeroed: edited((text) => '\0'.repeat(text.length)),
  'zeroed up to its last newline': edited((text) => `${'\0'.repeat(text.length - 1)}\n`),
  'zeroed in the middle': edited((text) => `${text.slice(0, 20)}${'\0'.repeat(9)}${text.slice(29)}`),
  // Unlike a file without permissions, a link to itself is also unreadable for root.
  unreadable: replaced((path) => symlinkSync(path, path)),
  'a directory': replaced(mkdirSync),
};
const OF_RECORDS = {
  ...OF_ANY_FILE,
  'preceded by garbage': edited((text) => `\xff\xfe garbage\n${text}`),
  'followed by JSON that is no record': edited((text) => `${text}{"wallMs":"soon"}\n`),
  'replaced by a word': edited(() => 'garbage'),
  'cut at its start': edited((text) => text.slice(5)),
  'cut within a line that has an end': edited((text) => `${text.slice(0, -9)}\n`),
};
const LOSSES = { missing: rmSync, emptied: truncateSync, 'cut within its first line': (path) => truncateSync(path, 9) };

const EVENT_FILES = ['lab', ...ROLES].map((role) => `events/${role}.ndjson`);
const casesOf = (names, kinds) => names.flatMap((name) => Object.entries(kinds).map((kind) => [name, ...kind]));

function pathsReportedBy(read) {
  const damage = new DamageList();
  read(damage.report);
  return damage.all.map(({ path }) => path);
}

test('intact files are not reported', async () => {
  const { lab } = failedOver();
  expect(await readLabOutages(lab, [])).toMatchObject({ outages: [{ outage: { to: 'nn2' } }], damage: [] });
  expect(pathsReportedBy((onDamage) => openLogs(lab, { onDamage }).read())).toEqual([]);
});

test.each([
  ...casesOf(EVENT_FILES, { ...OF_RECORDS, ...LOSSES }),
  ...casesOf(['events/faults.jsonl', 'events/outages.jsonl'], OF_RECORDS),
])('the list of outages names %s if it is %s', async (name, _, damage) => {
  const { lab } = failedOver();
  const path = join(lab.dir, name);
  damage(path);
  const list = await readLabOutages(lab, []);
  expect(list.damage.map((each) => each.path)).toEqual([path]);
  for (const shown of [list, { ...list, outages: [] }])
    for (const text of [outagesText(shown), outagesHtml('', shown)]) {
      expect(text).toContain(path);
      expect(text).not.toContain('No outage');
    }
});

test('the list of outages names a file that ends before the last start of its role', async () => {
  const { lab, write, fileOf } = failedOver();
  write(the.event(9000, 'lab', 'RoleLaunched', { target: 'nn1' }));
  expect((await readLabOutages(lab, [])).damage).toMatchObject([{ path: fileOf('nn1'), kind: 'missing' }]);
  write(the.killed(9010, 'nn1'));
  expect((await readLabOutages(lab, [])).damage).toEqual([]);
});

test.each(casesOf(['events/lab.ndjson', 'events/zkfc2.ndjson'], OF_RECORDS))(
  'the readers of the dashboard, the API, status and check name %s if it is %s',
  (name, _, damage) => {
    const { lab } = failedOver();
    const path = join(lab.dir, name);
    damage(path);
    const readers = [
      (onDamage) => new EventFiles(lab.dir, { onDamage }).read(),
      (onDamage) => new EventFiles(lab.dir, { onDamage, sinceMs: 0 }).read(),
      (onDamage) => followReports(lab, onDamage)(),
    ];
    expect(readers.map(pathsReportedBy)).toEqual(readers.map(() => [path]));
  },
);

test('a summary remembers that its file was damaged', () => {
  const { lab, fileOf, write } = failedOver();
  appendFileSync(fileOf('zkfc2'), 'garbage\n');
  write(Array.from({ length: 1000 }, (_, index) => the.joined(7000 + index, 'zkfc2')));
  const read = () => pathsReportedBy((onDamage) => new EventFiles(lab.dir, { onDamage }).read());
  expect([read(), read()]).toEqual([[fileOf('zkfc2')], [fileOf('zkfc2')]]);
});

test.each(casesOf(['logs/zkfc1.log'], { ...OF_ANY_FILE, missing: rmSync }))(
  'the reader of logs names %s if it is %s, and reads the others',
  (name, _, damage) => {
    const { lab } = failedOver();
    damage(join(lab.dir, name));
    const found = new DamageList();
    const lines = openLogs(lab, { onDamage: found.report }).read();
    expect(found.all.map(({ path }) => path)).toEqual([join(lab.dir, name)]);
    expect(lines.filter(({ role }) => role === 'nn1')).toHaveLength(3);
  },
);

const LINE = JSON.stringify({ wallMs: 7000, role: 'nn2', type: 'RoleStarted', config: { a: { b: '{"c' } } });

test('a line that was cut is no damage, also if the next process has appended to it', async () => {
  const { lab, fileOf, write, listed } = failedOver();
  const intact = readFileSync(fileOf('nn2'), 'utf8');
  for (let length = 1; length <= LINE.length; length++) {
    writeFileSync(fileOf('nn2'), intact + LINE.slice(0, length));
    expect((await readLabOutages(lab, [])).damage, `${length} bytes`).toEqual([]);
    write(the.safeMode(8000, 'nn2', 'manual'));
    expect((await readLabOutages(lab, [])).damage, `${length} bytes`).toEqual([]);
    expect(await listed()).toContain('8000 null nn2 was put in safe mode');
  }
});

test('the Outages and Logs views name the damage', () => {
  const damage = [{ path: '/lab/a', kind: 'unreadable', detail: 'cannot be read' }];
  const result = { ...killActive.result, client: undefined, outages: undefined };
  const scene = new ReplaySource({ result, entries: [], damage }).scene();
  const keyboard = new Keyboard({ ...scene, logDamage: [{ ...damage[0], path: '/lab/b' }] });
  keyboard.press('8');
  expect(keyboard.text).toMatch(/Whether an outage has occurred is unknown\.\n \/lab\/a: cannot be read/);
  keyboard.press('6');
  expect(keyboard.text).toContain('/lab/b: cannot be read');
});
