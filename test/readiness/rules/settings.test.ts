/** Findings about files and settings: those of a lab's hosts, and those on which a real cluster's NameNodes differ. */
import { describe, expect, test } from 'vitest';
import { act, readLog, repairOf, runOn } from '../../../src/readiness/repair.js';
import { typedCommandsOf, typedLines } from '../../../src/readiness/setup.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { ALL_HOSTS, cluster, dead, readinessAfter, stateAfter, stopped, VACANT, WATCHED } from './states.js';
import { blocking, doubt, READY, risk, testVerdicts } from './verdicts.js';

const KEY = 'dfs.blocksize';
const VALUES = [
  { nameNode: 'nn1', value: '1m' },
  { nameNode: 'nn2', value: '2m' },
];
const differing = (more) => [
  WATCHED,
  cluster({
    differingSettings: [
      { key: KEY, values: VALUES, outdated: ['nn2'], comparedWith: 'active', mayRefuseClients: [], ...more },
    ],
  }),
];
const differs = (more, roles = 'nn2') => risk('settings-differ', roles, undefined, more);
const on = (kind, ids) =>
  repairOf(
    kind,
    ids.split(' ').map((id) => ({ id })),
  );
const DIFFERS = `at risk: nn2 runs with another ${KEY}`;
const installation = (how) => cluster({ lostInstallations: [{ root: '/opt/halab', how }] });
const clients = (nameservice, condition) =>
  cluster({ clientProblems: [{ nameservice, condition, summary: 'a key is missing' }] });
const NO_CLIENTS = 'at risk: clients with these files cannot connect to ns';

