/** The generated runs of the runbooks that repair a standby. */
import { testCases, variationsOf } from './suite.js';

testCases(variationsOf('standbys'));
