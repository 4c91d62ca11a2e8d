/** Builds an exercise's cluster on blank hosts, stores files in it, stops it, and makes the mistakes. */
import { mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import { openFinished } from '../../cluster/by-hand-lab.js';
import { bringDown } from '../../cluster/down.js';
import { type Lab, openLab } from '../../cluster/lab.js';
import { CONF_KINDS, confCopyDir, hostHome, hostPath, unsolvedFile } from '../../cluster/state/state-dir.js';
import { readStateFile, replaceFile, writeStateFile } from '../../cluster/state/state-file.js';
import { versionField } from '../../cluster/state/storage-files.js';
import { bringUp } from '../../cluster/up.js';
import { HOSTS } from '../live/lesson.js';
import type { Mistaken } from '../mistakes/rule.js';
import { myidOf, type Values, ZOO } from '../mistakes/procedure.js';
import { runOn } from './daemons.js';
import type { Exercise } from './exercise.js';

/** Where a host's configuration file is on this machine. */
export const confFile = ({ dir }: Lab, host: string, file: string): string =>
  join(confCopyDir({ dir, host, kind: file === ZOO ? 'zookeeper' : 'hadoop' }), file);

export const reopened = ({ dir, env }: Lab): Lab => openLab({ dir, name: undefined, env });

const VERSION = 1;

function clusterIdOf({ dir }: Lab, { base, nameservice }: Values, kind: Storing, host: string): string | undefined {
  const storage = hostPath(dir, host, base, kind === 'namenode' ? 'name' : `journal/${nameservice}`);
  return orElse(() => versionField(storage, 'clusterID'), undefined);
}

type Storing = 'namenode' | 'journalnode';

/** Whether a daemon's directory still belongs to the cluster that had the files. */
export const hasOriginalStorage = (lab: Lab, values: Values, kind: Storing, host: string): boolean =>
  clusterIdOf(lab, values, kind, host) === readStateFile(unsolvedFile(lab.dir), VERSION)?.clusterId;

async function mustRun(lab: Lab, host: string, line: string): Promise<void> {
  const { hasPassed, err } = await runOn(lab, host, line);
  if (!hasPassed)
    throw new LabError('SHELL_FAILED', `The lesson's cluster could not be built: ${err.trim()}`, {
      remedy: 'Open the lesson again. `halab doctor` checks this machine.',
    });
}

/** Puts a built cluster into the state in which it would be without a step on a host. */
function undo({ dir }: Lab, { base, dataDir }: Values, step: string | undefined, host: string): void {
  const remove = (on: string, path: string): void => rmSync(hostPath(dir, on, path), { recursive: true, force: true });
  if (step === 'myid') remove(host, `${dataDir}/myid`);
  if (step === 'bootstrap-standby') remove(host, `${base}/name`);
  if (step === 'format-zk') for (const each of HOSTS) remove(each, `${dataDir}/version-2`);
}

async function makeMistake(lab: Lab, values: Values, { steps, truth }: Mistaken): Promise<void> {
  const name = truth.step ?? truth.file;
  for (const host of truth.hosts) {
    undo(lab, values, name, host);
    for (const { write, text = '', run = '' } of steps.filter((step) => step.name === name && step.host === host))
      if (write === undefined) await mustRun(lab, host, run.replace(/> (\S+)$/, '| tee $1'));
      else replaceFile(confFile(lab, host, write), text);
  }
}

/** `blank` has never been configured. No daemon runs afterwards. */
export async function buildBroken(blank: Lab, exercise: Exercise, signal: AbortSignal | undefined): Promise<void> {
  const { correct, data, mistakes } = exercise;
  const { values, files } = correct;
  const unpacked = new Map(
    Object.keys(files).map((file) => [file, orElse(() => readFileSync(confFile(blank, HOSTS[0], file)), undefined)]),
  );
  for (const host of HOSTS) {
    // A blank host learns these names when they are first used for the configuration, but the logs come first here.
    for (const kind of CONF_KINDS)
      symlinkSync(join(hostHome(blank.dir, host), kind), hostPath(blank.dir, host, '/opt', kind));
    for (const [file, text] of Object.entries(files)) replaceFile(confFile(blank, host, file), text);
    mkdirSync(hostPath(blank.dir, host, values.dataDir), { recursive: true });
    replaceFile(hostPath(blank.dir, host, values.dataDir, 'myid'), `${myidOf(host)}\n`);
  }
  const { lab, described } = await openFinished(reopened(blank), {});
  await bringUp(lab, described, { wait: 'active', memory: false, signal });
  const puts = Object.entries(data).map(([path, text]) => `printf %s ${shellWord(text)} | hdfs dfs -put - ${path}`);
  await mustRun(lab, values.first, ['hdfs dfs -mkdir /data', ...puts].join(' && '));
  await bringDown(reopened(lab));
  for (const mistake of mistakes) {
    // A file that the mistaken steps do not write stays as it was unpacked.
    const { file = '', hosts } = mistake.truth;
    for (const host of unpacked.has(file) ? hosts : []) {
      const text = unpacked.get(file);
      if (text === undefined) rmSync(confFile(lab, host, file));
      else replaceFile(confFile(lab, host, file), text);
    }
    await makeMistake(lab, values, mistake);
  }
  writeStateFile(unsolvedFile(lab.dir), {
    version: VERSION,
    clusterId: clusterIdOf(lab, values, 'namenode', values.first),
  });
}
