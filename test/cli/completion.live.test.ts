/** What `complete` offers for a partial command line, and how the reply to a shell is written. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { faultFileText } from '../../src/base/fault-file.js';
import { completion } from '../../src/cli/completion/complete.js';
import { completionReply } from '../../src/cli/completion/reply.js';
import { splitLine } from '../../src/base/split-line.js';
import { saveLab, type Lab } from '../../src/cluster/lab.js';
import { faultsFile } from '../../src/cluster/state/state-dir.js';
import { openRecording } from '../../src/recorder/recording.js';
import { masters } from '../cluster/lab-fixture.js';
import { killActive } from '../report/samples.js';
import { stateHomeForFile } from './unstarted-lab.js';

const complete = (words, context?) => completion(words, context).candidates.map(({ word }) => word);

const { home, env, makeLab } = stateHomeForFile();
const offered = (line: string): readonly string[] => complete(splitLine(line), { env });
let lab: Lab;
let runId: string;

beforeAll(async () => {
  lab = await makeLab();
  await makeLab({ name: 'masters', topology: masters });

  const federated = await makeLab({ name: 'federated' });
  const others = [{ nameservice: 'ns2', journal: 'ns2', automaticFailover: true, electionZnode: '/hadoop-ha/ns2' }];
  const hosts = federated.plan.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => ({ ...role, nameservices: [role.id === 'nn2' ? 'ns2' : 'hdfs-cluster'] })),
  }));
  saveLab({ ...federated, plan: { ...federated.plan, others, hosts } });

  const recording = await openRecording(join(home, 'halab/runs'), killActive.result);
  await recording.finish({ ...killActive.result, id: recording.id });
  await recording.close();
  runId = recording.id;

  const faults = [{ id: 'f7', fault: { type: 'fullDisk', on: ['jn1'] }, sinceMs: 0 }];
  mkdirSync(dirname(faultsFile(lab.dir)), { recursive: true });
  writeFileSync(faultsFile(lab.dir), faultFileText({ version: 1, lastFault: 7, faults, places: [] }));
});

test.each<[string, readonly string[]]>([
  ['kil', ['kill-active', 'kill']],
  ['net ha', ['halves', 'half-open']],
  ['net --for 5s cu', ['cut']],
  ['help dri', ['drill']],
  ['help disk sl', ['slow']],
  ['up --pro', ['--profile']],
  ['up --profile ', ['production', 'fast']],
  ['up --profile=f', ['--profile=fast']],
  ['up --timeout ', []],
  ['list ', ['--json', '--help']],
  ['sim --scenario re', ['reconfig', 'readonly', 'recipes']],
  ['completion ', ['bash', 'zsh', 'fish']],
  ['kill nn', ['nn1', 'nn2']],
  ['kill nn1 --for 5s nn', ['nn2']],
  ['kill act', ['active', 'active-zkfc', 'active-host']],
  ['kill jn:', ['jn:minority', 'jn:majority']],
  ['kill d', ['dn1', 'dn2', 'dn3', 'datanode']],
  ['kill --name masters d', []],
  ['net --name=masters isolate d', []],
  ['kill --name federated ns2.a', ['ns2.active', 'ns2.active-zkfc', 'ns2.active-host']],
  ['kill --name federated act', []],
  ['kill-active --name federated --ns ', ['hdfs-cluster', 'ns2']],
  ['net halves m1,m', ['m1,m2', 'm1,m3']],
  ['net delay m1 m2 2', []],
  ['shell ', ['m1', 'm2', 'm3']],
  ['expire ', ['zkfc1', 'zkfc2', 'active-zkfc', 'standby-zkfc', 'client']],
  ['hold safe-mode ', ['nn1', 'nn2', 'active', 'standby']],
  ['heal ', ['f7']],
  ['status --name ', ['book', 'federated', 'masters']],
  ['drill run kill-zk-l', ['kill-zk-leader']],
  ['run --drill kill-active clie', ['clients']],
  ['haadmin -get', ['-getAllServiceState', '-getServiceState']],
  ['haadmin --name book -failover ', ['nn1', 'nn2']],
  ['haadmin -failover nn1 ', ['nn2']],
  ['haadmin -getServiceState nn1 ', []],
  ['haadmin -transitionToActive --', ['--forceactive', '--forcemanual']],
  ['haadmin --name federated -ns ns2 -checkHealth ', ['nn2']],
  ['haadmin -help fail', ['failover']],
  ['hdfs haadmin -ns ', ['hdfs-cluster']],
  ['hdfs dfs', ['dfs', 'dfsadmin']],
  ['hdfs dfs -mk', ['-mkdir']],
  ['hdfs dfsadmin -safe', ['-safemode']],
  ['no-such-command ', []],
])('halab %s<Tab>', (line, expected) => {
  expect(offered(line)).toEqual(expected);
});

test('runs are offered by alias, drill and id', () => {
  expect(offered('show ')).toEqual(['latest', 'kill-active', runId]);
  expect(offered('dash --replay 2')).toEqual([runId]);
});

test('the context selects the lab, and the line overrides it', () => {
  expect(complete(['kill', 'dn'], { env, name: 'masters' })).toEqual([]);
  expect(complete(['kill', '--name', 'book', 'dn1'], { env, dir: join(home, 'halab/masters') })).toEqual(['dn1']);
});

test('a missing, damaged or misnamed lab offers nothing', () => {
  mkdirSync(join(home, 'damaged'));
  writeFileSync(join(home, 'damaged/lab.json'), '{');
  mkdirSync(join(home, 'no-roles'));
  writeFileSync(join(home, 'no-roles/lab.json'), '{"version":1,"hosts":[{"name":"m1"}]}');
  for (const place of ['--name none', `--dir ${home}/damaged`, `--dir ${home}/no-roles`, '--name ../x'])
    expect(offered(`kill ${place} `)).toEqual([]);
});

test('a name that would need quoting is not offered', async () => {
  const edited = await makeLab({ dir: join(home, 'edited') });
  const names = ['$(date)', 'a\nb', 'm3'];
  const hosts = edited.plan.hosts.map((host, index) => ({ ...host, name: names[index] }));
  saveLab({ ...edited, plan: { ...edited.plan, hosts } });
  expect(complete(['shell', ''], { dir: edited.dir })).toEqual(['m3']);
});

test.each([
  ['up ', 'file'],
  ['status --dir ', 'directory'],
  ['drill run ./', 'file'],
  ['drill run kill', undefined],
  ['hdfs dfs -put ', 'file'],
  ['kill ', undefined],
])('paths for `halab %s`: %s', (line, paths) => {
  expect(completion(splitLine(line), { env }).paths).toBe(paths);
});

describe('the reply to a shell', () => {
  test('bash gets only the part after its own word break', () => {
    expect(completionReply('bash', [`halab kill --dir '${lab.dir}' jn:mi`, 'mi'])).toBe('none\nminority');
  });

  test('zsh and fish get descriptions', () => {
    const words = ['kill', '--dir', lab.dir, 'jn:mi'];
    expect(completionReply('zsh', words)).toBe('none\njn\\:minority:alias');
    expect(completionReply('fish', words)).toBe('none\njn:minority\talias');
  });
});

test.each([
  ['', ['']],
  ['a  b ', ['a', 'b', '']],
  [`a "b c"d 'e f`, ['a', 'b cd', 'e f']],
  ['a\\ b "\\"" c\\ ', ['a b', '"', 'c ']],
])('splitLine(%j)', (line, words) => {
  expect(splitLine(line)).toEqual(words);
});
