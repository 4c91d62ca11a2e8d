/** The generated runs of the runbooks that restart or add daemons. */
import { testCases, variationsOf } from './suite.js';

testCases(variationsOf('restarts'));