testVerdicts([
  [DIFFERS, differing(), differs({ evidence: 'nn1 has 1m, nn2 has 2m.', nextStep: /active's value.*restart nn2\.$/ })],
  [
    DIFFERS,
    differing({ comparedWith: 'files', inFiles: '1m' }),
    differs({ evidence: /2m, the files have 1m/, nextStep: /these files.*restart nn2\.$/ }),
  ],
  [DIFFERS, differing({ comparedWith: 'newest' }), differs({ nextStep: /restart nn2, which started earlier\.$/ })],
  [DIFFERS, differing({ values: [VALUES[0], { nameNode: 'nn2' }] }), differs({ evidence: /^\D*secret\D*$/ })],
  [
    `at risk: nn1, nn2 run with another ${KEY}`,
    differing({ outdated: ['nn1', 'nn2'] }),
    differs({ nextStep: /restart nn1, nn2\. nn1 is active: hand over/ }, 'nn1 nn2'),
  ],
  [
    `unknown: nn2 and the active disagree on ${KEY}`,
    differing({ mayRefuseClients: ['nn2'] }),
    differs(),
    doubt('settings-differ'),
  ],

  [
    "not ready: the lab's installation was removed",
    [installation('removed')],
    blocking('installation-lost', '', 'down', { evidence: /\/opt\/halab.*no longer exists/ }),
  ],
  [
    "at risk: the lab's installation was replaced",
    [installation('replaced')],
    risk('installation-lost', '', 'down', { evidence: /changed/ }),
  ],
  [
    NO_CLIENTS,
    [clients('ns', 'of-a-later-release')],
    risk('client-config', '', undefined, { condition: 'client-misconfigured', why: 'a key is missing.' }),
  ],
  [
    NO_CLIENTS,
    [clients('ns', 'port-in-use/admin-server')],
    risk('client-config', '', undefined, { condition: 'port-in-use/admin-server' }),
  ],
  [
    NO_CLIENTS,
    [clients('ns', 'port-in-use/of-a-later-release')],
    risk('client-config', '', undefined, { condition: 'client-misconfigured' }),
  ],
  [READY, [clients('other', 'client-misconfigured')]],
]);

test.each([
  ['ha.zookeeper.quorum', true],
  ['dfs.ha.fencing.methods', true],
  ['dfs.namenode.rpc-address.ns.nn1', true],
  ['dfs.ha.tail-edits.period', false],
  ['dfs.ha.log-roll.period', false],
  ['dfs.ha.nn.not-become-active-in-safemode', false],
  ['my.ha.key', false],
])('a change of %s needs a restart of the ZKFC: %s', (key, isNeeded) => {
  expect(readinessAfter(differing({ key })).next.nextStep.includes('ZKFC')).toBe(isNeeded);
});

describe("a mistake in the hosts' files", () => {
  const EDIT = { hosts: ['m2'], file: 'hdfs-site.xml', key: 'a.key', value: '1', replaces: undefined };
  const PROBLEM = {
    ...EDIT,
    reader: 'namenode',
    effect: 'stops',
    condition: 'port-in-use',
    summary: 'a.key is wrong',
    nextStep: 'Correct it.',
  };
  const mistake = (more) =>
    cluster({
      setupProblems: [
        { ...PROBLEM, effect: 'harmless', summary: 'a typo' },
        { ...PROBLEM, ...more },
      ],
    });

  test.each([
    ['zookeeper', 'zookeeper-degraded', ['zk2']],
    ['journalnode', 'journal-degraded', ['jn2']],
    ['namenode', 'no-standby', ['nn2']],
    ['zkfc', 'standby-zkfc', ['zkfc2']],
    ['datanode', 'datanodes-unregistered', ['dn2']],
    ['client', 'client-config', []],
  ])('that a %s reads puts a running cluster at risk', (reader, id, roles) => {
    expect(readinessAfter(mistake({ reader }))).toMatchObject({
      verdict: 'at-risk',
      findings: [
        { id, roles, summary: PROBLEM.summary, evidence: '', blocksWrites: false, condition: { id: 'port-in-use' } },
      ],
      next: { nextStep: PROBLEM.nextStep, transient: false, edit: EDIT },
    });
  });

  test.each([
    ['no standby', [dead('nn2 jn3')], ['no-standby', 'no-standby', 'journal-degraded'], false],
    ['no active', [VACANT], ['no-active', 'no-active', 'no-standby'], true],
    ['no active, in a build by hand', [VACANT, cluster({ isByHand: true })], ['no-active'], true],
    ['no standby, in a build by hand', [dead('nn2'), cluster({ isByHand: true })], ['no-standby', 'no-standby'], false],
  ])('comes first in a cluster with %s', (_, changes, ids, blocksWrites) => {
    const { findings, next } = readinessAfter(mistake(), changes);
    expect(findings.map(({ id }) => id)).toEqual(ids);
    expect(findings[0]).toMatchObject({ severity: 'not-ready', summary: PROBLEM.summary, blocksWrites });
    expect(next.edit).toEqual(EDIT);
  });

  test.each([
    [[], true],
    [[dead('jn3')], true],
    [[dead('nn2')], false],
  ])('that belongs to a later stage is due once the NameNodes run: %#', (changes, isDue) => {
    expect(readinessAfter(mistake({ effect: 'pending' }), changes).next.nextStep === PROBLEM.nextStep).toBe(isDue);
  });

  test.each([{ command: 'restart nn2' }, { typed: [{ host: 'm2', line: 'mkdir /a' }] }])(
    'is no edit if it has %j',
    (repair) => {
      expect(readinessAfter(mistake(repair)).next).toEqual({ nextStep: PROBLEM.nextStep, transient: false, ...repair });
    },
  );

  test('may have a condition that this release does not know', () => {
    expect(readinessAfter(mistake({ condition: 'new' })).findings[0].condition.id).toBe('invalid-configuration');
  });
});

describe('in a build by hand', () => {
  const daemon = (verb, kind) => `hdfs --daemon ${verb} ${kind}`;

  test.each([
    [on('start', 'jn2 jn3 nn1'), [`On m2, m3: ${daemon('start', 'journalnode')}`]],
    [
      on('start', 'm2'),
      [
        'On m2: zkServer.sh start',
        ...['journalnode', 'namenode', 'zkfc', 'datanode'].map((kind) => `On m2: ${daemon('start', kind)}`),
      ],
    ],
    [on('stop', 'nn1 zk1'), ['On m1: zkServer.sh stop', `On m1: ${daemon('stop', 'namenode')}`]],
    [
      on('restart', 'nn1 zk1'),
      ['On m1: zkServer.sh restart', `On m1: ${daemon('stop', 'namenode')}; ${daemon('start', 'namenode')}`],
    ],
    [runOn({ host: 'm2' }, 'Format it.', 'hdfs namenode -format'), ['On m2: hdfs namenode -format']],
    [on('start', 'jn3 zk2'), ['On m2: zkServer.sh start', `On m3: ${daemon('start', 'journalnode')}`]],
    [on('resume', 'm2'), []],
    [readLog({ id: 'nn1' }), []],
    [act('Edit the file.'), []],
  ])("step %# has Apache's commands", (step, lines) => {
    const { typed } = typedCommandsOf({ everyRole: rolesOf(stateAfter(dead('m2 jn3')).state), isByHand: true }, step);
    expect(typedLines(typed)).toEqual(lines);
    expect(typed === undefined).toBe(lines.length === 0);
  });

  test.each([true, false])('only, the next step has them: %s', (isByHand) => {
    expect('typed' in readinessAfter(dead('nn2'), cluster({ isByHand })).next).toBe(isByHand);
  });

  test('a cluster that has never run is not started with `up`', () => {
    const { verdict, next } = readinessAfter(stopped(ALL_HOSTS), cluster({ isByHand: true }));
    expect([verdict, next.command]).toEqual(['not-ready', expect.stringMatching(/^start jn/)]);
  });
});
