/** Apache's daemons in a lab run the real fence command, and neither log nor serve a planted secret. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { searchRoutes, user } from '../secrets/user.js';

test("Apache's daemons show no planted secret", async () => {
  const me = user(1);
  await me.ready;
  // The digest of super:test replaces the planted one, which has no password.
  const digest = 'D/InIHSb7yEEbrWz8b9l71RjZJU=';
  appendFileSync(join(me.here, 'conf/zoo.cfg'), `DigestAuthenticationProvider.superDigest=super:${digest}\n`);
  const printed = await me.run([
    'halab up conf --hadoop 3.3.6 --zookeeper 3.8.4 --profile fast --scripts run --timeout 400',
    'halab kill-active --verbose',
    'grep -q @@fence operand@@ private/fenced',
    'halab show latest --entries --html out/report.html',
    'halab logs zkfc -n 100000',
    `printf '%s\\n' 'create /locked x world:anyone:r' 'addauth digest super:test' 'set /locked y' | ` +
      'halab shell m1 -- zkCli.sh',
    'halab shell m1 -- zkCli.sh get /locked | grep -x y',
  ]);
  const pages = await searchRoutes(me);
  expect(pages).toContain('java.class.path');
  expect(pages).not.toContain(digest);
  await me.run(['halab down']);
  me.searchFiles();
  expect(me.leaks).toEqual([]);
  expect(printed).toMatch(/powering off \S+ -P<redacted> <redacted>, logged in as <redacted>/);
});
