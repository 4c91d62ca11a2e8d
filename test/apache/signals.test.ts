import { testSignals } from '../cluster/signals.js';

testSignals('--hadoop', '3.3.6', '--zookeeper', '3.8.4');
