/**
 * What the times in JSON output mean. Each is compared with evidence that does not come from the field itself: the
 * timestamps of recorded events and writes, of log lines, or the caller's clock. The recorder runs these checks on a
 * release and stores the meanings, and calls.live.test.ts runs them on today's build. Add meanings, but never edit one.
 */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const EPOCH = 'milliseconds since 1970';
const IN_RUN = 'milliseconds from the start of the run to';
const OUTAGE = 'milliseconds between the two acknowledged HDFS writes that are furthest apart';
const ZOOKEEPER_OUTAGE = 'milliseconds between the two acknowledged ZooKeeper writes that are furthest apart';
const TOTAL = 'milliseconds from the fault to the first write that the new active acknowledges';

/** Times are rounded to milliseconds, and so is the evidence. */
const ROUNDING_MS = 2;

/** A kill counts as a command's if halab notices it this soon after the command's end. */
const NOTICE_MS = 1000;

/** ZooKeeper deletes the lock this soon after the expiry of its session, in the simulator. */
const COMMIT_MS = 50;

const time = (field, meaning, value, least, most = least) => ({ field, meaning, value, least, most });
const linesOf = (text) => text.trim().split('\n');
const median = (values) => values.toSorted((a, b) => a - b).slice((values.length - 1) >> 1, (values.length >> 1) + 1);

/** The raw timestamps of the newest recording in `dir`, which killed the active NameNode. */
async function recordingIn(dir, { run }) {
  const entries = linesOf((await run(`halab show latest --dir ${dir} --entries`)).out).map((line) => JSON.parse(line));
  const faultMs = entries.find(({ kind }) => kind === 'action').wallMs;
  const event = (type) => entries.find((entry) => entry.event?.type === type && entry.wallMs >= faultMs);
  const acknowledged = entries.filter(({ operation }) => operation?.outcome === 'acknowledged');
  const writes = acknowledged.filter(({ operation }) => operation.by?.startsWith('nn'));
  const served = writes.filter(({ operation }) => operation.by === event('BecameActive').role);
  const stampsOf = (operations) => operations.map(({ wallMs }) => wallMs);
  return {
    faultMs,
    eventMs: (type) => event(type).wallMs,
    stepMs: (phase) => entries.find((entry) => entry.kind === 'step' && entry.phase === phase).wallMs,
    servedMs: served[0].wallMs,
    lastMs: entries.at(-1).wallMs,
    lastStepMs: entries.findLast(({ kind }) => kind === 'step').wallMs,
    hdfsWrites: stampsOf(writes),
    zooKeeperWrites: stampsOf(acknowledged.filter(({ operation }) => operation.operation === 'setData')),
  };
}

/** The first step of the drill kill-active is due after 2 s, and its first expectation is a HealthChanged event. */
const FIRST_STEP_MS = 2000;

async function drillTimes({ json, ...call }) {
  const { faultMs, eventMs, stepMs, servedMs, lastMs } = await recordingIn('recorded', call);
  const { startedAtMs: zero, steps, expectations, failovers } = json;
  const [{ beganMs, times }] = failovers;
  const endOf = (phase) => {
    const names = ['detect', 'expire', 'elect', 'fence', 'recover', 'catchUp', 'serve'];
    return names.slice(0, names.indexOf(phase) + 1).reduce((sum, name) => sum + times.phases[name], faultMs);
  };
  const phase = (name, end, ...range) =>
    time(
      `.failovers[].times.phases.${name}`,
      `milliseconds from the fault or the previous phase until ${end}`,
      endOf(name),
      ...range,
    );
  return [
    time('.startedAtMs', `the start of the run, in ${EPOCH}`, zero, stepMs('begun') - FIRST_STEP_MS),
    time('.durationMs', `${IN_RUN} its end`, json.durationMs, lastMs - zero, lastMs - zero + 1000),
    time('.steps[].begunMs', `${IN_RUN} the start of the step`, steps[0].begunMs, stepMs('begun') - zero),
    time('.steps[].doneMs', `${IN_RUN} the end of the step`, steps[0].doneMs, stepMs('done') - zero),
    time('.expectations[].atMs', `${IN_RUN} the decision`, expectations[0].atMs, eventMs('HealthChanged') - zero),
    time('.failovers[].beganMs', `${IN_RUN} the fault`, beganMs, faultMs - zero),
    time('.failovers[].times.totalMs', TOTAL, times.totalMs, servedMs - faultMs),
    phase('detect', 'the old ZKFC leaves the election', eventMs('ElectionLeft')),
    phase('expire', 'its session ends', eventMs('SessionClosed')),
    phase('elect', 'another ZKFC has the lock', eventMs('LockCreated')),
    phase('fence', 'that ZKFC requests the promotion', eventMs('ActivationRequested')),
    phase('recover', 'the edit log is recovered', eventMs('SegmentsRecovered')),
    // 0.3.0 counted the rest of the promotion as `serve`, which the upgrade notes list as corrected.
    phase('catchUp', 'the new active has applied the edits', eventMs('EditsCaughtUp'), eventMs('BecameActive')),
    phase('serve', 'it acknowledges a write', servedMs),
    // Nothing waits during the election.
    time(
      '.failovers[].unexplainedMs.elect',
      'the milliseconds of the phase that no timer or delay covers',
      failovers[0].unexplainedMs.elect,
      eventMs('LockCreated') - eventMs('SessionClosed'),
    ),
  ];
}

