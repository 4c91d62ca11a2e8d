/** A Kerberized lab's plan and directory, without Java and without a process. */
import { claimDirectory } from '../../../src/cluster/directory/lab-directory.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { withKerberos } from '../../../src/cluster/runtime/choose-kerberos.js';

export async function kerberizedLab(box, { options = {}, ofTopology = {}, existing = undefined } = {}) {
  const { draft, warnings, ...described } = await draftPlan(box.conf, { isKerberized: true });
  const chosen = await withKerberos(draft, { options, ofTopology, existing, conf: described.cluster.conf });
  const hosts = chosen.hosts.map((host, index) => ({ ...host, address: `127.9.9.${index + 1}`, portShift: 0 }));
  const lab = { dir: box.dir, plan: { ...chosen, hosts }, startedAt: undefined };
  claimDirectory(box.dir, []);
  const role = (id) => rolesOfPlan(lab.plan).find((each) => each.id === id);
  return { lab, described, warnings, role };
}
