/** What `check` and `status` say about the mistakes that learners make most often. */
import { expect, onTestFinished, test } from 'vitest';
import { roleRows } from '../../../src/dashboard/rows.js';
import { planRound } from '../../../src/drill/kill-active/precondition.js';
import { DEFAULT_SHAPE } from '../../oracle/cases.js';
import { openCase } from './cause-cases.js';
import { openCluster } from './cluster.js';
import { followNext } from './follow.js';
import { breakCluster, perform, SET_UP } from './mistakes.js';
import { observe } from './repairs.js';

async function after(steps, settings = {}, shape = {}) {
  const setUp = steps[0] === SET_UP[0] ? 'nothing' : 'active';
  const cluster = await openCluster(1, { ...DEFAULT_SHAPE, profile: 'fast', settings, ...shape }, setUp);
  onTestFinished(() => cluster.arena.close());
  const halab = async (step) =>
    expect((await cluster.halab(step)).stderr, step).not.toMatch(/unknown (option|command)/i);
  await perform({ ...cluster, halab }, steps);
  const check = async (flags = '') => (await cluster.halab(`check${flags}`)).stdout.replace(/\n {15}(?!halab )/g, ' ');
  const rowOf = async (id) => roleRows(await cluster.run(() => cluster.arena.observe())).find((row) => row.id === id);
  return { ...cluster, check, rowOf };
}

const FORMAT_AGAIN = ['stop zkfc namenode datanode', 'm1: hdfs namenode -format -force'];
const RESTART = ['start nn1 zkfc', 'start nn2', 'start datanode'];

test('a second format without data is repaired, and the different ids are named', async () => {
  const cluster = await after([...FORMAT_AGAIN, 'start nn1', 'm2: hdfs namenode -bootstrapStandby -force', ...RESTART]);
  expect(await cluster.check()).toMatch(/Cause +dn1, dn2, dn3 have the clusterID CID-\S+, and nn. has CID-/);
  expect(await cluster.rowOf('dn1')).toMatchObject({ detail: expect.stringMatching(/different id/) });
  expect(await followNext(cluster)).toMatchObject({
    outcome: 'ready',
    trail: expect.arrayContaining(['disk wipe dn1 dn2 dn3']),
  });
});

test('after a second format with data, the cure says what it discards, and how to keep it', async () => {
  const cluster = await after(['put', ...FORMAT_AGAIN, ...RESTART]);
  const text = await cluster.check();
  expect(text).toMatch(/nn2 has the namespaceID \d+, and nn1 and the JournalNodes have \d+/);
  expect(text).toMatch(/The usual cure for a second format discards what nn2 has of the files that were written/);
  const { stdout: verbose } = await cluster.halab('check --verbose');
  expect(verbose).toMatch(/A person must decide: restore or discard the data on .*dn1/);
  expect(verbose).toContain('halab runbook restore-formatted-journal');
  expect(await followNext(cluster, { acceptsCure: true })).toMatchObject({ outcome: 'ready' });
});

test('a missing election znode is named before a ZKFC is started in vain', async () => {
  const cluster = await after(SET_UP.filter((step) => !step.includes('zkfc')));
  expect(await cluster.check()).toMatch(/^NOT READY: no NameNode is active \(ZooKeeper is not formatted\)/);
  expect(await cluster.check()).toMatch(/halab shell m1 -- hdfs zkfc -formatZK -nonInteractive$/);
  await cluster.halab('start zkfc1');
  expect(await cluster.rowOf('zkfc1')).toMatchObject({ state: 'aborted', detail: 'the parent znode does not exist' });
  const options = { target: 'active', limitMs: 1000, say: () => {}, commandLine: (words) => `halab ${words}` };
  await expect(cluster.run(() => planRound(cluster.arena, options, 0))).rejects.toMatchObject({
    message: expect.stringContaining('The parent znode /hadoop-ha/hdfs-cluster does not exist.'),
    remedy: expect.stringContaining('-formatZK'),
  });
});

