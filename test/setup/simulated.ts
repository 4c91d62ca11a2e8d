/** Runs before each *.slow.test.ts file. Mutants and the command line's simulations need a process. */
import './fixed-seed.js';
import { forbid } from './forbid.js';

forbid('open a socket');

// vitest keeps 100 frames, and simulated roles make an error for each failed call.
Error.stackTraceLimit = 10;
