/** One case of the invariant: break a cluster, follow the advice, and judge the end by the disks and a client. */
import {
  fateOf,
  hasContent,
  hasCorruptSegment,
  hasJournalGap,
  hasOnlyCorruptImages,
  isInTwoNamespaces,
  isServable,
} from './disks.js';
import { followNext } from './follow.js';
import { breakCluster } from './mistakes.js';
import { observe } from './repairs.js';

/** A client needs a timeout to get past a DataNode that is frozen. */
const WRITE_LIMIT_MS = 600_000;

/** What is at stake, if anything. It is judged before the first step, so the advice cannot create its own excuse. */
function stakeOf({ arena, files, failedFiles }) {
  if (files.some((file) => fateOf(arena, file) === 'at stake')) return 'an acknowledged file';
  if (files.length > 0 && (hasJournalGap(arena) || hasCorruptSegment(arena))) return 'committed edits';
  if (hasOnlyCorruptImages(arena)) return 'the last image';
  // On disk, a write that failed half-way looks like an acknowledged one.
  const isInDoubt = (file) =>
    isInTwoNamespaces(arena, file) || (fateOf(arena, file) === 'at stake' && !isServable(arena, file));
  return failedFiles.some(isInDoubt) ? 'a write in doubt' : undefined;
}

async function judged(cluster, done) {
  const { arena, files, apache, put } = cluster;
  const stake = stakeOf(cluster);
  const recoverable = files.filter((file) => hasContent(arena, file));
  const followed = await followNext(cluster, { mayFail: done.some((step) => step.startsWith('corrupt')) });
  const ending = (outcome, error) => ({ ...followed, outcome, stake, error });
  if (followed.outcome === 'person') {
    if (stake === undefined) return ending('a person is asked although no data is at stake');
    return ending(recoverable.every((file) => hasContent(arena, file)) ? 'person' : 'the steps destroyed data');
  }
  if (followed.outcome !== 'ready') return followed;
  // As in Hadoop, an observer answers an ordinary client from the edits that it has read so far.
  const { roles } = await observe(cluster);
  const { address, port } = roles.find(({ haState }) => haState === 'ACTIVE');
  const root = roles.some(({ haState }) => haState === 'OBSERVER') ? `hdfs://${address}:${port}` : '';
  for (const file of recoverable) {
    const { stdout, stderr } = await apache(`hdfs dfs -cat ${root}/${file.name}`);
    if (stdout !== file.content) return ending('ready without its data', stderr);
  }
  return ending((await put(WRITE_LIMIT_MS)) ? 'ready' : 'ready, but a write fails');
}

export async function trial(seed) {
  const { cluster, family, done } = await breakCluster(seed);
  try {
    return { seed, family, done, ...(await judged(cluster, done)) };
  } finally {
    await cluster.arena.close();
  }
}
