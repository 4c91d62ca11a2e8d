/** The credentials with which a live lab's ZKFCs authenticate to ZooKeeper. */
import { DISK } from '../config/input-file.js';
import type { Credentials } from '../observe/election-reader.js';
import { credentialsOf } from './plan/election-auth.js';
import type { Lab } from './lab.js';
import { readHadoop } from './plan/hadoop-conf.js';
import { hadoopDirOf } from './process/environment.js';
import { labScripts } from './state/script-choice.js';

/** What to say who one is. Rejects LabError of the configuration. */
export async function electionAuth(lab: Lab): Promise<Credentials> {
  const conf = await readHadoop(hadoopDirOf(lab, lab.plan.hosts[0]?.name ?? ''), {
    profile: lab.plan.profile,
    inLab: true,
    env: lab.env,
    scripts: labScripts(lab.dir),
  });
  const nameNodeId = lab.plan.hosts.flatMap((host) => host.roles).find((role) => role.kind === 'zkfc')?.nameNodeId;
  if (nameNodeId === undefined) return {};
  return credentialsOf(conf, DISK, { nameserviceId: lab.plan.nameservice, nameNodeId });
}