/**
 * Outages are checked on a live lab, because the simulator's writer is idle at times. The recording gives only bounds:
 * it lacks the first writes, and those that kill-active sends to each NameNode directly.
 */
async function shownOutage({ json: { client, startedAtMs, durationMs }, ...call }) {
  const { eventMs, lastStepMs, hdfsWrites, zooKeeperWrites } = await recordingIn('lab', call);
  const { longestOutageMs, longestOutageAtMs, ensembleOutageMs } = client;
  // No write can succeed from the kill to the recovery, and none was recorded during the reported outage.
  const recoveredMs = eventMs('SegmentsRecovered');
  const leastMs = recoveredMs - Math.max(eventMs('RoleKilled'), ...hdfsWrites.filter((atMs) => atMs < recoveredMs));
  const beganMs = startedAtMs + longestOutageAtMs;
  const middleMs = beganMs + longestOutageMs / 2;
  const beforeMs = hdfsWrites.findLast((atMs) => atMs <= middleMs) ?? call.firstMs;
  const afterMs = hdfsWrites.find((atMs) => atMs > middleMs) ?? startedAtMs + durationMs;
  const during = zooKeeperWrites.filter((atMs) => atMs <= lastStepMs);
  const zooKeeperGapMs = Math.max(...during.slice(1).map((atMs, index) => atMs - during[index]));
  return [
    time('.client.longestOutageMs', OUTAGE, longestOutageMs, leastMs, afterMs - beforeMs),
    time('.client.longestOutageAtMs', `${IN_RUN} that outage`, beganMs, beforeMs, afterMs - longestOutageMs),
    time('.client.ensembleOutageMs', ZOOKEEPER_OUTAGE, ensembleOutageMs, zooKeeperGapMs, durationMs),
  ];
}

/** The outages that `shownOutage` checks. Other commands must report the same. */
const outagesOf = async ({ run }) => JSON.parse((await run('halab show latest --dir lab --json')).out).client;

const listedOutage = async ({ json: [listed], ...call }) => [
  time('[].longestOutageMs', OUTAGE, listed.longestOutageMs, (await outagesOf(call)).longestOutageMs),
];

async function listedTimes({ json: [listed], ...call }) {
  const { stepMs, lastMs } = await recordingIn('recorded', call);
  const lengthMs = lastMs - stepMs('begun') + FIRST_STEP_MS;
  return [
    time('[].recordedAtMs', `the real time of recording, in ${EPOCH}`, listed.recordedAtMs, call.firstMs, call.endMs),
    time('[].durationMs', `${IN_RUN} its end`, listed.durationMs, lengthMs, lengthMs + 1000),
  ];
}

