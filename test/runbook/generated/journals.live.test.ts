/** The generated runs of the runbooks that repair or move a journal. */
import { testCases, variationsOf } from './suite.js';

testCases(variationsOf('journals'));
