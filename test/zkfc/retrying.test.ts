/** Which failures of a ZooKeeper request are retried. */
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { retryingOnLoss } from '../../src/zkfc/retrying.js';

test.each([
  [['ConnectionLoss', 'OperationTimeout'], undefined, 'done'],
  [['ConnectionLoss', 'ConnectionLoss', 'OperationTimeout'], undefined, 'OperationTimeout'],
  [['BadVersion'], undefined, 'BadVersion'],
  [['BadVersion', 'ConnectionLoss'], 'BadVersion', 'done'],
  [['NoAuth'], 'BadVersion', 'NoAuth'],
])('three attempts that fail with %j, with %s also retried, end with %s', async (codes, alsoCode, outcome) => {
  const failures = [...codes];
  const attempt = async () => {
    if (failures.length > 0) throw new LabError(failures.shift(), 'failed');
    return 'done';
  };
  expect(await retryingOnLoss(3, attempt, alsoCode).catch(({ code }) => code)).toBe(outcome);
});