async function killActiveTimes({ json, ...call }) {
  const { faultMs, eventMs, servedMs } = await recordingIn('lab', call);
  const { longestOutageMs, ensembleOutageMs } = await outagesOf(call);
  const [{ outageMs, zooKeeperOutageMs, times }] = json.rounds;
  const phasesMs = Object.values(times.phases).reduce((sum, ms) => sum + ms);
  // The first write may be a direct one, which is not recorded. It cannot precede the catch-up.
  const total = [eventMs('EditsCaughtUp') - eventMs('RoleKilled'), servedMs - faultMs];
  return [
    time('.rounds[].outageMs', OUTAGE, outageMs, longestOutageMs),
    time('.rounds[].zooKeeperOutageMs', ZOOKEEPER_OUTAGE, zooKeeperOutageMs, ensembleOutageMs),
    time('.rounds[].times.totalMs', TOTAL, times.totalMs, ...total),
    time('.rounds[].times.phases', `together, the ${TOTAL}`, phasesMs, ...total),
    ...['least', 'median', 'most'].flatMap((name) => [
      time(`.outageMs.${name}`, `over the rounds, the ${OUTAGE}`, json.outageMs[name], longestOutageMs),
      time(
        `.zooKeeperOutageMs.${name}`,
        `over the rounds, the ${ZOOKEEPER_OUTAGE}`,
        json.zooKeeperOutageMs[name],
        ensembleOutageMs,
      ),
    ]),
  ];
}

/** The command logs when it starts and ends, and kills the active NameNode in between. */
async function scriptTimes({ json: { rounds }, cwd, run, startMs, endMs }) {
  const [{ durationMs, effects }] = rounds.map(({ command }) => command);
  const [beganMs, endedMs] = linesOf(readFileSync(join(cwd, 'stamps'), 'utf8')).map(Number);
  const { startedAtMs } = JSON.parse((await run('halab show latest --dir lab --json')).out);
  const killedMs = startedAtMs + effects.find(({ effect }) => effect === 'killed').atMs;
  const command = '.rounds[].command';
  return [
    time(`${command}.durationMs`, 'milliseconds that the command ran', durationMs, endedMs - beganMs, endMs - startMs),
    time(`${command}.effects[].atMs`, `${IN_RUN} the effect`, killedMs, beganMs, endedMs + NOTICE_MS),
  ];
}

function statusTimes({ json, cwd, firstMs, startMs, endMs }) {
  const [{ id, uptimeMs }] = json.hosts[0].roles;
  const [firstEvent] = linesOf(readFileSync(join(cwd, `lab/events/${id}.ndjson`), 'utf8'));
  const runningMs = JSON.parse(firstEvent).wallMs;
  const { checkpoint, config } = json.hosts[0].roles.find(({ kind }) => kind === 'namenode');
  return [
    time('.startedAt', `the last \`up\`, in ${EPOCH}`, json.startedAt, firstMs, startMs),
    time('.probedAt', `the probe, in ${EPOCH}`, json.probedAt, startMs, endMs),
    time('.observedAtMs', `the probe, in ${EPOCH}`, json.observedAtMs, startMs, endMs),
    time(
      '.hosts[].roles[].uptimeMs',
      'milliseconds since the process started',
      uptimeMs,
      startMs - runningMs,
      endMs - firstMs,
    ),
    time('.hosts[].roles[].checkpoint.atMs', `the newest image, in ${EPOCH}`, checkpoint.atMs, firstMs, endMs),
    time(
      '.hosts[].roles[].config.namenode.checkpointPeriodMs',
      'dfs.namenode.checkpoint.period, in milliseconds',
      config.namenode.checkpointPeriodMs,
      3_600_000,
    ),
  ];
}

function delayTimes({ json, startMs, endMs }) {
  const [{ fault, sinceMs, untilMs }] = json.faults;
  return [
    time('.faults[].sinceMs', `the injection, in ${EPOCH}`, sinceMs, startMs, endMs),
    time('.faults[].untilMs', `the end of the fault, in ${EPOCH}`, untilMs, startMs + 600_000, endMs + 600_000),
    time('.faults[].fault.delayMs', 'the added latency in milliseconds', fault.delayMs * 1000, 1000),
  ];
}

const clockTimes = ({ json }) => [
  time('.faults[].fault.byMs', 'milliseconds by which the clock is ahead', json.faults[0].fault.byMs, 1000),
];

const logTimes = ({ json, firstMs, endMs }) => [
  time('.wallMs', `the time of the line, in ${EPOCH}`, json.wallMs, firstMs, endMs),
];

const simTimes = ({ json, startMs, endMs }) => [
  time('.tookMs', 'milliseconds of real time that the run took', json.tookMs, 1 + ROUNDING_MS, endMs - startMs),
];