test('one step starts two killed JournalNodes and the NameNodes that aborted without them', async () => {
  const cluster = await after(['kill jn1 jn2', 'put']);
  expect(await cluster.check()).toMatch(/\(jn1, jn2 are down\)[\s\S]*nn1, nn2 each aborted: /);
  expect([(await cluster.rowOf('jn1')).state, (await cluster.rowOf('nn1')).state]).toEqual(['dead', 'aborted']);
  expect(await cluster.check()).toMatch(/halab start jn1 jn2 nn1 nn2$/);
  await cluster.halab('start jn1 jn2 nn1 nn2');
  expect(await cluster.put()).toBe(true);
});

test('a role that is started again forgets why it aborted', async () => {
  const cluster = await after(['pause nn1', 'put', 'resume nn1', 'put']);
  expect(await cluster.rowOf('nn1')).toMatchObject({ state: 'aborted' });
  await perform(cluster, ['start nn1', 'kill nn1']);
  expect(await cluster.rowOf('nn1')).toMatchObject({ state: 'dead', detail: 'not running' });
});

test('with two NameNodes, the killed active is not one standby of several', async () => {
  const cluster = await after(['kill nn1'], { 'dfs.ha.fencing.methods': 'shell(/bin/false)' });
  const text = await cluster.check(' --verbose');
  expect(text).toContain('No NameNode can take over from nn2.');
  expect(text).not.toContain('of several');
});

test('only --verbose lists what cannot be verified, and no line is longer than 120 columns', async () => {
  const cluster = await after(['put']);
  expect(await cluster.check()).toBe('READY: nn2 can take over');
  expect(await cluster.check(' --verbose')).toContain('Not verified');
  await perform(cluster, ['kill zk1 zk2']);
  const { stdout } = await cluster.halab('check --verbose');
  expect(stdout).toContain('Remedy');
  expect(stdout).toMatch(/\nRequirements\n[\s\S]*\n {2}no +A ZooKeeper leader has a quorum\. 0 of 3\./);
  expect(stdout.split('\n').filter(({ length }) => length > 120)).toEqual([]);
});

const PROVIDER = 'dfs.client.failover.proxy.provider.hdfs-cluster';

