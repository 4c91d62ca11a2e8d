/** Runs before each hermetic test file. */
import './fixed-seed.js';
import { forbid } from './forbid.js';

forbid('start a process', 'open a socket');

// vitest keeps 100 frames, and simulated roles make an error for each failed call.
Error.stackTraceLimit = 10;
