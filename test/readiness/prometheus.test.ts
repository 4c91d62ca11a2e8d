import { expect, test } from 'vitest';
import { prometheusText } from '../../src/readiness/prometheus.js';

const finding = { nameservice: 'ns', id: 'journal-degraded', severity: 'at-risk' };
const role = { id: 'nn1', kind: 'namenode', host: 'm1', answers: false, haState: 'ACTIVE' };
const state = { observedAtMs: 1500, hosts: [{ roles: [role] }] };
const readiness = { verdict: 'at-risk', findings: [finding, finding], unverified: [] };
const samples = (cluster) =>
  prometheusText(cluster, state, readiness)
    .split('\n')
    .filter((line) => !line.startsWith('#'));

test('each series appears once, and a NameNode that does not answer has no state', () => {
  expect(samples('c').filter((line) => !line.endsWith(' 0'))).toEqual([
    'halab_readiness_verdict{cluster="c",verdict="at-risk"} 1',
    'halab_readiness_findings{cluster="c",nameservice="ns",id="journal-degraded",severity="at-risk"} 2',
    'halab_check_timestamp_seconds{cluster="c"} 1.5',
  ]);
});

test('label values are escaped', () => {
  expect(samples('a"b\\c\nd').at(-1)).toBe(String.raw`halab_check_timestamp_seconds{cluster="a\"b\\c\nd"} 1.5`);
});

test('every verdict and HA state has a series, so that an alert can wait for 0 or for 1', () => {
  const roles = [
    { ...role, answers: true },
    { id: 'jn1', kind: 'journalnode', host: 'm1', answers: false },
  ];
  const unverified = [{ nameservice: 'ns', id: 'fencing', decisive: false }];
  const text = prometheusText(
    'c',
    { ...state, hosts: [{ roles }] },
    { verdict: 'not-ready', findings: [], unverified },
  );
  expect(text.match(/^halab_.*/gm).map((line) => line.replace('cluster="c",', ''))).toEqual([
    'halab_readiness_verdict{verdict="ready"} 0',
    'halab_readiness_verdict{verdict="at-risk"} 0',
    'halab_readiness_verdict{verdict="not-ready"} 1',
    'halab_readiness_verdict{verdict="unknown"} 0',
    'halab_readiness_unverified{nameservice="ns",id="fencing",decisive="false"} 1',
    'halab_role_up{role="nn1",kind="namenode",host="m1"} 1',
    'halab_role_up{role="jn1",kind="journalnode",host="m1"} 0',
    'halab_namenode_state{role="nn1",state="active"} 1',
    'halab_namenode_state{role="nn1",state="standby"} 0',
    'halab_namenode_state{role="nn1",state="observer"} 0',
    'halab_check_timestamp_seconds{cluster="c"} 1.5',
  ]);
  expect(text.match(/^# HELP (halab_\w+) \S.*\n# TYPE \1 gauge$/gm)).toHaveLength(7);
});
