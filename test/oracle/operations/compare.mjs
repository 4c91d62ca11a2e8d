/** Compares the outcomes of the same operations on halab's roles and on Apache's daemons. */

/** Two outages agree if they differ by at most the larger of these. */
const TOLERANCE = { share: 0.25, ms: 4000 };

/** Which server leads is a race, and a new leader restarts the timeout of every session. */
export const OTHER_LEADER = ' (only one run lost the ZooKeeper leader)';

const withoutWinner = (states) =>
  states
    .replace(/nn\d (active|standby)/g, '$1')
    .split(', ')
    .sort()
    .join(', ');
const hasNoNameNode = (outcome) => outcome?.states.match(/nn\d down/g)?.length === 2;
const outageText = ({ outageMs }) => (outageMs === undefined ? 'open' : `${(outageMs / 1000).toFixed(1)} s`);

function outagesAgree({ step, isRace }, own, apache) {
  if (own.outageMs === undefined || apache.outageMs === undefined) return own.outageMs === apache.outageMs;
  // A JVM's start ends an outage later, or begins it later if a restarted ZKFC demotes its NameNode.
  const isTakenOver = step.restart !== undefined && apache.isFailover && !isRace;
  const jvmMs = (step.start ?? step.restart) && !isTakenOver ? Math.max(0, apache.tookMs - own.tookMs) : 0;
  return Math.abs(own.outageMs - apache.outageMs) <= jvmMs + Math.max(TOLERANCE.ms, TOLERANCE.share * apache.outageMs);
}

function differenceOf(operation, own, apache) {
  if (own === undefined || apache === undefined) return `it did not run on ${own ? 'Apache' : 'halab'}`;
  const states = [own, apache].map((each) => (operation.isRace ? withoutWinner(each.states) : each.states));
  if (own.exitCode !== apache.exitCode) return `exit code ${own.exitCode}, on Apache ${apache.exitCode}`;
  if (states[0] !== states[1]) return `${own.states}; on Apache ${apache.states}`;
  if (outagesAgree(operation, own, apache)) return undefined;
  const [shorter, longer] = [own, apache].sort((a, b) => a.outageMs - b.outageMs);
  const isOfLeader =
    longer.lostLeader && shorter.lostLeader === false && longer.outageMs - shorter.outageMs < 2 * TOLERANCE.ms;
  return `outage ${outageText(own)}, on Apache ${outageText(apache)}${isOfLeader ? OTHER_LEADER : ''}`;
}

/** One line for each operation that differs. */
export const differencesOf = (operations, own, apache) =>
  operations.flatMap((operation, index) => {
    // If both NameNodes start together, the one whose process is ready first wins.
    const isRace = operation.isRace || (operation.step.start === 'namenode' && hasNoNameNode(apache[index - 1]));
    const difference = differenceOf({ ...operation, isRace }, own[index], apache[index]);
    return difference === undefined ? [] : `${index + 1}. ${(apache[index] ?? own[index])?.text}: ${difference}`;
  });
