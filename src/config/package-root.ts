/**
 * The package's own directory: where dist/, lab/ and configs/ are. Two levels up from src/config as from dist/bundle.
 */
import { join } from 'node:path';

export const packageRoot = join(import.meta.dirname, '..', '..');

/** What each bash on a host of a lab reads first (BASH_ENV). */
export const hostSetup = join(packageRoot, 'lab', 'host.bash');
