/** Checks that the ports of a running lab of Apache's daemons refuse web pages and other accounts. */
import { request } from 'node:http';
import { assert, expect } from 'vitest';
import { openLab } from '../../src/cluster/lab.js';
import { portOn } from '../../src/cluster/plan/port-shift.js';
import { answerTo, canSwitchUser } from '../other-user.js';

const ADMIN_PORT = 8080;

function statusOf(host: string, port: number, path: string, headers: Record<string, string>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const asked = request({ host, port, path, headers, agent: false }, (answer) => resolve(answer.resume().statusCode));
    asked.on('error', reject).end();
  });
}

export async function refusesOutsiders(dir: string): Promise<void> {
  const [first] = openLab({ dir, name: undefined }).plan.hosts;
  assert(first);
  const { name, address, roles } = first;
  for (const { id, kind, ports, httpPort } of roles) {
    const [port, path] =
      kind === 'zookeeper' ? [portOn(first, ADMIN_PORT), '/commands/ruok'] : [httpPort, '/jmx?qry=a:b=c'];
    if (port !== undefined) {
      const foreign = [{ Host: 'page.invalid' }, { Origin: 'http://page.invalid' }, { 'Sec-Fetch-Site': 'cross-site' }];
      const statuses = [{}, { Host: name }, ...foreign].map((headers) => statusOf(address, port, path, headers));
      expect(await Promise.all(statuses), id).toEqual([200, 200, 403, 403, 403]);
    }
    if (!canSwitchUser) continue;
    // An admitted client that says nothing is held.
    const answers = [ports[0], port ?? []].flat().map((each) => answerTo({ host: address, port: each }));
    expect((await Promise.all(answers)).join(''), id).toBe('');
  }
}
