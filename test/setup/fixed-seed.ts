/** The gate is deterministic. Elsewhere, fast-check draws new cases, and prints the seed of a failure. */
import { configureGlobal } from 'fast-check';
import { isExtended } from '../extent.js';

if (!isExtended) configureGlobal({ seed: 1 });
