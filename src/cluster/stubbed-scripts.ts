/** The scripts in a lab's configuration that its stored decision does not allow. */
import { STUB_REMEDIES, type NotTested } from '../base/not-tested.js';
import type { ScriptPolicy, UserScript } from '../base/user-script.js';
import { describeLab } from './host-conf/apply.js';
import { unlessInvalid } from './host-conf/describe-host.js';
import { hostScripts } from './host-scripts.js';
import { citingOriginals } from './plan/copy-places.js';
import type { Lab } from './plan/plan.js';
import { scriptsIn } from './script-review.js';
import { permits, readScriptChoice, scriptText } from './state/script-choice.js';

export async function stubbedScripts(lab: Lab, kinds: readonly UserScript['kind'][]): Promise<readonly NotTested[]> {
  const choice = readScriptChoice(lab.dir);
  if (choice?.mode === 'run' && choice.decidedBy === 'flag') return [];
  const found: UserScript[] = [];
  const scripts: ScriptPolicy = (script) => {
    found.push(script);
    return permits(choice, script);
  };
  const described = lab.plan.byHand ? undefined : await describeLab({ lab, scripts }).catch(unlessInvalid);
  if (described !== undefined) found.push(...scriptsIn(described.cluster.conf, lab.env));
  found.push(...(await hostScripts(lab)));
  const cite = citingOriginals(lab.plan.source);
  return found
    .filter((script) => kinds.includes(script.kind) && !permits(choice, script))
    .map(({ kind, command, continues }) => ({
      what: scriptText({ kind, command: kind === 'env-file' ? cite(command) : command, continues }),
      remedy: STUB_REMEDIES.restart,
    }));
}
