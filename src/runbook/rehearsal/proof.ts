/** What every rehearsal proves after the runbook's own final check. The drill runner then reads all writes back. */
import type { Arena } from '../../arena/arena.js';
import { withTimeout } from '../../base/abort.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { dispensable, isQuorum } from '../../base/quorum.js';
import type { Clients } from '../../drill/runner/workload.js';
import type { Scenario } from '../file.js';
import type { RunbookStep } from '../runbook.js';
import { HOST_GROUPS } from '../vocabulary.js';
import { roleOn } from './cast.js';
import { type Stage, tasksOf } from './perform.js';
import { type Task, task, unexpected } from './task.js';

const WRITE_LIMIT_MS = 180_000;
const FILE = '"hdfs://$NAMESERVICE/runbook-rehearsal"';
const CONTENT = 'written before the problem';

const anywhere = (command: string, prints?: string): RunbookStep => ({
  text: '',
  on: 'any',
  where: HOST_GROUPS.any,
  kind: 'commands',
  commands: [{ command, prints, wait: true }],
});

/** A file with a block, which only a NameNode that the DataNodes report to can serve. */
const WRITE_FILE = anywhere(`echo ${CONTENT} | hdfs dfs -put -f - ${FILE}`);
const BECOME_OBSERVER = anywhere(
  'echo y | hdfs haadmin -ns "$NAMESERVICE" -transitionToObserver --forcemanual "$THIS_ID"',
);

/** What comes before the cause. */
export const setupTasks = (stage: Stage): readonly Task[] => [
  ...tasksOf(BECOME_OBSERVER, stage, stage.cast.observers),
  ...tasksOf(WRITE_FILE, stage),
  ...(stage.upgrade?.beforePrepare ?? []),
];

function checkAllRun({ files }: Stage): Task {
  return task('check that every daemon runs', async (arena) => {
    const down = mappedRoles(arena.map).filter((role) => files.includes(role) && !arena.isRunning(role.id));
    if (down.length > 0) throw unexpected(`not running: ${down.map(({ id }) => id).join(', ')}`);
  });
}

/** Stops as many of the other servers as the quorum can lose. */
function dependOnRepaired(kind: NonNullable<Scenario['repairs']>, { cast, lab, site }: Stage): readonly Task[] {
  const others = cast[`other-${kind}s`].map((host) => roleOn(lab, host, kind).id);
  const voting = site.voting(kind);
  const lost = dispensable(
    voting,
    others.flatMap((id) => voting.voters.filter((role) => role.id === id)),
  );
  const ids = lost.map(({ id }) => id);
  const isNeeded = !isQuorum(voting, (role) => others.includes(role.id) && !lost.includes(role));
  const text = `stop ${ids.join(', ')}${isNeeded ? ', so that the quorum needs the repaired server' : ''}`;
  return ids.length === 0 ? [] : [task(text, async (arena) => arena.stop(await arena.resolve(ids)))];
}

/** The old active is known to be dead, so the check that it is not active is overridden. */
async function activateAnother(arena: Arena, stage: Stage, deadHost: string | undefined): Promise<void> {
  const { namenodes, observers } = stage.cast;
  const others = namenodes.filter((host) => host !== deadHost && !observers.includes(host));
  const step = anywhere('hdfs haadmin -ns "$NAMESERVICE" -transitionToActive --forceactive "$THIS_ID"');
  for (const each of tasksOf(step, stage, others.slice(0, 1))) await each.perform(arena);
}

export function proofTasks({ repairs }: Scenario, stage: Stage, clients: () => Clients): readonly Task[] {
  const write = async (arena: Arena, except?: string): Promise<void> => {
    if (!(await withTimeout(arena.clock, WRITE_LIMIT_MS, clients().nextWrite('hdfs', except))))
      throw unexpected(`no write was acknowledged within ${durationText(WRITE_LIMIT_MS)}`);
  };
  return [
    checkAllRun(stage),
    ...(repairs === undefined ? [] : dependOnRepaired(repairs, stage)),
    task('check that HDFS acknowledges a write', write),
    task('kill the active NameNode, and check that another one acknowledges a write', async (arena) => {
      const active = await arena.resolve(['active']);
      await arena.kill(active);
      if (!stage.files.drafted.draft.automaticFailover) await activateAnother(arena, stage, active[0]?.host);
      await write(arena, active[0]?.id);
    }),
    ...tasksOf(anywhere(`hdfs dfs -cat ${FILE}`, CONTENT), stage),
    // After a rollback, a new block gets the ID of a discarded one.
    ...(stage.upgrade === undefined ? [] : [...stage.upgrade.afterFailover, ...tasksOf(WRITE_FILE, stage)]),
  ];
}
