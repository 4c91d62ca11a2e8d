import { testSignals } from './signals.js';

testSignals('--set', 'ha.zookeeper.session-timeout.ms=4000');
