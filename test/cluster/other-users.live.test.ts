/** A lab's ports refuse the machine's other accounts, unless `up` was told otherwise. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { openLab } from '../../src/cluster/lab.js';
import { logFile } from '../../src/cluster/state/state-dir.js';
import { startLab } from '../../src/index.js';
import { answerTo, canSwitchUser, OTHER_UID } from '../other-user.js';
import { LabFixture } from './lab-fixture.js';

const text = 'GET /jmx?qry=none:* HTTP/1.0\r\n\r\n';

test.runIf(canSwitchUser)(
  'every port refuses another account, until the lab is opened',
  async () => {
    const lab = new LabFixture();
    onTestFinished(() => lab.end());
    const up = async (...words) => {
      const { code, out, err } = await lab.halab('up', '--profile', 'fast', '--timeout', '240', ...words);
      expect([code, err]).toEqual([0, '']);
      return out;
    };
    const hosts = () => openLab({ dir: lab.dir, name: undefined }).plan.hosts;
    const page = () => {
      const { address, roles } = hosts()[0];
      return answerTo({ host: address, port: roles.find(({ id }) => id === 'nn1').httpPort, text });
    };

    expect(await up()).not.toContain('Access');
    // An admitted client that says nothing is held.
    for (const { address, roles } of hosts()) {
      const ports = roles.flatMap(({ ports, httpPort = [] }) => [ports, httpPort].flat());
      expect(await Promise.all(ports.map((port) => answerTo({ host: address, port })))).toEqual(ports.map(() => ''));
    }
    const log = readFileSync(logFile(lab.dir, 'nn1'), 'utf8');
    expect(log).toMatch(new RegExp(`uid ${OTHER_UID} .*\`halab up --allow-other-users\``));
    expect(log).not.toContain('ExperimentalWarning');

    expect(await up('--allow-other-users')).toContain('Access     all users');
    expect(await page()).toContain('200 OK');
    await lab.halab('down');
    expect(await up()).toContain('Access     all users');
    expect(await page()).toContain('200 OK');
    await up('--no-allow-other-users');
    expect(await page()).toBe('');

    await up('--allow-other-users');
    await lab.halab('down', '--wipe');
    await up();
    expect(await page()).toBe('');
  },
  300_000,
);

test.runIf(canSwitchUser).each([
  [undefined, /^$/],
  [true, /200 OK/],
])('startLab with allowOtherUsers: %s', async (allowOtherUsers, answer) => {
  const lab = await startLab({ profile: 'fast', dataNodes: 1, allowOtherUsers });
  onTestFinished(() => lab.stop());
  const { hostname, port } = new URL(lab.endpoints.nameNodes[0].webhdfs);
  expect(await answerTo({ host: hostname, port: Number(port), text })).toMatch(answer);
});