/** In the default configuration, fencing waits 1 s to connect to the killed NameNode, and nothing else waits. */
function predictedTimes({ json }) {
  const { total, phases, application } = json.predicted[0].outcome;
  const fence = phases.find(({ phase }) => phase === 'fence').spread;
  const sum = phases.reduce((ms, { spread }) => ms + spread.median, 0);
  const outcome = '.predicted[].outcome';
  return [
    time(`${outcome}.phases[].spread.median`, 'the length of the phase in milliseconds', fence.median, 1000, 1200),
    time(`${outcome}.total.median`, TOTAL, total.median, sum),
    time(
      `${outcome}.application.spread.median`,
      'milliseconds from the fault until a connected client writes again',
      application.spread.median,
      fence.median,
      120_000,
    ),
  ];
}

function explainedTimes({ json, cwd }) {
  const logOf = (file) => linesOf(readFileSync(resolve(cwd, file), 'utf8'));
  const stampOf = (line) => Date.parse(`${line.slice(0, 10)}T${line.slice(11, 23).replace(',', '.')}Z`);
  const citedMs = ({ file, line }) => stampOf(logOf(file)[line - 1]);
  const firstMs = (file, text) => stampOf(logOf(`logs/${file}`).find((line) => line.includes(text)));
  const failedMs = firstMs('hadoop-hdfs-zkfc-m1.log', 'Transport-level exception');
  const activeMs = firstMs('hadoop-hdfs-zkfc-m2.log', 'to active state');
  const [{ startMs, endMs, durationMs, phases, evidence }] = json.incidents;
  const [log] = json.input.logs;
  const stamps = logOf(log.file).map(stampOf).filter(Number.isFinite);
  const logged = `with the log's time read as UTC, in ${EPOCH}`;
  return [
    time('.incidents[].startMs', `the first sign of the fault, ${logged}`, startMs, failedMs),
    time('.incidents[].endMs', `the takeover, ${logged}`, endMs, activeMs),
    time(
      '.incidents[].durationMs',
      'milliseconds from the first sign to the takeover',
      durationMs,
      activeMs - failedMs,
    ),
    time(
      '.incidents[].phases[].durationMs',
      'milliseconds from the start or the previous phase to the cited line',
      phases[1].durationMs,
      citedMs(phases[1].evidence[0]) - citedMs(phases[0].evidence[0]),
    ),
    time(
      '.incidents[].phases[].unexplainedMs',
      'the milliseconds of the phase that no logged timer covers',
      phases[1].unexplainedMs,
      citedMs(phases[1].evidence[0]) - citedMs(phases[0].evidence[0]),
    ),
    time('.incidents[].evidence[].atMs', `the cited line, ${logged}`, evidence[0].atMs, citedMs(evidence[0])),
    time('.input.logs[].firstMs', `the first line, ${logged}`, log.firstMs, stamps[0]),
    time('.input.logs[].lastMs', `the last line, ${logged}`, log.lastMs, stamps.at(-1)),
  ];
}

/** calls.mjs writes the two records of this log. */
function problemTimes({ json: { problems } }) {
  const logged = `with the log's time read as UTC, in ${EPOCH}`;
  const [{ startMs, endMs }] = problems;
  return [
    time('.problems[].startMs', `the first record, ${logged}`, startMs, Date.parse('2027-01-05T10:00:01Z')),
    time('.problems[].endMs', `the last record, ${logged}`, endMs, Date.parse('2027-01-05T10:00:07Z')),
  ];
}

/** calls.mjs writes this log too. */
function interventionTimes({ json: { incidents } }) {
  const [{ atMs }] = incidents[0].interventions[0].evidence;
  const meaning = `the cited line, with the log's time read as UTC, in ${EPOCH}`;
  return [time('.incidents[].interventions[].evidence[].atMs', meaning, atMs, Date.parse('2027-01-05T10:00:03Z'))];
}

/** A standby is up to 120,000 edits behind, and replays one in 1 to 100 µs. Another unit would be out of range. */
function growthTimes({ json: { scale } }) {
  const { leastMs, typicalMs, mostMs } = scale.growth.find(({ step }) => step === 'edit-replay');
  return [
    time('.scale.growth[].leastMs', 'the fewest milliseconds that the step adds to a takeover', leastMs, 0),
    time('.scale.growth[].typicalMs', 'the milliseconds that the step typically adds', typicalMs, 60, mostMs / 2),
    time('.scale.growth[].mostMs', 'the most milliseconds that the step adds', mostMs, 120, 12_000),
  ];
}

