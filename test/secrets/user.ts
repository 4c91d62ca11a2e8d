/** A user with planted files, whose commands, routes and written files are searched for the secrets. */
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished } from 'vitest';
import { COMMAND_NAMES } from '../../src/zookeeper/admin/commands.js';
import { root, scratchDirectory } from '../compat/releases.js';
import { runLine } from '../compat/run-line.mjs';
import { filesBelow, plant, Planted } from './planted.js';

/** HALAB_CHECKOUT names another built checkout to search. */
const checkout = process.env.HALAB_CHECKOUT ?? root;
const PAGES = [
  '/',
  '/conf',
  '/jmx',
  '/stacks',
  '/logLevel',
  '/prom',
  '/topology',
  '/startupProgress',
  '/logs/',
  '/probe',
];
/** The lab's copies of the configuration, and those that `halab conf` writes. Any other file must have no secret. */
const COPY = new RegExp(
  String.raw`(^|/)(\w+-site\.xml|included\.xml|zoo\.cfg|jaas\.conf|java\.env|hadoop-env\.sh|hadoop\.env|` +
    String.raw`\.env|compose\.yaml|lab\.json|hidden\.properties|fence-[\da-f]{16})$`,
);

export function user(seed) {
  const [here, planted] = [scratchDirectory(), new Planted(seed)];
  plant(planted, root, here);
  const own = new Set(filesBelow(here));
  // Stand-ins for the machine's programs.
  const mocks = 'for name in ssh docker kubectl; do ln -sf own-login bin/$name; done';
  const variables = planted.fill(`PLANTED=@@environment@@ TMPDIR=${here}/tmp`);
  for (const name of ['out', 'tmp']) mkdirSync(join(here, name));
  const leaks = [];
  const search = (place, content) => {
    for (const input of planted.foundIn(content)) leaks.push(`${place}: ${input}`);
    return content;
  };
  const bash = (line, lab) =>
    runLine(checkout, here, `umask 022; export ${variables} HALAB_DIR=${here}/${lab}; PATH=${here}/bin:$PATH; ${line}`);
  onTestFinished(() => bash('halab down --all', 'lab'));
  return {
    here,
    leaks,
    search,
    ready: bash(mocks, 'lab'),
    /** Resolves with all that they print. */
    async run(all, { mayFail = false, lab = 'lab' } = {}) {
      let printed = '';
      for (const line of all) {
        const { code, out, err } = await bash(planted.fill(line), lab);
        printed += search(line, out + err);
        if (!mayFail) expect.soft(code, `${line}\n${out}${err}`).toBe(0);
      }
      return printed;
    },
    searchFiles() {
      for (const name of filesBelow(here).filter((each) => !own.has(each) && !each.startsWith('private/'))) {
        const isPrivateCopy = COPY.test(name) && (statSync(join(here, name)).mode & 0o077) === 0;
        // ZooKeeper stores the digests of ACLs.
        const isPrivateData =
          name.includes('/version-2/') && (statSync(join(here, name.split('/')[0])).mode & 0o077) === 0;
        if (!isPrivateCopy && !isPrivateData) search(name, readFileSync(join(here, name), 'latin1'));
      }
    },
  };
}

export async function searchRoutes({ here, search }) {
  const plan = JSON.parse(readFileSync(join(here, 'lab/lab.json'), 'utf8'));
  const get = async (url, accept = '*/*') => search(url, await (await fetch(url, { headers: { accept } })).text());
  const pages = [];
  const roles = new Map(
    plan.hosts.flatMap(({ address, roles }) => roles.map((role) => [role.kind, { ...role, address }])),
  );
  for (const { kind, address, ports, httpPort } of roles.values()) {
    expect(address).toMatch(/^127\./);
    if (kind === 'zookeeper') {
      for (const name of COMMAND_NAMES) pages.push(await get(`http://${address}:${httpPort ?? 8080}/commands/${name}`));
      for (const word of ['conf', 'envi', 'cons', 'dump', 'mntr'])
        search(word, await text(connect(ports[0], address).end(word)));
    } else if (kind !== 'zkfc') {
      const site = `http://${address}:${httpPort}`;
      for (const path of PAGES) pages.push(await get(site + path), await get(site + path, 'application/json'));
      for (const [, name] of pages.at(-1).matchAll(/href="(?:\/logs\/)?([\w.-]+)"/g)) await get(`${site}/logs/${name}`);
    }
  }
  return pages.join('\n');
}
