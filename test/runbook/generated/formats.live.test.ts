/** The generated runs of the runbooks that undo a format. */
import { testCases, variationsOf } from './suite.js';

testCases(variationsOf('formats'));