test.for([
  [{ [PROVIDER]: undefined }, false],
  [{ [PROVIDER]: 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvder' }, false],
  [{ 'fs.defaultFS': 'hdfs://hdfs-cluster:9000' }, false],
  [{ 'fs.defaultFS': 'hdfs://hdfs-cluster:8020' }, true],
  [{ [PROVIDER]: 'org.apache.hadoop.hdfs.server.namenode.ha.RequestHedgingProxyProvider' }, true],
])('with %j, check and a client agree', async ([changes, connects]) => {
  const cluster = await after(['hdfs dfs -mkdir /a']);
  // As if the files were edited while the daemons run.
  const { lab } = cluster.arena;
  const edit = (conf) =>
    new Proxy(conf, {
      get(_, name) {
        if (name === 'get' || name === 'getText') return (key) => (key in changes ? changes[key] : conf[name](key));
        if (name === 'saying') return (words) => edit(conf.saying(words));
        return conf[name]?.bind?.(conf) ?? conf[name];
      },
    });
  lab.conf = edit(lab.conf);
  await cluster.pass(1000);
  expect((await cluster.apache('hdfs dfs -ls /')).exitCode === 0).toBe(connects);
  expect(await cluster.check()).toMatch(connects ? /^READY/ : /^AT RISK: clients with these files cannot connect/);
});

test('a NameNode that needs missing edits is not started in vain', async () => {
  // This seed drops a segment on every JournalNode, and then makes the active abort.
  const { cluster } = await breakCluster(1586);
  onTestFinished(() => cluster.arena.close());
  expect(await followNext(cluster)).toMatchObject({
    outcome: 'person',
    isExplicit: true,
    text: expect.stringContaining('which no JournalNode has'),
  });
  await cluster.halab('heal');
  expect(await cluster.halab('start nn1')).toMatchObject({ exitCode: 1 });
});

const MANUAL = { 'dfs.ha.automatic-failover.enabled': 'false' };
const fencing = (methods) => ({ 'dfs.ha.fencing.methods': methods });
const PROMOTE = 'haadmin -transitionToActive nn1';

// Only what prevents a promotion is a reason that no NameNode is active, and that may be a setting or a state.
test.for([
  [['stop datanode'], 'failover is manual', PROMOTE, MANUAL],
  [['disk full datanode'], 'failover is manual', PROMOTE, MANUAL],
  [['net cut namenode datanode'], 'failover is manual', PROMOTE, MANUAL],
  [['hold safe-mode namenode'], 'failover is manual', PROMOTE, MANUAL],
  [['kill nn1'], 'the fencing command always fails; nn1 is down', 'start nn1', fencing('shell(/bin/false)')],
  [['kill nn1'], 'the fencing command has a comma; nn1 is down', 'start nn1', fencing('shell(echo a,b)')],
  [
    ['stop datanode', 'kill nn1'],
    'the fencing command always fails; nn1 is down',
    'start nn1',
    fencing('shell(exit 1)'),
  ],
  [['kill m1'], 'the fencing command always fails; m1 is down', 'start m1', fencing('shell(/bin/false)')],
  ...['kill zkfc2', 'stop zkfc3', 'pause zkfc2'].map((step) => [
    [step, 'kill nn1'],
    'the fencing command always fails; nn1 is down',
    'start nn1',
    fencing('shell(/bin/false)'),
    { nameNodes: 3 },
  ]),
])('after %j, no NameNode is active because %s', async ([steps, cause, command, settings, shape]) => {
  const cluster = await after(steps, settings, shape);
  await cluster.pass(5000);
  const text = await cluster.check();
  expect(text).toContain(`NOT READY: no NameNode is active (${cause})`);
  expect(text.split('\n').at(-1).trim()).toBe(`halab ${command}`);
  await perform(cluster, [command]);
  await cluster.pass(10_000);
  expect(await cluster.check()).not.toContain('[no-active]');
});

test('an observer that the breadcrumb names must become a standby if it cannot be fenced', async () => {
  const cluster = await openCase(50741);
  onTestFinished(() => cluster.arena.close());
  const { next } = await observe(cluster);
  expect(next.command).toBe('haadmin -transitionToStandby --forcemanual nn2');
  await perform(cluster, [next.command]);
  await cluster.pass(5000);
  expect((await observe(cluster)).active).toBeDefined();
});

test.for(['nn1', 'nn2', 'nn3'])('the advised roll does not wait for a paused %s', async (id) => {
  const cluster = await after([`pause ${id}`], {}, { nameNodes: 3 });
  await cluster.pass(15_000);
  await perform(cluster, ['restart jn3']);
  const { command } = (await observe(cluster)).findings.find((each) => each.id === 'journal-out-of-sync');
  expect(await cluster.halab(command)).toMatchObject({ exitCode: 0 });
  // The command returns once a majority has the new segment.
  await cluster.pass(2000);
  expect(await cluster.check()).not.toContain('[journal-out-of-sync]');
});

const NO_JOURNAL = ['kill journalnode', 'kill nn1'];
const JOURNAL_DOWN = 'jn1, jn2, jn3 are down';

// The named causes are sufficient, and each makes the difference together with some of the others.
test.for([
  [
    [...NO_JOURNAL, 'net cut namenode journalnode'],
    `the link is cut between nn1, nn2 and jn1, jn2, jn3; ${JOURNAL_DOWN}`,
  ],
  [[...NO_JOURNAL, 'net cut namenode jn1'], `the link is cut between nn1, nn2 and jn1; ${JOURNAL_DOWN}`],
  [['pause journalnode', 'net isolate jn1', 'kill nn1'], 'jn1 is isolated; jn1, jn2, jn3 are paused'],
  [[...NO_JOURNAL, 'net unresolve m3'], `DNS fails for m3; ${JOURNAL_DOWN}`],
  [['kill nn1', 'net unresolve m2'], 'failover is manual; DNS fails for m2', MANUAL],
  [['net cut m3 m2', 'kill m1'], 'm1 is down', {}, { zookeepers: 1 }],
  [['kill jn3', 'pause m1'], 'm1 is paused', {}, { zookeepers: 1 }],
])('after %j, the causes that matter are: %s', async ([steps, causes, settings, shape]) => {
  const cluster = await after(steps, settings, shape);
  await cluster.pass(10_000);
  expect(/^NOT READY: no (?:NameNode is active|active NameNode answers) \((.*?)\)/.exec(await cluster.check())[1]).toBe(
    causes,
  );
});

// The lock of the killed host has not expired yet. If that host is started, the standby may still win the election.
test.for(['net cut nn2 journalnode', 'net cut nn2 jn2,jn3', 'net cut nn2 jn1,jn2'])(
  'after %s, a fencing command that has yet to hang is a cause',
  async (step) => {
    const withFence = (method) => {
      const settings = { ...fencing(method), 'ha.zookeeper.session-timeout.ms': '30000' };
      return after([step, 'kill m1'], settings, { profile: 'production' });
    };
    async function activeAfterHealing(cluster) {
      await perform(cluster, ['heal f1']);
      await cluster.pass(120_000);
      return (await observe(cluster)).active;
    }
    const hanging = await withFence('shell(sleep infinity)');
    expect(await hanging.check()).toMatch(/^NOT READY: no NameNode is active \(the fencing command hangs; [^)]+\)/);
    expect(await activeAfterHealing(hanging)).toBeUndefined();
    expect(await activeAfterHealing(await withFence('shell(/bin/true)'))).toBe('nn2');
  },
);

test.for(['disk full zk1', 'kill zk1', 'pause zk1', 'net isolate zk1'])(
  'after %s, a ZKFC that is cut off from every server needs only its link',
  async (step) => {
    const cluster = await after([step, 'net cut zkfc2 zookeeper']);
    const { rootCauses } = (await observe(cluster)).findings.find(({ id }) => id === 'standby-zkfc');
    expect(rootCauses.map(({ summary }) => summary)).toEqual(['the link is cut between zkfc2 and zk1, zk2, zk3']);
  },
);

test.for(['m2', 'm3'])(
  'stopped DataNodes that cannot resolve %s, one of two standbys, name both causes',
  async (host) => {
    const cluster = await after(['stop datanode', `net unresolve ${host}`], {}, { nameNodes: 3 });
    const { rootCauses } = (await observe(cluster)).findings.find(({ id }) => id === 'no-datanode');
    expect(rootCauses.map(({ target }) => target).sort()).toEqual(['dn1', 'dn2', 'dn3', 'f1']);
  },
);

// A role that is down keeps its defective storage, whatever else has to be repaired first.
test.for([
  [['stop nn2', 'disk wipe nn2', 'net isolate nn2'], 'nn2 is isolated; nn2 is not formatted'],
  [['stop nn2', 'disk wipe nn2', 'net isolate m2'], 'm2 is isolated; nn2 is not formatted'],
  [['stop nn2', 'disk wipe nn2', 'kill m2 --power-loss'], 'm2 has no power; nn2 is not formatted'],
  [['stop nn2', 'disk wipe nn2'], 'nn2 is not formatted'],
])('after %j, there is no standby because %s', async ([steps, causes]) => {
  const cluster = await after(steps);
  await cluster.pass(10_000);
  expect((await cluster.check()).split('\n')[0]).toContain(`NOT READY: no standby (${causes})`);
});

// One fault has one step, which also covers the host's other roles and those that have aborted.
test.for([
  [['kill m1'], 'NOT READY: no standby (m1 is down)', 'start m1'],
  [['stop m2'], 'NOT READY: no standby (m2 is down)', 'start m2'],
  [['kill m3'], 'AT RISK: m3 is down', 'start m3'],
  [['pause m3'], 'AT RISK: m3 is paused', 'resume m3'],
  [['net cut nn1 journalnode', 'put'], 'NOT READY: no standby (the link is cut between nn1 and jn1, jn2, jn3)', 'heal'],
])('after %j, one step brings every role back', async ([steps, headline, command]) => {
  const cluster = await after(steps);
  await cluster.pass(10_000);
  const lines = (await cluster.check()).split('\n');
  expect([lines[0], lines.at(-1).trim()]).toEqual([headline, `halab ${command}`]);
  await cluster.halab(command);
  expect(await cluster.check(' --wait 60')).toMatch(/^READY/);
  for (const id of ['dn1', 'dn2', 'dn3']) expect(await cluster.rowOf(id)).toMatchObject({ state: 'in service' });
});

test('a role that has to be started first is no cause', async () => {
  const cluster = await after([
    ...SET_UP.filter((it) => it !== 'start zkfc'),
    'haadmin -transitionToActive --forcemanual nn1',
  ]);
  expect(await cluster.check()).toMatch(
    /^NOT READY: zkfc2 is down\n[\s\S]*Start zkfc1 before zkfc2\.\s+halab start zkfc1$/,
  );
});

test.for([
  ['kill nn2', /nn2 is (down|not running)/g],
  ['pause zkfc2', /zkfc2 is (paused|stopped)/g],
  ['kill jn3 zk1', /zk1 is (down|not running)/g],
  ['kill m2 --power-loss', /no power|not running/g],
])('check states the effect of %s once', async ([step, fact]) => {
  expect((await (await after([step])).check()).match(fact)).toHaveLength(1);
});

test.for([
  [['stop datanode', 'kill m3 --power-loss'], 'at-risk'],
  [['stop datanode', 'kill nn3'], 'at-risk'],
  [['disk full datanode', 'kill nn3'], 'at-risk'],
  [['kill nn3'], 'at-risk', { 'dfs.ha.fencing.methods': 'shell(/bin/false)' }],
  // It decides the verdict only if its return is cheaper than the repair of the standby that runs.
  [['kill zkfc2', 'kill nn3'], 'at-risk'],
  [['net cut nn2 datanode', 'kill nn3'], 'at-risk'],
  [['disk full datanode', 'pause zkfc2', 'kill m3 --power-loss'], 'at-risk'],
  [['kill zkfc2', 'pause nn3'], 'not-ready'],
  [['kill zkfc2', 'disk readonly nn2', 'kill m3 --power-loss'], 'not-ready'],
  [['stop datanode', 'kill zkfc2', 'net cut nn2 journalnode', 'kill nn3'], 'not-ready'],
])('after %j, the absent one of two standbys is %s', async ([steps, severity, settings]) => {
  const cluster = await after([], settings, { nameNodes: 3 });
  const { active } = await observe(cluster);
  await perform(cluster, steps);
  const { verdict, findings } = await observe(cluster);
  expect([active, verdict]).toEqual(['nn1', 'not-ready']);
  expect(findings.filter(({ id }) => id === 'no-standby')).toMatchObject([{ roles: ['nn3'], severity }]);
});

const GAP_BESIDE_JN3 = ['put', 'hdfs dfsadmin -rollEdits', 'disk drop-segment jn1 jn2'];
const NO_TAILING = { 'dfs.ha.tail-edits.period': '60s' };

test.for([
  ['pause jn3', 'resume jn3'],
  ['kill jn3', 'start jn3'],
  ['net cut nn2 jn3', 'heal f1'],
  ['kill m3 --power-loss', 'heal'],
])('after %s, edits that only jn3 has are not given up', async ([fault, command]) => {
  const cluster = await after([...GAP_BESIDE_JN3, fault], NO_TAILING);
  const { findings, next } = await observe(cluster);
  expect(findings[0]).toMatchObject({ id: 'edits-gap', severity: 'not-ready', command });
  expect(next.nextStep).toMatch(/because jn3 may have these edits\.$/);
  expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
});

test.for([['pause jn3'], ['kill jn3'], ['net cut nn2 jn3']])(
  'a NameNode that has aborted at a gap after %s is started once jn3 is back',
  async ([fault]) => {
    const cluster = await after([...GAP_BESIDE_JN3, fault, 'kill nn1'], NO_TAILING);
    await cluster.pass(60_000);
    expect((await observe(cluster)).roles.find(({ id }) => id === 'nn2').exit.condition).toBe('edits-gap');
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
  },
);

test('a JournalNode that is down is no hope for edits that its directory lacks', async () => {
  const cluster = await after([...GAP_BESIDE_JN3, 'disk drop-segment jn3', 'kill jn3'], NO_TAILING);
  expect((await observe(cluster)).next).toMatchObject({ needsDecision: true });
});

const REFUSES_IN_SAFE_MODE = {
  'dfs.ha.nn.not-become-active-in-safemode': 'true',
  'dfs.namenode.safemode.extension': '30000',
};

test.for([
  ['a safe mode', ['hdfs dfsadmin -rollEdits', 'stop namenode', 'start namenode'], REFUSES_IN_SAFE_MODE],
  ['a cut', ['kill nn1', 'net cut nn2 journalnode --for 30s']],
  ['a full disk', ['kill nn1', 'disk full nn2 --for 30s']],
])('with manual failover, the end of %s is not expected to make a NameNode active', async ([, steps, settings]) => {
  const cluster = await after(['haadmin -transitionToActive nn1', 'put', ...steps], { ...MANUAL, ...settings });
  const { findings, next } = await observe(cluster);
  expect(findings[0]).toMatchObject({ id: 'no-active', transient: false });
  expect(next).toMatchObject(next.command ? { command: 'heal f1' } : { nextStep: expect.stringMatching(/^Wait/) });
  await cluster.pass(40_000);
  expect((await observe(cluster)).next.command).toMatch(/^haadmin -transitionToActive/);
});

test.for([
  ['nn1 nn2', 'ready'],
  ['nn1 nn3', 'ready'],
  ['nn1 nn2 nn3', 'person'],
])('a NameNode is not bootstrapped from a corrupt image: %s', async ([corrupt, outcome]) => {
  const cluster = await after(['put', 'kill nn1', `disk corrupt ${corrupt}`], {}, { nameNodes: 3 });
  expect(await followNext(cluster, { mayFail: true })).toMatchObject({ outcome });
  const [{ name, content }] = cluster.files;
  expect((await cluster.apache(`hdfs dfs -cat /${name}`)).stdout).toBe(content);
});

test.for([
  [['net cut zkfc2 zookeeper', 'kill zk1 zk2'], true],
  [['net cut zkfc2 zookeeper', 'pause zk1 zk2 zk3'], true],
  [['net cut zkfc2 zk3', 'kill zk1 zk2 zk3'], false],
  [['net cut zkfc1 zookeeper', 'kill zk1 zk2 zk3'], false],
])('without a ZooKeeper quorum, a cut link is a cause if it isolates the next ZKFC: %j', async ([steps, isCause]) => {
  const cluster = await after([...steps, 'kill nn1']);
  const [headline] = (await cluster.check()).split('\n');
  expect(headline).toMatch(/no NameNode is active \(.*zk1, zk2/);
  expect(headline.includes('link'), headline).toBe(isCause);
  expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
});

test.for([['pause nn2'], ['kill nn2'], ['stop nn2']])(
  'hung fencing keeps the lock whatever has become of its own NameNode: %s',
  async ([step]) => {
    const cluster = await after(['kill nn1'], { 'dfs.ha.fencing.methods': 'shell(sleep infinity)' });
    await cluster.pass(5000);
    await perform(cluster, [step, 'start nn1']);
    await cluster.pass(300_000);
    expect((await observe(cluster)).active).toBeUndefined();
    expect(await cluster.check()).toMatch(/^NOT READY: no .*\(.*the fencing command hangs/);
  },
);

test.for([
  ['jn1 jn2 jn3', true],
  ['jn1', false],
])('an active that was promoted after the newest segment was deleted on %s', async ([nodes, isLost]) => {
  const cluster = await after(['put', 'stop zkfc2', 'stop zkfc1'], { 'dfs.ha.tail-edits.period': '600s' });
  await perform(cluster, [
    'haadmin -transitionToStandby --forcemanual nn1',
    `disk drop-segment ${nodes}`,
    'start zkfc2',
    'start zkfc1',
  ]);
  await cluster.pass(8000);
  expect((await observe(cluster)).active).toBe('nn2');
  const text = await cluster.check();
  expect(text.includes('nn2 lacks committed edits'), text).toBe(isLost);
  expect(await cluster.put()).toBe(!isLost);
});

test.for([
  ['nn1', 'true', /\(the state safe-mode is held on nn1; nn1, nn2 are down\)/],
  ['nn2', 'true', /\(the state safe-mode is held on nn2; nn1, nn2 are down\)/],
  ['nn1', 'false', /\(nn1, nn2 are down\)/],
])('safe mode awaits the absent %s, and not-become-active-in-safemode is %s', async ([held, value, causes]) => {
  const settings = { 'dfs.ha.nn.not-become-active-in-safemode': value };
  const cluster = await after([`hold safe-mode ${held}`, 'kill nn1 nn2'], settings);
  expect((await cluster.check()).split('\n')[0]).toMatch(causes);
  expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
});

test.for([['disk full nn3'], ['kill zkfc3'], ['net cut nn3 journalnode'], ['net cut zkfc3 zookeeper']])(
  'of two absent standbys, the step brings back the one that would not meet `%s`',
  async ([step]) => {
    const cluster = await after(['pause nn3', 'kill nn2', step], {}, { nameNodes: 3 });
    expect(await cluster.check()).toMatch(
      /^NOT READY: no standby \(nn2 is down; nn3 is paused\)[\s\S]*halab start nn2$/,
    );
    await perform(cluster, ['start nn2']);
    await cluster.pass(40_000);
    expect((await observe(cluster)).verdict).toBe('at-risk');
  },
);

test.for([['kill zkfc2'], ['stop zkfc2'], ['pause zkfc2']])(
  'after `%s`, its cut link to the NameNode is a cause too',
  async ([step]) => {
    const cluster = await after([step, 'net cut zkfc2 nn2', 'kill nn1', 'kill zkfc1']);
    const [headline] = (await cluster.check()).split('\n');
    expect(/zkfc2 (is|are) (down|paused)/.test(headline), headline).toBe(headline.includes('the link is cut'));
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
  },
);

test.for([['net isolate m2'], ['net isolate jn2'], ['pause jn2']])(
  'an unformatted JournalNode is found after `%s`',
  async ([step]) => {
    const cluster = await after(['put', 'stop jn2', 'disk wipe jn2', 'start jn2', step], {}, { nameNodes: 3 });
    expect(await cluster.check(' --verbose')).toContain('jn2 has no VERSION file');
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
  },
);

test.for([['disk full nn1'], ['disk readonly nn1'], ['disk fail-sync nn1']])(
  'a stale active is not restarted under `%s`',
  async ([step]) => {
    const force = 'haadmin -transitionToActive --forceactive --forcemanual nn2';
    const cluster = await after(['stop zkfc2', 'stop zkfc1', force, step]);
    expect(await cluster.check()).toMatch(/so that nn1 can be restarted\.\n +halab heal f1/);
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
  },
);

test.for([['kill jn1'], ['pause jn1'], ['disk full jn1']])(
  '`%s` is no cause while the active is cut off from all JournalNodes',
  async ([step]) => {
    const settings = { 'dfs.qjournal.write-txns.timeout.ms': '60000', 'dfs.ha.log-roll.period': '600s' };
    const cluster = await after([step, 'net cut nn1 journalnode'], settings);
    const { findings } = await observe(cluster);
    expect(findings.find(({ id }) => id === 'active-rejects-writes')).toMatchObject({
      rootCauses: [{ type: 'fault', summary: expect.stringContaining('the link is cut') }],
      command: expect.stringMatching(/^heal/),
    });
  },
);

test.for([['kill jn3'], ['pause jn3'], ['net isolate jn3']])(
  "a standby's cut link to a JournalNode is a cause beside `%s`",
  async ([step]) => {
    const { findings } = await observe(await after([step, 'net cut nn2 jn3']));
    expect(findings.find(({ id }) => id === 'journal-degraded').rootCauses).toContainEqual(
      expect.objectContaining({ summary: expect.stringContaining('between nn2 and jn3') }),
    );
  },
);

test.for([['net cut dn3 nn1'], ['net cut dn3 m1 --one-way'], ['net cut m1 dn2 --one-way']])(
  'a DataNode that `%s` keeps from the active is a risk',
  async ([step]) => {
    const cluster = await after([step]);
    const { verdict, findings } = await observe(cluster);
    expect(verdict).toBe('at-risk');
    expect(findings.map(({ summary }) => summary)).toContainEqual(expect.stringMatching(/^dn\d cannot reach nn1$/));
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready', trail: ['heal f1'] });
  },
);

test.for([
  ['kill nn1 nn2', 'true'],
  ['stop nn2 nn1', 'true'],
  ['kill nn1 nn2', 'false'],
])('safe mode awaits both NameNodes after `%s`, and not-become-active-in-safemode is %s', async ([step, value]) => {
  const cluster = await after(['hold safe-mode namenode', step], { 'dfs.ha.nn.not-become-active-in-safemode': value });
  const { rootCauses } = (await observe(cluster)).findings.find(({ id }) => id === 'no-active');
  expect(rootCauses.some(({ type }) => type === 'fault')).toBe(value === 'true');
  expect(await followNext(cluster)).toMatchObject({ outcome: 'ready' });
});

test.for([
  ['kill jn3', 'disk slow jn3 300ms'],
  ['pause jn3', 'net delay nn1 jn3 300ms'],
  ['kill zk1', 'disk slow zk1 300ms'],
])('the risk of `%s` also has the cause `%s`', async (steps) => {
  const { findings } = await observe(await after(steps));
  expect(findings.find(({ id }) => id.endsWith('-degraded')).rootCauses).toContainEqual(
    expect.objectContaining({ type: 'fault' }),
  );
});

test.for([['net cut dn1 dn2'], ['net cut dn3 dn1 --one-way'], ['net cut datanode datanode']])(
  'a pipeline that `%s` breaks is a risk',
  async ([step]) => {
    const cluster = await after([step]);
    expect(await observe(cluster)).toMatchObject({
      verdict: 'at-risk',
      findings: [{ consequence: expect.stringContaining('DataNodes that cannot reach each other') }],
    });
    expect(await followNext(cluster)).toMatchObject({ outcome: 'ready', trail: ['heal f1'] });
  },
);

test.for([['kill nn2'], ['pause nn2'], ['stop nn2']])(
  'a broken pipeline is also reported after `%s`',
  async ([step]) => {
    const { findings } = await observe(await after(['net cut dn1 dn2', step]));
    expect(findings.map(({ summary }) => summary)).toContain('dn1 cannot reach dn2');
  },
);

test.for([
  ['net refuse zk2 --from zk1', 'kill zk3'],
  ['net refuse m2 --from m1', 'kill zk3'],
  ['net refuse zk2 --from zk1', 'kill m3'],
])('after `%s` and `%s`, the link that keeps followers from the winner comes first', async ([fault, kill]) => {
  const cluster = await after([fault, kill]);
  const { outcome, trail } = await followNext(cluster);
  expect([outcome, trail[0]]).toEqual(['ready', 'heal f1']);
});

test.for([['disk full zkfc2'], ['disk readonly zkfc2'], ['disk full zkfc']])(
  'after `%s`, a ZKFC that is down only needs a start',
  async ([fault]) => {
    const { next } = await observe(await after(['kill zkfc2', fault]));
    expect(next.command).toBe('start zkfc2');
  },
);

test.for([
  ['kill jn3', 'disk readonly jn2 jn3'],
  ['kill jn1', 'disk full jn1 jn2'],
  ['kill jn3', 'net cut nn1 jn2,jn3'],
])('after `%s` and `%s`, an aborted NameNode does not need the JournalNode that is down', async (steps) => {
  const cluster = await after(['kill nn2', ...steps, 'put']);
  const { findings } = await observe(cluster);
  const [{ id, rootCauses }] = findings;
  expect([id, rootCauses[0]]).toMatchObject(['no-active', { type: 'fault', target: 'f1' }]);
  expect(JSON.stringify(rootCauses.slice(1))).not.toContain('jn');
});