/** The command logs when it starts and ends. Its process starts before the one, and exits after the other. */
function clientTimes({ json, cwd, startMs, endMs }) {
  const [{ runs, healthyMs, stallMs, startedAtMs, durationMs }] = json.drills;
  const stamps = [startMs, ...linesOf(readFileSync(join(cwd, 'stamps'), 'utf8')).map(Number), endMs];
  const indexes = Array.from({ length: stamps.length / 2 - 1 }, (_, index) => 2 * index + 1);
  const least = indexes.map((at) => stamps[at + 1] - stamps[at]);
  const most = indexes.map((at) => stamps[at + 2] - stamps[at - 1]);
  const stallOf = (lengths) => Math.max(healthyMs, ...lengths.slice(runs.before)) - healthyMs;
  return [
    time('.drills[].startedAtMs', `the start of the drill, in ${EPOCH}`, startedAtMs, startMs, stamps[1]),
    time(
      '.drills[].durationMs',
      'milliseconds from the start of the drill to its end',
      durationMs,
      stamps.at(-2) - stamps[1],
      endMs - startMs,
    ),
    time(
      '.drills[].healthyMs',
      'the median length of the runs before the fault, in milliseconds',
      healthyMs,
      median(least.slice(0, runs.before))[0],
      median(most.slice(0, runs.before)).at(-1),
    ),
    time(
      '.drills[].stallMs',
      'the most milliseconds between two successful exits after the fault, minus healthyMs',
      stallMs,
      stallOf(least),
      stallOf(most),
    ),
  ];
}

/** The drill stop-host stops the active and its ZKFC at the same moment. */
async function stoppedTimes({ json: { failovers }, run }) {
  const entries = linesOf((await run('halab show latest --dir stopped --entries')).out).map((line) => JSON.parse(line));
  const stopped = entries.findIndex(({ event }) => event?.type === 'RoleStopped');
  const expired = entries.find(({ event }, index) => index > stopped && event?.type === 'SessionExpired');
  const waitMs = expired.wallMs - entries[stopped].wallMs;
  const meaning = "milliseconds without an active NameNode until the stopped ZKFC's session expired";
  const { waitedMs } = failovers[0].stoppedZkfc;
  return [time('.failovers[].stoppedZkfc.waitedMs', meaning, waitedMs, waitMs - COMMIT_MS, waitMs + COMMIT_MS)];
}

/** By the beginning of a `--json` line in calls.mjs. */
const CHECKS = {
  'halab sim --seed 1 ': simTimes,
  'halab drill run kill-active --sim --record': drillTimes,
  'halab drill run stop-host': stoppedTimes,
  'halab show latest --dir recorded': drillTimes,
  'halab runs --dir recorded': listedTimes,
  'halab predict configs/book --failure active-killed': predictedTimes,
  'halab predict configs/book --hadoop': growthTimes,
  'halab explain logs': explainedTimes,
  'halab explain <(printf': problemTimes,
  'halab explain <(echo': interventionTimes,
  'halab run --drill': clientTimes,
  'halab status --dir lab': statusTimes,
  'halab kill-active --with': scriptTimes,
  'halab kill-active': killActiveTimes,
  'halab show latest --dir lab': shownOutage,
  'halab runs --dir lab': listedOutage,
  'halab net delay': delayTimes,
  'halab clock step': clockTimes,
  'halab logs': logTimes,
};

/**
 * Checks the times that `line` printed. `call` has its `out`, its `startMs` and `endMs`, the `firstMs` at which the
 * first line began, and `cwd` and `run`. Returns the meaning of each field, and the fields that contradict theirs.
 */
export async function timesOf(line, call) {
  const [, check] = Object.entries(CHECKS).find(([start]) => line.startsWith(start) && line.includes('--json')) ?? [];
  const times = (await check?.({ ...call, json: JSON.parse(call.out) })) ?? [];
  return {
    meanings: times.map(({ field, meaning }) => `${field}: ${meaning}`),
    wrong: times
      .filter(({ value, least, most }) => !(value >= least - ROUNDING_MS && value <= most + ROUNDING_MS))
      .map(({ field, meaning, value, least, most }) => `${field} (${meaning}): ${value} is not in ${least}..${most}`),
  };
}
