/** The generated runs of the runbooks that concern the election, ZooKeeper and safe mode. */
import { testCases, variationsOf } from './suite.js';

testCases(variationsOf('failovers'));
