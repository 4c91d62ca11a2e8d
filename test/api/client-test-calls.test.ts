import { join } from 'node:path';
import { expect, test } from 'vitest';
import { callTimesReader } from '../../src/api/client-test-calls.js';
import { rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { callAuditLog4j } from '../../src/cluster/runtime/apache/call-audit.js';
import { hadoopSettings } from '../../src/cluster/runtime/apache/hadoop-settings.js';
import { stateDir } from '../../src/cluster/state/state-dir.js';
import { kerberizedLab } from '../cluster/kerberos/fixture.js';
import { put, Sandbox } from '../cluster/sandbox-fixture.js';

test("the calls in an audit log count beside those in a call log, apart from the lab's own", () => {
  const { dir } = new Sandbox();
  const line = (second, command, source, rest = '') =>
    `2026-01-01T02:00:0${second}.000+02:00\tallowed=true\tugi=hdfs (auth:SIMPLE)\tip=/127.0.0.1\tcmd=${command}` +
    `\tsrc=${source}\tdst=null\tperm=null\tproto=rpc${rest}\n`;
  const { logsDir } = stateDir(dir);
  put(join(logsDir, 'client-calls.log'), `${Date.UTC(2026, 0, 1)}\n`);
  const lines = [
    line(1, 'mkdirs', '/a'),
    line(2, 'rollEditLog', 'null'),
    line(3, 'mkdirs', '/b', '\tcallerContext=halab-probe'),
    line(4, 'mkdirs', '/c', '\tcallerContext=halab-step'),
    line(5, 'create', '/d', '\tcallerContext=CLI'),
    line(6, 'create', '/incomplete').trimEnd(),
  ];
  put(join(logsDir, 'client-calls-nn1.audit'), lines.join(''));
  const times = callTimesReader(dir)().toSorted((a, b) => a - b);
  expect(times.map((atMs) => Math.round(atMs - times[0]))).toEqual([0, 1000, 5000]);
});

test.each([
  [{}, []],
  [{ HALAB_CALL_LOG: '1' }, ['nn1', 'nn2']],
])("with the variables %j, Apache's daemons %j audit calls", async (env, ids) => {
  const { lab: planned, described } = await kerberizedLab(new Sandbox());
  const lab = { ...planned, env };
  const roles = rolesOfPlan(lab.plan).filter(({ kind }) => kind !== 'zookeeper' && kind !== 'kdc');
  const hasContexts = (role) =>
    hadoopSettings(lab, role, described.cluster).settings.has('hadoop.caller.context.enabled');
  expect(roles.filter((role) => callAuditLog4j(lab, role) !== '').map(({ id }) => id)).toEqual(ids);
  expect(roles.filter(hasContexts).map(({ id }) => id)).toEqual(ids);
});
