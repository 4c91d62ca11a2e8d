// Stores the duration of each test file, by which the next runs order and shard the files.
// Usage: record-durations.mjs gate|full REPORT...  The reports are those of failures.mjs.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

const RECORD = 'test/setup/durations.json';
const [mode, ...reports] = process.argv.slice(2);
const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

const record = readJson(RECORD);
const merged = Object.assign(record[mode], ...reports.map((path) => readJson(path).seconds));
const files = Object.keys(merged).filter((file) => merged[file] >= 1 && existsSync(file));
record[mode] = Object.fromEntries(files.sort().map((file) => [file, Math.round(merged[file])]));
writeFileSync(RECORD, `${JSON.stringify(record, null, 2)}\n`);
