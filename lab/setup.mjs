// Installs the packages and builds halab, each only when needed. An installed package is already built, and does not
// contain the build scripts.
import { existsSync } from 'node:fs';
import nodeVersion from './node-version.cjs';

nodeVersion.exitIfUnsupported();
// An old Node cannot parse a top-level await.
if (existsSync(new URL('../tsconfig.json', import.meta.url))) void import('./build/setup.mjs');
