/** The arguments with which each command that acts on a cluster runs both live and simulated. */
interface Case {
  /** Arguments with which the command succeeds. Absent if it needs Apache's daemons. */
  readonly good?: string;
  readonly bad: readonly string[];
  /** Command lines that prepare both clusters. */
  readonly before?: readonly string[];
  /** For a command that reports measurements: the part of its text, and the JSON fields, that must be equal. */
  readonly same?: { readonly text: RegExp; readonly fields: readonly string[] };
}

const READY = 'check --wait 120';
const ROLL = 'hdfs dfsadmin -rollEdits';

/** The commands that damage data come last. */
export const CASES: Readonly<Record<string, Case>> = {
  status: {
    before: [READY],
    good: '--wait --timeout 60s',
    bad: ['extra', '--wait soon', '--wait 0', '--timeout soon', '--ns hdfs-cluster', '--dry-run'],
    same: {
      text: /^lab \S+ \(fast timers\), nameservice \S+|^active \S+ +lock|^HOST|^Failover /gm,
      fields: ['profile', 'writable'],
    },
  },
  check: { good: '--wait 120 --timeout 60s', bad: ['--wait soon', '--prometheus --json', '--force'] },
  'net cut': { good: 'dn1 dn2 --one-way --for 1h', bad: ['dn1', 'dn1 dn9', 'dn1 dn2 dn3', 'dn1 dn2 --for soon'] },
  'net isolate': { good: 'dn1 dn2 --one-way', bad: ['', ','] },
  'net halves': { good: 'dn1 dn2,dn3', bad: ['dn1 dn1', 'dn1 dn2 --one-way'] },
  'net bridge': { good: 'dn1 dn2 --over dn3', bad: ['m1 m2', 'm1 m2 --over m1', "m1 m2 --over ''"] },
  'net dark': { good: 'm3', bad: ['dn1'] },
  'net delay': { good: 'dn1 dn2 5ms --jitter 2ms', bad: ['dn1 dn2 soon', 'dn1 dn2 5ms --jitter'] },
  'net loss': { good: 'dn1 dn2 30%', bad: ['dn1 dn2 some', 'dn1 dn2 300%'] },
  'net bandwidth': { good: 'dn1 dn2 64K', bad: ['dn1 dn2 fast'] },
  'net refuse': { good: 'dn3 --from dn1 --port 9866', bad: ['dn3 --port http'] },
  'net half-open': { good: 'dn1 dn2', bad: ["dn1 ''"] },
  'net unresolve': { good: 'dn3 --from dn1', bad: ['dn3 --from dn9'] },
  'net readdress': { bad: ['dn9', 'dn3 --old loud'] },
  'disk slow': { good: 'dn1 1ms --jitter 1ms', bad: ['dn1', 'dn1 soon'] },
  'disk full': { good: 'dn1 dn2', bad: ['dn9'] },
  'disk readonly': { good: 'dn1', bad: [''] },
  'disk fail-sync': { good: 'dn1', bad: ['dn1 --jitter 1ms'] },
  'disk lose-unsynced': { good: 'dn1', bad: ['dn1 --for'] },
  'clock step': { good: 'dn1 +90s', bad: ['dn1 90s', 'dn1'] },
  hold: { good: 'safe-mode nn2', bad: ['asleep', 'safe-mode jn1'] },
  'stale-keytab': { bad: ['nn1', 'nn9'] },
  heal: { before: ['net cut dn1 dn2', 'pause dn3'], good: '', bad: ['f999', '--wait soon'] },
  kill: { good: 'dn1', bad: ['', 'dn9', 'dn1 --power-loss', 'dn1 --force', '-9 dn1'] },
  pause: { good: 'dn1 --for 100ms', bad: ['dn1 --for soon'] },
  resume: { before: ['pause dn1'], good: 'dn1', bad: ['dn1 --for 1s'] },
  stop: { good: 'dn1', bad: ['dn9'] },
  start: { before: ['kill dn1'], good: 'dn1 dn2', bad: ['dn9'] },
  restart: { good: 'dn1', bad: [''] },
  expire: { before: [READY], good: 'standby-zkfc', bad: ['dn1', '0xg'] },
  'kill-active': {
    good: '--target jn --max-outage 1m',
    bad: ['--target all', '--rounds 0', '--timeout 0', '--max-outage 0s', '--max-outage 30'],
    same: { text: /PASSED/g, fields: ['target', 'passed'] },
  },
  'disk drop-segment': { before: [ROLL, ROLL], good: 'jn3', bad: ['zk1'] },
  'disk corrupt': { good: 'jn3', bad: ['zkfc1'] },
  'disk copy': { before: ['stop jn3'], good: 'jn1 jn3', bad: ['jn1 jn2', 'dn1 jn9', 'journalnode jn3'] },
  'disk wipe': { before: ['stop dn3'], good: 'dn3', bad: ['dn9', 'dn1'] },
};
