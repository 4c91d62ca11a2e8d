/** Mistakes that the account's oracle must notice, as text substitutions. `steps` gets the active and the standby. */

const powerLoss = (active) => [{ powerLoss: active.replace('nn', 'm') }];

export const ACCOUNT_MUTANTS = [
  {
    name: "sshfence's timeout is blamed although it is not configured",
    file: 'account/waits.ts',
    find: '{ key, valueMs }',
    replace: "{ key: timer === 'graceful-fence' ? 'dfs.ha.fencing.ssh.connect-timeout' : key, valueMs }",
    steps: powerLoss,
    caughtBy: /^timer: dfs.ha.fencing.ssh/m,
  },
  {
    name: 'a sentence names sshfence although it did not run',
    file: 'report/explain-failover.ts',
    find: "'timed out' : 'failed'",
    replace: "'timed out, and sshfence timed out' : 'failed'",
    steps: powerLoss,
    caughtBy: /^fencing: sshfence never ran/m,
  },
  {
    name: 'a late event of the old ZKFC rewrites the phases',
    file: 'account/phases.ts',
    find: "lockSilentSince(account) !== undefined || isPast(next.running, 'detect')",
    replace:
      '!(next.running = { ...next.running, phases: [], ' +
      'ledger: { ...next.running.ledger, beganMs: next.running.beganMs } })',
    settings: { 'ipc.client.connect.timeout': '9000', 'dfs.qjournal.write-txns.timeout.ms': '8000' },
    steps: (active, standby) => [
      { net: { cut: { from: active.replace('nn', 'm'), to: [standby.replace('nn', 'm'), 'm3'] } } },
    ],
    caughtBy: /^rewritten: a phase changed/m,
  },
  {
    name: 'a serve phase without a write',
    file: 'account/phases.ts',
    find: "...endPhase(running, 'catchUp', atMs)",
    replace: "...endPhase(endPhase(running, 'catchUp', atMs), 'serve', atMs), servedMs: atMs",
    steps: (active, standby) => [{ pause: active }, { hold: { state: 'safe-mode', on: standby } }],
    caughtBy: /^serve: nn\d acknowledged no write/m,
  },
  {
    name: 'no wait is ever named',
    file: 'account/ledger.ts',
    find: 'toMs < ledger.beganMs',
    replace: 'true',
    steps: powerLoss,
    caughtBy: /^unexplained: \d+ ms/m,
  },
  {
    name: 'the latest step is taken for the cause',
    file: 'account/cause.ts',
    find: 'const threat = threatOf(account);',
    replace: 'const threat = step;',
    steps: (active) => [{ pause: active }, { wait: '500ms' }, { kill: 'dn1' }],
    caughtBy: /^cause: "kill dn1" did not affect/m,
  },
];
