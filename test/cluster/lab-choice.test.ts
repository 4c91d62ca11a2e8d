/** A Compose file that the user names is used or refused, and one that halab finds is left out with a warning. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { chooseForLab } from '../../src/cluster/lab-choice.js';
import { bookTopology } from '../../src/cluster/plan/default-topology.js';
import { ownFiles } from '../drill/file/own-files.js';

const services = (count: number, service: string): string =>
  `services:\n${Array.from({ length: count }, (_, index) => `  s${index}: ${service}\n`).join('')}`;

test.each([
  ['the limit on YAML file size', `${services(1, '{image: a}')}# ${'x'.repeat(300_000)}\n`],
  ['the limit on hosts', services(246, '{image: a}')],
  ['the limit on containers', services(5, '{image: a, scale: 245}')],
  ['compose.yaml: line 2', 'services:\n  a: b: c'],
])('%s', (problem, text) => {
  const { conf } = ownFiles();
  const file = join(conf, 'compose.yaml');
  writeFileSync(file, text);
  for (const topology of [conf, bookTopology(), undefined])
    expect(() => chooseForLab([file], topology, undefined, {})).toThrow(problem);
  expect(chooseForLab(true, conf, undefined, {}).projects).toEqual([]);
});
