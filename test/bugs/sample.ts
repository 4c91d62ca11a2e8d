/** A valid bug file, of which a test replaces some keys. */
import { stringify } from 'yaml';
import { parseBug } from '../../src/bugs/file.js';

const SAMPLE = {
  id: 'HDFS-1',
  product: 'hadoop',
  title: 'A title',
  harm: 'outage',
  description: 'What happens.',
  releases: {
    affected: ['3.2.4', '3.3.0 to 3.3.6'],
    fixed: ['3.2.5 to 3.2.10', '3.4.0 and later'],
    unaffected: ['2.10.0 to 3.2.3'],
    evidence: 'The source.',
    source: [{ artifact: 'hadoop-hdfs', file: 'A.java', has: 'x' }],
  },
  proof: { affected: '3.3.6', fixed: '3.4.0' },
  drill: {
    config: { hadoop: { 'dfs.replication': 1, 'dfs.ha.log-roll.period': '1s' } },
    steps: [{ wait: '1s' }, { name: 'crash', kill: 'nn1' }],
  },
  trigger: [{ log: 'trigger', within: '1s' }],
  symptom: [
    { log: 'first symptom', within: '1s' },
    { log: 'second symptom', within: '1s' },
  ],
  healthy: [{ log: 'healthy', within: '1s' }],
};

export const SAMPLE_RELEASES = SAMPLE.releases;

/** A valid workaround, whose cost has both parts. */
export const SAMPLE_WORKAROUND = {
  text: 'Avoid it.',
  config: { hadoop: { 'dfs.replication': 2 } },
  cost: { verified: 'Reads wait.', expect: [{ log: 'cost', within: '1s' }], unverified: 'Disks fill.' },
};

export const sampleBug = (keys = {}) => parseBug(stringify({ ...SAMPLE, ...keys }), 'HDFS-1.yaml');
