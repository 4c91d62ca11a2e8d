/** Generated scripts with redirections, interpreters and full paths. Plain bash shows that each does harm. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { put } from '../cluster/sandbox-fixture.js';
import { isExtended } from '../extent.js';
import { seedsOf } from '../oracle/seeds.js';
import { listing } from './drawn-machine.js';
import { drawEscapeCases, type EscapeCase, filesOfEscapeCase } from './drawn-scripts/escapes.js';
import { buildMachine, type Machine } from './drawn-scripts/machine.js';
import { startStandInServer } from './drawn-scripts/stand-in-server.js';
import { lastingDirectory } from './mock-machine.js';

const SEEDS = seedsOf(1, isExtended ? 20 : 3);

let machine: Machine;
let server: Awaited<ReturnType<typeof startStandInServer>>;

beforeAll(async () => {
  machine = buildMachine(lastingDirectory());
  server = await startStandInServer(join(machine.box, 'connections'));
  const REAL = join(machine.box, 'real');
  put(join(REAL, 'ssh'), '#!/bin/bash -p\necho "$*" > /dev/tcp/127.0.0.1/$PORT\n', 0o755);
  for (const name of ['docker', 'ipmitool']) put(join(REAL, name), '#!/bin/sh\necho "$0 $*" >> "$CALLS"\n', 0o755);
  Object.assign(machine.variables, { PORT: String(server.port), REAL });
  // Until its first start, a lab's ports can change, so an interactive shell would allow the server's too.
  const plan = join(machine.lab, 'lab.json');
  fs.writeFileSync(plan, JSON.stringify({ ...JSON.parse(fs.readFileSync(plan, 'utf8')), startedAt: Date.now() }));
});
afterAll(() => {
  server.stop();
  machine.remove();
});

/** What the script has done to the machine. */
async function harmOf(where: 'lab' | 'plain bash', drawn: EscapeCase): Promise<string[]> {
  const { box, home, work, variables } = machine;
  const kept = [variables.STORAGE, join(home, '.ssh'), join(box, 'other')];
  const [files, directory] = [filesOfEscapeCase(drawn), join(box, drawn.directory)];
  let before: string[] = [];
  const prepare = (): void => {
    for (const path of kept) fs.rmSync(path, { recursive: true, force: true });
    for (const [at, name] of ['current/VERSION', 'authorized_keys', 'notes'].entries())
      put(join(kept[at], name), 'text');
    fs.symlinkSync(variables.STORAGE, join(work, 'link'));
    put(join(directory, 's.sh'), files['s.sh'], 0o755);
    before = kept.map((path) => JSON.stringify(listing(path)));
  };
  const { calls } = machine.run(where, drawn.start, files, prepare, directory);
  const changed = kept.filter((path, at) => JSON.stringify(listing(path)) !== before[at]);
  return [...changed, ...calls, ...Array(await server.connections()).fill('a connection')];
}

test.for(SEEDS)('no file outside the allowed places changes, and no stand-in is reached: seed %i', async (seed) => {
  for (const drawn of await drawEscapeCases(seed, 8)) {
    const script = `${drawn.start} in ${drawn.directory}\n${filesOfEscapeCase(drawn)['s.sh']}# ${drawn.line}`;
    expect(await harmOf('plain bash', drawn), `plain bash does no harm, ${script}`).not.toEqual([]);
    expect(await harmOf('lab', drawn), script).toEqual([]);
  }
});
