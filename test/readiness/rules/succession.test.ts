/** The verdict with two standbys, of which either may win the election. */
import { cut, disk, slowDisk } from '../../account/sequences.js';
import { configured, dead, fault, lockHeldBy, set, silent, THREE_NAMENODES, TRUE, VACANT } from './states.js';
import { blocking, doubt, next, NO_WRITES, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const three = (...changes) => [THREE_NAMENODES, changes];
const SAFE = { safeMode: true, safeModeReason: 'starting' };
const IN_VAIN = 'unknown: nn3 may win the election and then not serve';
const HANGS = { type: 'constant', succeeds: true, takesMs: Infinity };
const FAILS = { ...TRUE, succeeds: false };
const LOST_NN1 = risk('no-standby', 'nn1', 'start nn1', { condition: 'standby-lost' });
const noActive = (command, more) => blocking('no-active', 'nn1 nn2 nn3', command, { ...NO_WRITES, ...more });

testVerdicts([
  ['ready: nn2, nn3 can take over', three()],
  [READY, three(set('nn3', { haState: 'OBSERVER' }))],
  ['at risk: nn3 is down', three(dead('nn3')), risk('no-standby', 'nn3', 'start nn3', { condition: 'standby-lost' })],
  ['at risk: zkfc3 is down', three(dead('zkfc3')), risk('standby-zkfc', 'zkfc3', 'start zkfc3')],
  [
    'at risk: zkfc3 is down',
    three(dead('zkfc3'), set('nn3', { txid: undefined })),
    risk('standby-zkfc', 'zkfc3', 'start zkfc3'),
  ],
  [
    'at risk: nn3 cannot write to disk',
    three(fault(disk('readOnlyDisk', 'nn3'))),
    risk('standby-storage', 'nn3', 'heal f1'),
  ],
  [
    'not ready: no standby (nn2, nn3 are down)',
    three(dead('nn2 nn3')),
    blocking('no-standby', 'nn2 nn3', 'start nn2 nn3'),
  ],
  [
    'not ready: no standby (nn3 is down)',
    three(dead('nn3'), set('nn2', { haState: 'OBSERVER' })),
    blocking('no-standby', 'nn3', 'start nn3'),
  ],
  [
    'not ready: zkfc2 is down',
    three(dead('zkfc2 nn3')),
    blocking('standby-zkfc', 'zkfc2', 'start zkfc2'),
    risk('no-standby', 'nn3', 'start nn3'),
  ],
  ['unknown: nn3 is not responding', three(silent('nn3')), doubt('no-standby')],

  // A standby that is promoted keeps the lock, even if it cannot serve.
  [IN_VAIN, three(set('nn3', SAFE)), risk('standby-safe-mode', 'nn3', undefined, WAIT), doubt('no-standby')],
  [
    IN_VAIN,
    three(set('nn3', SAFE), fault(slowDisk('nn3', 5))),
    risk('standby-storage', 'nn3', 'heal f1'),
    risk('standby-safe-mode', 'nn3', undefined, WAIT),
    doubt('no-standby'),
  ],
  [
    'at risk: zkfc3 is down; nn3 is in safe mode',
    three(set('nn3', SAFE), dead('zkfc3')),
    risk('standby-zkfc', 'zkfc3', 'start zkfc3'),
    risk('standby-safe-mode', 'nn3', undefined, WAIT),
  ],
  [
    'at risk: nn3 cannot write to disk; nn3 is in safe mode',
    three(set('nn3', SAFE), fault(disk('readOnlyDisk', 'nn3'))),
    risk('standby-storage', 'nn3', 'heal f1'),
    risk('standby-safe-mode', 'nn3', undefined, WAIT),
  ],
  // Its ZKFC stays in the election until the health check times out.
  [IN_VAIN, three(fault(cut('zkfc3', 'nn3'))), risk('standby-zkfc', 'nn3', 'heal f1'), doubt('no-standby')],
  [
    'at risk: zkfc3 cannot reach nn3',
    three(fault(cut('zkfc3', 'nn3')), set('zkfc3', { inElection: false })),
    risk('standby-zkfc', 'nn3', 'heal f1'),
  ],
  // After a failed promotion, the next winner has to fence the loser.
  [
    'unknown: nn3 may win the election and fail, and nn2 may be unable to fence it',
    three(fault(disk('readOnlyDisk', 'nn3')), configured('zkfc2', { nameNodes: { nn1: { host: 'm1', port: 8020 } } })),
    risk('standby-storage', 'nn3', 'heal f1'),
    doubt('fencing'),
  ],

  // The doubt about one standby decides while the other is only starting.
  [
    'unknown: nn2 has a slow disk',
    three(silent('nn3', { uptimeMs: 100 }), fault(slowDisk('nn2', 5000))),
    risk('no-standby', 'nn3', undefined, WAIT),
    doubt('standby-storage'),
    next('heal f1'),
  ],

  // Starting another NameNode is no remedy for what it would lack too.
  [
    'not ready: too few DataNodes (dn1, dn2, dn3 are down)',
    three(dead('nn3 datanode')),
    blocking('no-datanode', 'dn1 dn2 dn3', 'start dn1 dn2 dn3'),
    risk('no-standby', 'nn3', 'start nn3'),
  ],
  [
    'not ready: too few DataNodes (dn1, dn2, dn3 are down); nn2 is in safe mode',
    three(dead('nn3 datanode'), set('nn2', SAFE)),
    blocking('no-datanode', 'dn1 dn2 dn3', 'start dn1 dn2 dn3'),
    blocking('standby-safe-mode', 'nn2', undefined, WAIT),
    risk('no-standby', 'nn3', 'start nn3'),
  ],
  [
    'not ready: nn2 cannot write to disk',
    three(dead('nn3'), fault(disk('readOnlyDisk', 'nn2')), fault(disk('failingSync', 'nn3'))),
    blocking('standby-storage', 'nn2', 'heal f1'),
    risk('no-standby', 'nn3', 'heal f2'),
  ],

  // No other standby gets a turn while the lock's holder is stuck.
  [
    'not ready: no NameNode is active (nn1 is down)',
    three(VACANT, lockHeldBy('nn2'), configured('zkfc2', { fencing: [FAILS] })),
    noActive(undefined, WAIT),
    LOST_NN1,
    risk('fencing', 'nn1 zkfc2', 'start nn1'),
  ],
  [
    'not ready: no NameNode is active (nn1 is down)',
    three(VACANT, configured('zkfc2', { fencing: [HANGS] })),
    noActive(undefined, WAIT),
    LOST_NN1,
    risk('fencing', 'nn1 zkfc2', undefined),
    doubt('no-standby'),
  ],
  [
    'not ready: no NameNode is active (the fencing command hangs)',
    three(VACANT, lockHeldBy('nn2'), configured('zkfc2', { fencing: [HANGS, TRUE] })),
    noActive(undefined, { otherCauses: ['the fencing command hangs'] }),
    blocking('fencing', 'nn1 zkfc2', undefined),
    LOST_NN1,
  ],
  [
    'not ready: no NameNode is active (the link is cut between zkfc2 and nn2)',
    three(VACANT, lockHeldBy('nn2'), fault(cut('zkfc2', 'nn2'))),
    noActive('heal f1'),
    blocking('standby-zkfc', 'nn2', 'heal f1'),
    LOST_NN1,
  ],
]);
