// The launcher of 0.6.0 and earlier, which users' scripts may call or import.
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import launcher from './run.cjs';

export const { run } = launcher;

const [, script = '', name, ...argv] = process.argv;
if (existsSync(script) && realpathSync(script) === fileURLToPath(import.meta.url)) void run(name, argv);
