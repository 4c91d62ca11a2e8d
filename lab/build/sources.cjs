/**
 * Whether dist/ was built from the sources as they are now. A build records a digest of their contents, which decides,
 * and the modification times of their directories, which every command can afford to check. Git replaces a file
 * instead of writing to it, and so changes the time of its directory.
 */
'use strict';
const { readdirSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');

const DIRECTORIES = ['src', 'lab/build'];
const FILES = ['tsconfig.json', 'package-lock.json'];
const SOURCE = /^[^.].*\.([cm]?[jt]s|json)$/;

const DIGEST_FILE = '.halab-sources';
const TIMES_FILE = '.halab-times';

/** Each time is taken before the contents are read, so that a later change cannot go unnoticed. */
function readSources(root) {
  const hash = require('node:crypto').createHash('sha256');
  const times = [];
  const addTime = (path) => times.push([path, statSync(`${root}/${path}`).mtimeMs]);
  const addFile = (path) => hash.update(`\0${path}\0`).update(readFileSync(`${root}/${path}`));
  const addDirectory = (path) => {
    addTime(path);
    for (const entry of readdirSync(`${root}/${path}`, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
      if (entry.isDirectory()) addDirectory(`${path}/${entry.name}`);
      else if (SOURCE.test(entry.name)) addFile(`${path}/${entry.name}`);
    }
  };
  FILES.forEach(addTime);
  FILES.forEach(addFile);
  DIRECTORIES.forEach(addDirectory);
  return { digest: hash.digest('hex'), times };
}

/** Marks `dist` as the build of what `readSources` returned. */
function recordSources(dist, { digest, times }) {
  writeFileSync(`${dist}/${DIGEST_FILE}`, digest);
  recordTimes(dist, times);
}

function recordTimes(dist, times) {
  const file = `${dist}/${TIMES_FILE}`;
  writeFileSync(`${file}.${process.pid}`, JSON.stringify(times));
  renameSync(`${file}.${process.pid}`, file);
}

function hasRecordedTimes(root) {
  try {
    return JSON.parse(readFileSync(`${root}/dist/${TIMES_FILE}`, 'utf8')).every(([path, recordedMs]) => {
      const { mtimeMs } = statSync(`${root}/${path}`);
      // Archives and container images keep only whole seconds.
      return mtimeMs === recordedMs || mtimeMs === recordedMs - (recordedMs % 1000);
    });
  } catch {
    return false;
  }
}

/** Compares the contents. If only the times differ, as in a copy, it records the new ones. */
function hasRecordedContents(root) {
  let isSame = false;
  try {
    const recorded = readFileSync(`${root}/dist/${DIGEST_FILE}`, 'utf8');
    const { digest, times } = readSources(root);
    isSame = digest === recorded;
    if (isSame && !hasRecordedTimes(root)) recordTimes(`${root}/dist`, times);
  } catch {
    // There is no build, the sources are being replaced, or the clone is read-only.
  }
  return isSame;
}

/** It can miss a file that an editor has overwritten in place. */
const isBuildCurrent = (root) => hasRecordedTimes(root) || hasRecordedContents(root);

module.exports = { hasRecordedContents, isBuildCurrent, readSources, recordSources };
