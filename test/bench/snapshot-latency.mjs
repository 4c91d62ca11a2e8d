/** The latency of the requests that overlapped the writing of a snapshot, for ensemble.mjs. */
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** A server's snapshot files, oldest first. Each was being written from its creation to its last change. */
function snapshotsIn(dataDir) {
  const directory = join(dataDir, 'version-2');
  return readdirSync(directory)
    .filter((name) => /^snapshot\.[0-9a-f]+$/.test(name))
    .map((name) => ({ path: join(directory, name), ...statSync(join(directory, name)) }))
    .sort((a, b) => a.birthtimeMs - b.birthtimeMs);
}

/** `samplesFile` is Load.java's. The percentile is NaN if no request overlapped a snapshot. */
export function latencyDuringSnapshots(dataDirs, samplesFile, beginWallMs) {
  const snapshots = dataDirs.flatMap(snapshotsIn).filter(({ mtimeMs }) => mtimeMs > beginWallMs);
  const samples = readFileSync(samplesFile);
  const latenciesMs = [];
  for (let at = 0; at < samples.length; at += 8) {
    const endMs = beginWallMs + samples.readInt32BE(at);
    const latencyMs = samples.readInt32BE(at + 4) / 1000;
    if (snapshots.some(({ birthtimeMs, mtimeMs }) => birthtimeMs <= endMs && endMs - latencyMs <= mtimeMs))
      latenciesMs.push(latencyMs);
  }
  const snapshotP99Ms = Float64Array.from(latenciesMs).sort()[Math.floor(0.99 * latenciesMs.length)] ?? Number.NaN;
  return { snapshots: snapshots.length, snapshotP99Ms };
}

/** A minute of load on a large tree leaves gigabytes, and a server purges at most once an hour. */
export function removeOldSnapshots(dataDirs) {
  for (const dataDir of dataDirs) for (const { path } of snapshotsIn(dataDir).slice(0, -1)) rmSync(path);
}
