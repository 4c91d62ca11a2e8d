/** The KDC's links, and keys that it has rotated. */
import { cut, link } from '../../account/sequences.js';
import { fault, KDC, set, staleKeytab } from './states.js';
import { blocking, doubt, NO_WRITES, READY, risk, testVerdicts } from './verdicts.js';

const REJECTED = 'not ready: new tickets are rejected';

testVerdicts([
  [READY, [KDC]],
  // ZooKeeper needs no ticket.
  [READY, [KDC, fault(cut('zk1', 'kdc')), staleKeytab('zk2'), staleKeytab('kdc')]],
  [
    'at risk: nn2 can reach kdc only slowly',
    [KDC, fault(link('delay', 'nn2', 'kdc', { delayMs: 5 }))],
    risk('kdc-unavailable', 'kdc', 'heal f1'),
  ],
  [
    'unknown: no new tickets (clients cannot open connections to kdc)',
    [KDC, fault(link('refuse', 'clients', 'kdc'))],
    risk('kdc-unavailable', 'kdc', 'heal f1', { impact: /KDC/ }),
    doubt('kdc-unavailable'),
  ],
  ['at risk: jn1 has a stale keytab', [KDC, staleKeytab('jn1')], risk('stale-keytab', 'jn1', 'heal f1')],
  [`${REJECTED} (nn2 has a stale keytab)`, [KDC, staleKeytab('nn2')], blocking('stale-keytab', 'nn2', 'heal f1')],
  [
    `${REJECTED} (nn1 has a stale keytab)`,
    [KDC, staleKeytab('nn1')],
    blocking('stale-keytab', 'nn1', 'heal f1', NO_WRITES),
  ],
  [
    `${REJECTED} (nn1 has a stale keytab); nn1, nn2 are active at the same time`,
    [KDC, staleKeytab('nn1'), set('nn2', { haState: 'ACTIVE' })],
    blocking('stale-keytab', 'nn1', 'heal f1', NO_WRITES),
    blocking('two-actives', 'nn1 nn2', undefined),
  ],
]);
