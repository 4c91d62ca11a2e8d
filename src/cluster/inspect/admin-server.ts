/** Where a lab's ZooKeeper server has its AdminServer. */
import { zooConfigOf } from '../../config/zoo.js';
import type { AdminServer } from '../../observe/admin-server.js';
import { readZooOf } from '../host-conf/describe-host.js';
import { hostOf, type Lab, type PlannedRole } from '../plan/plan.js';

/** Undefined if it is turned off. */
export function adminServerIn(lab: Lab, server: PlannedRole): AdminServer | undefined {
  const { admin } = zooConfigOf(readZooOf(lab, server), server.sid ?? 0).config;
  const host = hostOf(lab.plan, server.host).address;
  return admin && { endpoint: { host, port: admin.endpoint.port }, commandUrl: admin.commandUrl };
}
