import { join } from 'node:path';
import { RUNBOOK_IDS, readRunbook } from '../../src/runbook/file.js';

/** A limit for what hangs. */
export const LIMIT_MS = 900_000;

/** The small cluster has one ZooKeeper server, so the runbook for an ensemble gets the default cluster. */
export const topologyFor = (id) => (id === 'resync-zookeeper' ? undefined : join(import.meta.dirname, 'small'));

/** These need two of Apache's releases, so test/apache rehearses them. */
export const UPGRADE_IDS = RUNBOOK_IDS.filter((id) => readRunbook(id).scenario.upgrade !== undefined);
export const REPAIR_IDS = RUNBOOK_IDS.filter((id) => !UPGRADE_IDS.includes(id));
