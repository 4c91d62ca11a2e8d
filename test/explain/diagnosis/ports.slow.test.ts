/** A NameNode's RPC, service and lifeline ports are one NameNode, whichever logs show that. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { drawProduction, FIRST_PRODUCTION_SEED } from '../../oracle/production/draw.mjs';
import { simulateFailures, withFiles } from '../../oracle/production/simulate.mjs';

const without = (pattern) => (log) => ({ ...log, text: log.text.replace(pattern, '') });
const SELECTIONS = {
  'all logs': (logs) => logs,
  "the ZKFCs' logs": (logs) => logs.filter(({ name }) => name.startsWith('zkfc')),
  "only the clients' port in the NameNodes' logs": (logs) => logs.map(without(/.*(service RPC|Lifeline RPC).*\n/g)),
  "no port in the NameNodes' logs": (logs) => logs.map(without(/.*(RPC up at|Lifeline RPC).*\n/g)),
};

test.for([['servicePort'], ['lifelinePort'], ['servicePort', 'lifelinePort']])('%s %s', async (styles) => {
  const cluster = { ...drawProduction(FIRST_PRODUCTION_SEED), nameNodes: 2, observers: 0, styles };
  const { logs } = await withFiles(cluster, (source) => simulateFailures(source, ['active-killed'], 1));
  for (const [name, select] of Object.entries(SELECTIONS)) {
    const { incidents, daemons } = await explain(select(logs));
    expect(incidents, name).toMatchObject([{ trigger: 'namenode-died', from: 'nn1', to: 'nn2' }]);
    expect(
      daemons.filter(({ kind }) => kind === 'namenode'),
      name,
    ).toHaveLength(2);
  }
});
