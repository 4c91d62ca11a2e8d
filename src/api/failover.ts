/** Graceful failover of a live lab, by the code of `hdfs haadmin -failover`. */
import { assert, LabError } from '../base/errors.js';
import { clientHost } from '../cluster/client-host.js';
import { readHadoop } from '../cluster/plan/hadoop-conf.js';
import { envOf, rolesOfPlan, type Lab } from '../cluster/plan/plan.js';
import { userName } from '../cluster/plan/surroundings.js';
import { hadoopDirOf } from '../cluster/process/environment.js';
import { labExec } from '../cluster/sandbox/lab-exec.js';
import { labScripts } from '../cluster/state/script-choice.js';
import { resolveTargets } from '../cluster/targets.js';
import { runHaadmin } from '../tools/hadoop/haadmin/haadmin.js';
import { waitForCandidate } from './election-candidate.js';

interface FailoverOptions {
  readonly to: string | undefined;
  /** Timeout for the target's ZKFC to join the election. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** `lab` is the view of one nameservice. Rejects LabError `FAILOVER_FAILED` with haadmin's message. */
export async function failOver(
  lab: Lab,
  active: string,
  { to = 'standby', timeoutMs, signal }: FailoverOptions,
): Promise<void> {
  const from = rolesOfPlan(lab.plan).find(({ id }) => id === active);
  const target = (await resolveTargets(lab, [to])).find(({ kind }) => kind === 'namenode');
  if (target === undefined)
    throw new LabError('UNKNOWN_TARGET', `${to} is not a NameNode.`, { remedy: 'Name a standby NameNode.' });
  assert(from?.nameNodeId !== undefined && target.nameNodeId !== undefined, 'a NameNode has no id');
  await waitForCandidate(lab, target, timeoutMs, signal);
  const [env, scripts] = [envOf(lab), labScripts(lab.dir)];
  const conf = await readHadoop(hadoopDirOf(lab, from.host), { profile: lab.plan.profile, inLab: true, env, scripts });
  const host = clientHost(lab, 'client-haadmin');
  const output: string[] = [];
  const collect = (text: string): void => void output.push(text);
  const code = await runHaadmin(
    // Without automatic failover, haadmin itself may fence.
    { ...host, exec: labExec(host.exec, scripts, env) },
    conf,
    ['-ns', lab.plan.nameservice, '-failover', from.nameNodeId, target.nameNodeId],
    { out: collect, err: collect, lines: { next: async () => undefined } },
    { user: userName(env), quiet: true },
  );
  if (code !== 0) throw new LabError('FAILOVER_FAILED', output.join('').trim());
}
