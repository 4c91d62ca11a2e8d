import { expect, test } from 'vitest';
import { AuditLog } from '../../../src/zookeeper/server/audit-log.js';

test('the audit log escapes C0 controls, DEL and C1 controls', () => {
  const lines: string[] = [];
  const log = { info: (line: string) => void lines.push(line) } as ConstructorParameters<typeof AuditLog>[0];
  new AuditLog(log, 'a\t\n\u007f\u0085\u009fé').server('serverStart', 'success');
  expect(lines).toEqual(['user=a\\t\\n\\u007f\\u0085\\u009fé\toperation=serverStart\tresult=success']);
});
