/**
 * Loaded into every process of a test by NODE_OPTIONS: appends a line (process, program, file) to the file that
 * COUNT_READS names, each time a Hadoop or ZooKeeper configuration file is read.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename } from 'node:path';

const { readFileSync, openSync, appendFileSync } = fs;

function count(path) {
  if (/(-site\.xml|zoo\.cfg)$/.test(String(path))) {
    const words = process.argv.slice(1).map((word) => basename(word));
    appendFileSync(process.env.COUNT_READS, `${process.pid}\t${words.join(' ')}\t${basename(String(path))}\n`);
  }
}

fs.readFileSync = (path, ...rest) => {
  count(path);
  return readFileSync(path, ...rest);
};
// config/input-file.ts opens files itself, without blocking.
fs.openSync = (path, flags, ...rest) => {
  if (flags === (fs.constants.O_RDONLY | fs.constants.O_NONBLOCK)) count(path);
  return openSync(path, flags, ...rest);
};
syncBuiltinESMExports();
