/** The incidents recorded on Apache's cluster, and shortcuts for diagnosing text. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose } from '../../../src/explain/diagnose.js';
import { readLogs } from '../../../src/explain/input/read-logs.js';
import { FRAGMENTS } from '../../../src/logs/messages/fragments.js';

const root = join(import.meta.dirname, '../fixtures');

export const filesOf = (name, which = /./) =>
  readdirSync(join(root, name, 'logs'))
    .filter((file) => which.test(file))
    .map((file) => ({ name: file, text: readFileSync(join(root, name, 'logs', file), 'utf8') }));

/** Those with the times of an independent monitor. */
export const recordings = readdirSync(root)
  .filter((name) => existsSync(join(root, name, 'truth.json')))
  .map((name) => ({
    name,
    truth: JSON.parse(readFileSync(join(root, name, 'truth.json'), 'utf8')).incident,
    files: filesOf(name),
  }));

export const read = async (files) => (await readLogs(files, { fragments: FRAGMENTS })).logs;
export const analyze = async (files) => diagnose(await read(files));
export const causesOf = ({ incidents }) => incidents.map(({ trigger, obstacle }) => `${trigger}/${obstacle}`);

/** The causes that an analysis names although they are not the true ones. */
export const wrongCauses = ({ incidents }, truth) =>
  incidents.flatMap((incident) =>
    ['trigger', 'obstacle']
      .filter((part) => truth === null || ![truth[part], 'cannot-tell', null].includes(incident[part]))
      .map((part) => `${part} ${incident[part]}`),
  );

export const shifted = ({ name, text }, ms) => ({
  name,
  text: text.replace(/^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d),(\d{3})/gm, (_, day, time, fraction) =>
    new Date(Date.parse(`${day}T${time}.${fraction}Z`) + ms)
      .toISOString()
      .replace('T', ' ')
      .replace('.', ',')
      .slice(0, -1),
  ),
});
