/** Reads the dashboard's failover panel as text, and compares each of its statements with the truth. */
import { describeFault } from '../../src/base/fault-text.js';
import { holdsQuorum } from './voting.js';

/** A role reports a step a moment after taking it. */
const REPORT_MS = 50;
/** The writer's usual pause before a fault, and the rounding of a duration. */
const WRITER_MS = 1000;
/** Longer than any chain of timers that precedes a promotion. */
const PROMOTION_MS = 200_000;
/** A ZooKeeper tick, by which a session can outlive its timeout, and its commit. */
const OVERDUE_MS = 3000;
const QUIET_MS = 60_000;
const SAMPLE_MS = 2000;
const BLOCKED_MS = 5000;

const zkfcOf = (nameNode) => nameNode.replace('nn', 'zkfc');
const WON = /^Checking for any old active/;
const UNITS = { ms: 1, s: 1000, min: 60_000 };
const DURATION = String.raw`(?:[\d.]+ (?:ms|s|min)\b ?)+`;
/** The name and the length with which a row of the chart begins. */
const CHART_ROW = new RegExp(`^ +(?:▶ )?[a-z]+(?: up)? {2,}${DURATION}`, 'gm');
export const msOf = (text) =>
  [...text.matchAll(/([\d.]+) (\w+)/g)].reduce((sum, [, n, unit]) => sum + n * UNITS[unit], 0);

/** The panel's statements. A part ends at a gap of two columns, at a rule, or with its line. */
export function readPanel(text) {
  const durationAfter = (words) => new RegExp(`${words} (${DURATION})`).exec(text)?.[1];
  return {
    running: /(?:Failing|Trying to fail) over (\w+) → (\w+|\?)/.exec(text)?.slice(1),
    finished: (/Failover (\w+) → (\w+)/.exec(text) ?? /((\w+)) became active again/.exec(text))?.slice(1),
    total: durationAfter(String.raw`(?:Failover \w+ → \w+|became active again) *`),
    cause: /cause: (.*?)(?: {2}| ─|$)/m.exec(text)?.[1],
    waited: durationAfter('(?:writer|clients) waited'),
    waiting: durationAfter('(?:writer|clients) waiting'),
    phases: /^\W*(?:▶ )?[a-z]+(?: up)? [^\n]*›.*/m.exec(text)?.[0].split(' › ') ?? text.match(CHART_ROW) ?? [],
    countdown: new RegExp(`(${DURATION})of (${DURATION})`).exec(text)?.slice(1).map(msOf),
    isOverdue: text.includes(': overdue'),
    holder: /(\w+) still holds the lock/.exec(text)?.[1],
    awaitsLeader: text.includes('Waiting for ZooKeeper to elect'),
    aborted: /(\w+) aborted and must/.exec(text)?.[1],
    blocked: /default Hadoop client .*?blocked on (\w+)/.exec(text)?.[1],
    isDenied: text.includes('No failover is under way'),
    isRuledOut: text.includes('cannot complete'),
    isHedged: /A failover may follow|Trying to fail over|No failover can proceed now/.test(text),
  };
}

/** An operator's action leaves no event, so the panel can name only its direct effect. */
const EFFECTS = [
  [/^graceful failover$/, /-failover/],
  [/^\w+ was put in safe mode$/, /-safemode enter/],
  [/^the ZooKeeper session of \w+ was closed$/, /^expire/],
  [/^\w+ (was promoted.*|left the active state)$/, /haadmin/],
];

/** The roles and hosts of the injected fault that `stated` describes. */
function partiesOf({ truth, faults }, stated) {
  const { fault } = truth.faults.find((each) => describeFault(each.fault) === stated) ?? {};
  if (fault) return fault.on ?? [...fault.from, ...fault.to];
  const [, subject, verb] = /^([\w.-]+) (killed|stopped|paused|lost power)$/.exec(stated) ?? [];
  const isInjected = (line) => (verb === 'lost power' ? /power/i.test(line) : line.split(' ').includes(subject));
  return subject !== undefined && faults.some(isInjected) ? [subject] : undefined;
}

