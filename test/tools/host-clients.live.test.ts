/** ping, wget and Ansible on the hosts of a lab without processes. */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { put } from '../cluster/sandbox-fixture.js';
import { mockMachine } from './mock-machine.js';

const { lab, home, env, shell } = mockMachine();
put(join(env.MOCKS, 'ping'), '#!/bin/sh\necho "machine $*"\n', 0o755);

test("ping answers for the lab's hosts, also in a remote command, and the machine's ping for others", async () => {
  const alive = 'for h in M2 m3; do ping -c1 -W.1 $h > /dev/null; echo $?; done';
  const { out } = await shell(
    `docker stop m3 > /dev/null; ${alive}; ssh m2 '${alive}'; ping -f m2.invalid; ping -f m2`,
  );
  expect(out).toBe('0\n1\n0\n1\nmachine -f m2.invalid\n');
});

test.runIf(existsSync('/usr/bin/wget') && process.platform === 'linux')(
  "wget follows a redirect by name, and a remote one writes to its host's disk",
  async () => {
    const [address] = (await shell('getent hosts m2')).out.split(' ');
    const server = createServer(({ url, socket }, response) => {
      const host = { '/name': 'm2', '/outside': 'other.invalid' }[url];
      response.writeHead(host ? 307 : 200, { location: `http://${host}:${socket.localPort}/data` }).end(url);
    });
    // The shell can connect only to the lab's ports.
    await once(server.listen(50070, address), 'listening');
    onTestFinished(() => server.close());
    const url = `m2:${server.address().port}`;
    const { out, err } = await shell(
      `wget --no-proxy -qO- http://${url}/name; wget -nv ${url}/outside; ssh m2 wget -qO ~/copy ${url}/a`,
    );
    const listed = await shell(`echo http://${url}/b | tee list | wget -qO- -i -; wget -qO- --input-file=list`);
    expect(listed.out).toBe('/b/b');
    expect([out, err]).toEqual(['/data', expect.stringContaining('502: Not an address of this lab')]);
    expect([existsSync(join(home, 'copy')), readFileSync(join(lab.dir, 'm2', home, 'copy'), 'utf8')]).toEqual([
      false,
      '/a',
    ]);
  },
);

test("Ansible's modules get one line", async () => {
  expect(await shell(`ssh m2 "/bin/sh -c '/usr/bin/python3 && sleep 0'"`)).toEqual({
    code: 255,
    out: '',
    err: expect.stringMatching(/^ssh: .*Use `raw`.*\n$/),
  });
});
