// Whether halab can run: on this Node, by `engines` in package.json, and with this build. Every entry point loads this
// file first, so it uses nothing that an old Node lacks.
'use strict';

const root = __dirname.slice(0, -'/lab'.length);

/** The range is `>=MAJOR.MINOR.0`. */
const OLDEST = require('../package.json').engines.node.match(/\d+\.\d+/)[0];

/** Returns the message and the remedy for an unsupported version, and otherwise undefined. */
function nodeProblem(version = process.versions.node) {
  const [major, minor] = version.split('.').map(Number);
  const [oldestMajor, oldestMinor] = OLDEST.split('.').map(Number);
  if (major > oldestMajor || (major === oldestMajor && minor >= oldestMinor)) return undefined;
  return { message: `Node ${version} is not supported`, remedy: `Install Node ${OLDEST} or later: https://nodejs.org` };
}

function exitIfUnsupported() {
  const problem = nodeProblem();
  if (problem === undefined) return;
  console.error(`halab: ${problem.message}\n  ${problem.remedy}`);
  process.exit(1);
}

/** Only a clone has sources. An installed package contains neither them nor the build scripts. */
function isBuildOutdated() {
  return require('node:fs').existsSync(`${root}/tsconfig.json`) && !require('./build/sources.cjs').isBuildCurrent(root);
}

function buildProblem() {
  if (!isBuildOutdated()) return undefined;
  return { message: 'the sources have changed since the last build', remedy: `Run \`node lab/setup.mjs\` in ${root}` };
}

/** The API's entry calls this, also in builds of earlier releases. A library must not print, so it does not rebuild. */
function throwIfUnsupported() {
  const problem = nodeProblem() || buildProblem();
  if (problem === undefined) return;
  throw Object.assign(new Error(`halab: ${problem.message}. ${problem.remedy}`), { code: 'UNSUPPORTED' });
}

module.exports = { nodeProblem, isBuildOutdated, exitIfUnsupported, throwIfUnsupported };
