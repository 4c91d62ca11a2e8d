/** A repair with a latent fault, and a restart with a fault between two steps. */
import { MAIN_PATHS, testCases } from './suite.js';

testCases(MAIN_PATHS);
