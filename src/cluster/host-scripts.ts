/** Obtains a decision about the scripts in the hosts' own files, as script-review.ts does for the user's. */
import type { ScriptPolicy, UserScript } from '../base/user-script.js';
import { zooEnvironment } from '../config/zoo.js';
import { readOwnHadoop, unlessInvalid } from './host-conf/describe-host.js';
import { ownFilesAt } from './host-conf/own-files.js';
import { envOf, type Lab } from './plan/plan.js';
import { confPlace } from './process/environment.js';
import { scriptsIn, updateChoice, type Consent } from './script-review.js';
import { scriptKey } from './state/script-choice.js';
import { confCopyDir } from './state/state-dir.js';

export async function hostScripts(lab: Lab): Promise<readonly UserScript[]> {
  const found = new Map<string, UserScript>();
  const collect: ScriptPolicy = (script) => {
    found.set(scriptKey(script), script);
    return false;
  };
  for (const { name } of lab.plan.hosts) {
    const conf = await readOwnHadoop(lab, name, collect);
    for (const script of conf === undefined ? [] : scriptsIn(conf, lab.env)) collect(script);
    const place = confPlace(lab, name, 'zookeeper');
    const envDir = lab.plan.byHand ? confCopyDir(place) : ownFilesAt(place)?.envDir;
    if (envDir !== undefined) await zooEnvironment(envOf(lab), envDir, collect).catch(unlessInvalid);
  }
  return [...found.values()];
}

export async function reviewHostScripts(lab: Lab, consent: Consent): Promise<void> {
  await updateChoice(lab.dir, await hostScripts(lab), { ...consent, repeats: false });
}
