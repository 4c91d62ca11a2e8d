/** Performs a drawn case on blank hosts, and returns what happened in the form of recorded.mjs. */
import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { shellWord } from '../../../src/base/shell-word.js';
import { userName } from '../../../src/cluster/plan/surroundings.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { withKey } from '../blank-lab.js';
import { HOSTS } from '../../../src/learn/live/lesson.js';

/** The recorder also ends a command that only retries. */
const RETRYING_SECONDS = 6;
/** The time that daemons get to reach Apache's state. If they do not, the comparison shows where they are. */
const SETTLE_MS = 45_000;

export const runningOn = (status) =>
  Object.fromEntries(
    HOSTS.map((host) => [
      host,
      rolesOf(status)
        .filter((role) => role.host === host && role.state === 'running')
        .map(({ kind }) => kind)
        .sort(),
    ]),
  );

export const runningOnApache = ({ hosts }) => Object.fromEntries(HOSTS.map((host) => [host, hosts[host].running]));

async function until(lab, isReached, meanwhile = () => sleep(200)) {
  for (const deadline = Date.now() + SETTLE_MS; ; await meanwhile()) {
    const status = await lab.status();
    if (isReached(status) || Date.now() > deadline) return status;
  }
}

const canWrite = (status) =>
  rolesOf(status).some(({ id, safeMode }) => id === status.active && !safeMode) &&
  rolesOf(status).some(({ liveAt }) => liveAt?.includes(status.active));

/** Whether no ZKFC is about to make its NameNode active. */
const hasFailedOver = (status) =>
  rolesOf(status).some(({ id, state }) => id === status.active && state === 'running') ||
  !Object.values(runningOn(status)).some((kinds) => kinds.includes('namenode') && kinds.includes('zkfc'));

/** `apache` is Apache's result for this step, which says whether to wait for it. */
async function run(lab, { host, run: line, input = '' }, apache) {
  if (apache.exit === 0 && !apache.local && line.includes(' -put ')) await until(lab, canWrite);
  const limit = apache.exit === 'timed out' ? `timeout ${RETRYING_SECONDS} ` : '';
  const { code, out, err } = await lab.on(host, `printf %s ${shellWord(input)} | { ${limit}${line}; }`);
  // On Apache, the failover is over before the JVM of the next command has started.
  if (line.endsWith('stop namenode')) await until(lab, hasFailedOver);
  return { exit: limit && code === 124 ? 'timed out' : code, output: out + err };
}

function logOf(lab, host, kind) {
  const home = `${lab.dir}/homes/${host}`;
  const user = userName();
  const file =
    kind === 'zookeeper'
      ? `${home}/zookeeper/logs/zookeeper-${user}-server-${host}.out`
      : `${home}/hadoop/logs/hadoop-${user}-${kind}-${host}.log`;
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

export async function perform(lab, { steps }, apache) {
  const results = [];
  for (const [index, step] of steps.entries()) {
    if (step.write) lab.write(step.host, step.write, step.text);
    results.push(step.write ? { exit: 0, output: '' } : await run(lab, step, apache.steps[index]));
  }
  const probe = (host) =>
    run(lab, { host, run: `hdfs dfs -put - /probe-${host}`, input: 'x' }, apache.hosts[host].client);
  const clients = await Promise.all(HOSTS.map(probe));
  const expected = JSON.stringify(runningOnApache(apache));
  const isSettled = (status) => JSON.stringify(runningOn(status)) === expected;
  // Apache's puts retried for longer than ours, and a write can abort the NameNode that becomes active meanwhile.
  const retrying = HOSTS.find((host) => apache.hosts[host].client.exit === 'timed out');
  const running = runningOn(await until(lab, isSettled, retrying && (() => probe(retrying))));
  const hosts = HOSTS.map((host, index) => {
    const logs = Object.keys(apache.hosts[host].daemons).map((kind) => [kind, logOf(lab, host, kind)]);
    return [host, { running: running[host], logs: Object.fromEntries(logs), client: clients[index] }];
  });
  return { steps: results, hosts: Object.fromEntries(hosts) };
}

/** The student takes the value that a step gives, and otherwise looks the key or the file up in the tutorial. */
export function correct(
  lab,
  { correct: tutorial },
  { hosts, file, key, value = tutorial.properties[file]?.[key], replaces },
) {
  for (const host of hosts) {
    const text = lab.read(host, file);
    if (replaces !== undefined)
      lab.write(
        host,
        file,
        text.replace(
          file === 'zoo.cfg' ? `${replaces}=` : `>${replaces}<`,
          file === 'zoo.cfg' ? `${key}=` : `>${key}<`,
        ),
      );
    else lab.write(host, file, value === undefined ? tutorial.files[file] : withKey(text, file, key, value));
  }
}
