/** Static checks of the scripts: shellcheck, and names that would collide. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { selectorOf } from '../../src/runbook/runbook.js';
import { isExtended } from '../extent.js';
import { PROCEDURES, scriptOf } from './scripts.js';

/** A script takes seconds, and most of it is the same in all. */
const SAMPLE = ['roll-back-upgrade', 'resync-zookeeper'];

test.for(PROCEDURES.filter(({ id }) => isExtended || SAMPLE.includes(id)).map((each) => [selectorOf(each), each]))(
  '%s',
  ([, runbook]) => {
    const input = scriptOf(runbook, { START_COMMAND: 'sudo start "$daemon" $options' });
    const { status, stdout, error } = spawnSync('shellcheck', ['-'], { input, encoding: 'utf8' });
    expect({ status, stdout, error }).toEqual({ status: 0, stdout: '', error: undefined });
  },
);

// Each command of a step clears the options, and with them any local variable of the same name in a calling function.
test("only renew_evidence has local variables named like a command's options", () => {
  const script = scriptOf(PROCEDURES[0]);
  const options = [...script.matchAll(/^ *OPTIONS\+?='(.*)'$/gm)].flatMap(([, names]) => names.split(' '));
  const collisions = [...script.matchAll(/^(\w+)\(\) [{(].*(?:\n(?: .*)?)*/gm)].flatMap(([body, name]) =>
    [...body.matchAll(/\blocal( [^;\n]*)/g)]
      .flatMap(([, words]) => [...words.replace(/"[^"]*"|'[^']*'/g, '').matchAll(/ (\w+)(?=[= ]|$)/g)])
      .filter(([, variable]) => options.includes(variable))
      .map(([, variable]) => `${name}: ${variable}`),
  );
  expect(collisions).toEqual(['that', 'prints', 'limit', 'summary'].map((option) => `renew_evidence: ${option}`));
});