function judgeCause(lab, claim, from, cause) {
  const { hosts } = lab.arena.map;
  for (const stated of cause.split(' and ')) {
    const action = EFFECTS.find(([effect]) => effect.test(stated))?.[1];
    const parties = partiesOf(lab, stated);
    const isRelevant = ({ id, kind }) => [from, zkfcOf(from)].includes(id) || /zookeeper|journalnode/.test(kind);
    const isHit = ({ name, roles }) =>
      roles.some((role) => isRelevant(role) && [role.id, name, '*'].some((each) => parties.includes(each)));
    if (action)
      claim(
        'cause',
        lab.faults.some((line) => action.test(line)),
        `no action: ${stated}`,
      );
    else claim('cause', parties !== undefined && hosts.some(isHit), `not an injected fault on ${from}: ${stated}`);
  }
}

/** What a phase's name claims must be in the logs, from the promotion of the old active on. */
function judgePhases({ truth }, claim, from, phases, sinceMs) {
  const logged = (pattern, role) =>
    truth.logs.some((line) => line.atMs >= sinceMs && pattern.test(line.text) && (role ?? line.role) === line.role);
  const ended = (name) => phases.some((phase) => new RegExp(`^\\W*${name} +\\d`).test(phase) && !phase.includes('▶'));
  const checks = truth.logs.filter(({ role, text }) => role === zkfcOf(from) && text.includes(' entered state: '));
  // A check that fails during the promotion takes effect after it.
  const wonMs = truth.logs.findLast(
    (line) => line.role === zkfcOf(from) && WON.test(line.text) && line.atMs <= sinceMs,
  )?.atMs;
  const current = checks.filter((_, index) => !(checks[index + 1]?.atMs < wonMs));
  const hasFailed = current.some(({ text }) => !text.endsWith('SERVICE_HEALTHY'));
  if (ended('detect')) claim('detect', hasFailed, 'no health check failed');
  if (ended('fence')) claim('fence', logged(/^Should fence/), 'nothing was fenced');
  if (ended('demote')) claim('demote', logged(/to cede active role/, zkfcOf(from)), 'it was not asked to cede');
  if (ended('announce')) claim('announce', logged(/No old node to fence|old node has our own data/), 'it fenced');
}

function judgeWriter({ truth, screen: { acks } }, claim, text, { waited, waiting }, promotion) {
  claim('writer', !/clients wait/.test(text), 'only the writer was measured');
  const isAbout = (stated, ms) => Math.abs(msOf(stated) - ms) <= WRITER_MS;
  if (waiting) claim('waiting', isAbout(waiting, truth.nowMs() - acks.at(-1)), `${truth.nowMs() - acks.at(-1)} ms`);
  if (!waited) return;
  const first = acks.findIndex((atMs) => atMs >= promotion.atMs);
  const gaps = acks.slice(1, first + 1).map((atMs, index) => atMs - acks[index]);
  const isTrue = gaps.some((ms) => isAbout(waited, ms) && ms >= gaps.at(-1));
  claim('waited', isTrue, `it waited ${gaps.at(-1)} ms for the promotion`);
}

function judgeWait({ truth, arena, shape }, claim, { countdown, isOverdue, holder, awaitsLeader, aborted }) {
  const [nowMs, roles] = [truth.nowMs(), truth.roles(arena)];
  const servers = roles.filter(({ kind }) => kind === 'zookeeper');
  // Delayed heartbeats, a trickling reply or a slow commit prolong a timer, and the panel must then admit it.
  const isProlonged = isOverdue && truth.faults.some(({ fault }) => /loss|delay|bandwidth|slowDisk/.test(fault.type));
  if (countdown) claim('countdown', countdown[0] <= countdown[1] + OVERDUE_MS || isProlonged, 'it is overdue');
  if (holder) {
    const won = truth.logs.findLast(({ text }) => WON.test(text));
    // One server can apply a deletion that was never committed, when it reads its log at a start.
    const unlocks = truth.unlocks.filter(({ atMs }) => atMs > won.atMs && atMs < nowMs - OVERDUE_MS);
    const isReleased = holdsQuorum(
      shape,
      unlocks.map(({ role }) => role),
    );
    claim('lock', won.role === holder && !isReleased, `${won.role} won last${isReleased ? ', and released it' : ''}`);
  }
  if (aborted) claim('aborted', roles.find(({ id }) => id === aborted).process === 'down', 'it runs');
  // A leader that is cut off or frozen keeps its mode until a timeout, and so do its followers.
  const isUndisturbed = arena.world.faults.length === 0 && roles.every(({ process }) => process !== 'paused');
  if (awaitsLeader && isUndisturbed)
    claim(
      'election',
      servers.some(({ state }) => state !== 'leader' && state !== 'follower'),
      'it has one',
    );
}

