/**
 * Builds the Java agent in lab/agent, which confines a JVM to its lab and subjects it to the network faults.
 * A relay without the agent would accept every connection, so no connect could time out. Network namespaces would need
 * Linux, and clients that enter them.
 */
import { join } from 'node:path';
import { packageRoot } from '../../../config/package-root.js';
import { RELAYED_ADDRESS } from '../../../host/live/client-address.js';
import { hostOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { buildJar } from './java-build.js';
import type { Java } from './java.js';
import { ensureRelay, relayFiles } from './relay-process.js';

/** Resolves with the jar. Rejects as `buildJar` does. */
export function buildAgent(java: Java, cacheDir: string): Promise<string> {
  return buildJar(java, cacheDir, {
    name: 'agent',
    title: "the lab's Java agent",
    sources: join(packageRoot, 'lab', 'agent'),
    flags: [
      ...['--patch-module', 'java.base=.', '--add-modules', 'java.instrument'],
      ...['--add-reads', 'java.base=java.instrument', '-XDignore.symbol.file', '-XDstringConcat=inline'],
    ],
    manifest: 'Premain-Class: halab.Agent\n',
  });
}

/** Starts the lab's relay unless it runs, and returns the JVM arguments for a process of this role. */
export function attachAgent(lab: Lab, role: PlannedRole, jar: string): readonly string[] {
  ensureRelay(lab);
  const fencing = { node: process.execPath, fence: join(packageRoot, 'dist', 'bundle', 'lab-fence.js') };
  const properties = {
    role: role.id,
    address: hostOf(lab.plan, role.host).address,
    relay: relayFiles(lab.dir).port,
    relayed: RELAYED_ADDRESS,
    ...(role.kind === 'zkfc' ? fencing : {}),
  };
  return [`-javaagent:${jar}`, ...Object.entries(properties).map(([name, value]) => `-Dhalab.${name}=${value}`)];
}
