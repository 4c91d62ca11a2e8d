// Prints the closing lines of .ci/run and sets its exit code.
// Usage: summary.mjs DIRECTORY STEP...  DIRECTORY has a STEP.json from failures.mjs for each test step, and a STEP.failed
// for each step that exited with an error.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const [directory, ...testSteps] = process.argv.slice(2);
const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));
const expectedSkips = readJson(new URL('expected-skips.json', import.meta.url));

const failures = [];
/** Steps whose exit code is already accounted for. */
const explained = new Set();
let passed = 0;
let skipped = 0;
for (const step of testSteps) {
  const path = join(directory, `${step}.json`);
  const report = existsSync(path) ? readJson(path) : { passed: 0, skipped: [], failures: [] };
  if (report.passed === 0) report.failures.push(`FAILED ${step}: no test passed`);
  if (report.failures.length > 0) explained.add(step);
  failures.push(...report.failures);
  passed += report.passed;
  skipped += report.skipped.length;
  for (const { file, name, note } of report.skipped) {
    const expected = expectedSkips.find((entry) => entry.file === file && entry.tests.includes(name));
    if (expected !== undefined) console.log(`skipped ${file} > ${name}: ${expected.reason}`);
    else
      failures.push(
        `UNEXPECTED SKIP ${file} > ${name}${note ? ` (${note})` : ''}\n` +
          '  Install what the test needs, or add it to .ci/expected-skips.json with a reason.',
      );
  }
}
for (const file of readdirSync(directory).filter((name) => name.endsWith('.failed'))) {
  const step = basename(file, '.failed');
  if (!explained.has(step)) failures.push(`FAILED ${step}`);
}

// Failures are repeated at the end, where a truncated log still shows them.
for (const failure of failures) console.log(failure);
console.log(`${passed} passed, ${failures.length} failed, ${skipped} skipped`);
process.exitCode = failures.length === 0 ? 0 : 1;