/**
 * A doubt would hide a certain failover, unless there is an unreliable link, a finding, an active that still serves,
 * a frozen NameNode whose promotion is being attempted, or an election, which can outlast the ZKFCs' retries.
 */
const mayDoubt = ({ arena, truth }, text) =>
  truth
    .roles(arena)
    .some(({ id, process }) => process === 'paused' && /^nn/.test(id) && truth.attempting.has(zkfcOf(id))) ||
  !truth.roles(arena).some(({ state }) => state === 'leader' || state === 'standalone') ||
  arena.world.faults.some(({ fault }) => fault.type !== 'cut' && fault.type !== 'clock') ||
  /not ready|● \w+ ACTIVE/.test(text);

export function judgePanel(lab, text) {
  const { truth } = lab;
  const claim = lab.claimsIn(text);
  const panel = readPanel(text);
  const [last, before] = truth.promotions.toReversed();
  if (last.atMs > truth.nowMs() - REPORT_MS) return panel;
  const [from, to] = panel.running ?? panel.finished ?? [];
  if (panel.running) claim('from', from === last.role, `${last.role} was promoted last`);
  else if (panel.finished)
    claim('handover', from === before?.role && to === last.role, `${before?.role} → ${last.role}`);
  if (panel.isHedged) claim('doubt', mayDoubt(lab, text), 'nothing is uncertain');
  if (panel.cause) judgeCause(lab, claim, from ?? last.role, panel.cause);
  if (from) judgePhases(lab, claim, from, panel.phases, (panel.running ? last : before)?.atMs);
  judgeWriter(lab, claim, text, panel, last);
  judgeWait(lab, claim, panel);
  return panel;
}

/** A frozen NameNode that believes that it is active must be named, and a default client must really hang on it. */
export async function judgeBlockedClient(lab, text) {
  const { arena, truth } = lab;
  const claim = lab.claimsIn(text);
  const { blocked } = readPanel(text);
  const frozen = () =>
    truth.roles(arena).flatMap(({ id, process, state }) => (process === 'paused' && state === 'active' ? id : []));
  if (frozen().length > 0 || blocked) claim('frozen', frozen().includes(blocked), `${frozen()} frozen`);
  if (!blocked) return;
  const outcome = await truth.write(arena, blocked, BLOCKED_MS);
  if (frozen().includes(blocked)) claim('blocked', outcome === 'silent', outcome);
}

/** Watches the panel without further faults. What it announces must happen, and what it rules out must not. */
export async function judgeOutlook(lab, screenText) {
  const { truth, pass, claimsIn } = lab;
  await pass(REPORT_MS);
  const promotions = truth.promotions.length;
  const beganMs = truth.nowMs();
  let [announced, ruledOut, steps, stepMs] = [undefined, undefined, truth.steps, beganMs];
  for (;;) {
    const text = screenText();
    const panel = judgePanel(lab, text);
    if (truth.promotions.length > promotions) {
      if (announced) claimsIn(announced)('failing over', true);
      if (ruledOut) claimsIn(ruledOut)('ruled out', false, `${truth.promotions.at(-1).role} was promoted`);
      return;
    }
    if (truth.steps !== steps) [steps, stepMs] = [truth.steps, truth.nowMs()];
    if (panel.running && !panel.isHedged) announced ??= text;
    const hasActive = truth.roles(lab.arena).some(({ state }) => state === 'active');
    // An active that cannot commit starts a failover later, by aborting.
    if (panel.isRuledOut || (panel.isDenied && !hasActive)) ruledOut ??= text;
    if (truth.nowMs() - beganMs >= (announced ? PROMOTION_MS : QUIET_MS)) {
      if (ruledOut) claimsIn(ruledOut)('ruled out', true);
      if (!announced) return;
      const isOneAttempt = truth.attempting.size > 0 && truth.nowMs() - stepMs > QUIET_MS / 2;
      claimsIn(text)('endless failover', !text.includes('Failing over') || isOneAttempt, 'no promotion followed');
      claimsIn(announced)('failing over', isUnforeseeable(lab), `no promotion followed, and then:\n${text}\nbefore`);
      return;
    }
    await pass(SAMPLE_MS);
  }
}

/** What only an attempt can show: the result of a fencing method, and the contents of a directory. */
function isUnforeseeable({ truth, faults }) {
  return (
    truth.attempting.size > 0 ||
    truth.logs.some(({ text }) => text.includes('Unable to fence')) ||
    faults.some((line) => /^(wipe|corrupt|drop a segment)/.test(line))
  );
}
