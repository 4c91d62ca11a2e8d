/** shellcheck accepts every script. */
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
