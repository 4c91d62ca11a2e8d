/** Reads the files of each host of a lab that is built by hand. They may be unfinished or invalid at any time. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { forHandBuilt } from '../../config/hadoop/for-lab.js';
import { configurationIn, type LoadedConfiguration } from '../../config/hadoop/load.js';
import { DISK } from '../../config/input-file.js';
import { OVERLAYS } from '../../config/profile.js';
import { readZooFile, type ZooFile } from '../../config/zoo.js';
import { envOf, type Lab } from '../plan/plan.js';
import { surroundingsIn } from '../plan/surroundings.js';
import { confCopyDir, hostHome } from '../state/state-dir.js';
import { workersOn } from './workers.js';

export interface HostFiles {
  readonly host: string;
  /** Undefined if a site file cannot be read. */
  readonly conf: LoadedConfiguration | undefined;
  readonly confError?: LabError | undefined;
  /** Undefined if zoo.cfg is missing or cannot be read. */
  readonly zoo: ZooFile | undefined;
  readonly zooError?: LabError | undefined;
  readonly workers: readonly string[];
}

/** Returns what `read` returns, or the LabError that it throws. */
export function attempt<T>(read: () => T): readonly [value: T | undefined, error: LabError | undefined] {
  try {
    return [read(), undefined];
  } catch (error) {
    if (error instanceof LabError) return [undefined, error];
    throw error;
  }
}

/** It runs no script, so the variables of hadoop-env.sh are not substituted. */
export function readHostFiles(lab: Lab, host: string): HostFiles {
  const { dir, plan } = lab;
  const hadoopDir = confCopyDir({ dir, host, kind: 'hadoop' });
  const zooFile = join(confCopyDir({ dir, host, kind: 'zookeeper' }), 'zoo.cfg');
  const overlays = OVERLAYS[plan.profile];
  const around = surroundingsIn({ ...envOf(lab), HADOOP_HOME: join(hostHome(dir, host), 'hadoop') });
  const options = { around, overlay: overlays.hadoop, overlaySource: `profile ${plan.profile}` };
  const [conf, confError] = attempt(() => forHandBuilt(configurationIn(hadoopDir, DISK, options)));
  const [zoo, zooError] = existsSync(zooFile) ? attempt(() => readZooFile(zooFile, overlays.zoo)) : [];
  return { host, conf, confError, zoo, zooError, workers: workersOn(lab, host).names ?? [] };
}

export const readAllFiles = (lab: Lab): readonly HostFiles[] =>
  lab.plan.hosts.map(({ name }) => readHostFiles(lab, name));

/** The most frequent of the values, or the first of several. */
export function mostCommon<T>(values: readonly T[]): T | undefined {
  const texts = values.map((value) => JSON.stringify(value));
  const counts = texts.map((text) => texts.filter((other) => other === text).length);
  return values[counts.indexOf(Math.max(...counts))];
}
