/** The lines have the form that ansible-core 2.19 sends. */
import { expect, test } from 'vitest';
import { sendsAnsibleModule } from '../../src/tools/hosts/ansible.js';

const inShell = (line: string): string => `/bin/sh -c '${line.replaceAll("'", `'"'"'`)} && sleep 0'`;

test.for<[string, boolean]>([
  [inShell('( umask 77 && mkdir "` echo /root/.ansible/tmp/ansible-tmp-1799.8-18-55 `" )'), true],
  [inShell("echo FOUND; command -v 'python3.13'; echo ENDFOUND"), true],
  [inShell('/usr/bin/python3'), true],
  [inShell('LANG=C python3.11'), true],
  [inShell("sudo -H -S -n  -u root /bin/sh -c 'echo BECOME-SUCCESS-gz ; /usr/bin/python3'"), true],
  ["sudo -H -S -n  -u root /bin/sh -c 'echo BECOME-SUCCESS-gz ; jps'", false],
  [inShell('ls /usr/bin/python3'), false],
  ['mkdir /tmp/ansible-tmp-1', false],
])('%s', ([command, expected]) => {
  expect(sendsAnsibleModule(command)).toBe(expected);
});
