/** `halab up --reset`: every host follows the lab's files again. */
import { LabError } from '../base/errors.js';
import { orElse } from '../base/or-else.js';
import { hasData } from './directory/kept-data.js';
import { storageOf } from './directory/storage-dirs.js';
import { describeHosts } from './host-conf/describe-host.js';
import { settingsInUse } from './host-conf/in-use.js';
import { ownFilesAt } from './host-conf/own-files.js';
import { shutDownRoles } from './shut-down.js';
import type { Described } from './plan/draft.js';
import { rolesOfPlan, type Lab } from './plan/plan.js';
import { confPlace, followedOn } from './process/environment.js';
import { underLabLock } from './process/lab-lock.js';
import { resetCopies } from './state/conf-copies.js';
import { CONF_KINDS } from './state/state-dir.js';

/** Stops the roles that run with their host's own settings, for `up` to start. Rejects LabError `OTHER_TOPOLOGY`. */
export function resetHosts(lab: Lab, described: Described, notice: (text: string) => void): Promise<void> {
  return underLabLock(lab, { notice }, async () => {
    await checkDataIsFound(lab, described);
    for (const place of lab.plan.hosts.flatMap(({ name }) => CONF_KINDS.map((kind) => confPlace(lab, name, kind)))) {
      const own = ownFilesAt(place);
      if (own === undefined) continue;
      resetCopies(place, followedOn(lab, place.host, place.kind));
      notice(`discarded ${place.host}'s own ${own.names.join(', ')}`);
    }
    const all = rolesOfPlan(lab.plan);
    const users = all.filter((role) => settingsInUse(lab, role) !== undefined);
    if (users.length === 0) return;
    // A NameNode or ZKFC exits when it loses its quorum, which could happen after `up` has seen it running.
    const isWhole = users.some(({ kind }) => kind === 'zookeeper' || kind === 'journalnode');
    notice(`restarting ${isWhole ? `lab ${lab.plan.name}` : users.map(({ id }) => id).join(', ')}; the data is kept`);
    await shutDownRoles(lab, isWhole ? all : users);
  });
}

async function checkDataIsFound(lab: Lab, described: Described): Promise<void> {
  const describedFor = await describeHosts(lab, described);
  for (const role of rolesOfPlan(lab.plan).filter((each) => describedFor(each) !== described)) {
    const used = orElse(() => storageOf(lab, role, describedFor(role)), []).find(hasData);
    const usual = storageOf(lab, role, described);
    if (used !== undefined && !usual.some(hasData))
      throw new LabError(
        'OTHER_TOPOLOGY',
        `Without ${role.host}'s own files, ${role.id} would not find its data in ${used}.`,
        {
          remedy: `Stop ${role.id} and move that directory to ${usual[0]} first.`,
        },
      );
  }
}
