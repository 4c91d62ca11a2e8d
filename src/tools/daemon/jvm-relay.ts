/** The relay of a lab with Apache's daemons: `jvm-relay.js DIR`. It applies the faults in the name of each JVM. */
import { existsSync, renameSync, statSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../base/errors.js';
import { updateJvmHosts } from '../../cluster/runtime/apache/hosts.js';
import { hasLiveJvm, jvmRoles, relayFiles, summarizeLogs } from '../../cluster/runtime/apache/relay-process.js';
import { updateKeytab } from '../../cluster/kerberos/realm.js';
import { openLab } from '../../cluster/lab.js';
import { hostOf, hostsTable, type PlannedRole } from '../../cluster/plan/plan.js';
import { labGuard } from '../../cluster/state/other-users.js';
import { eventsFile, faultsFile } from '../../cluster/state/state-dir.js';
import { LiveFaults } from '../../host/live/faults.js';
import { createLiveHost } from '../../host/live/index.js';
import { type RelayedRole, startJvmRelay } from '../../host/live/jvm-relay.js';
import { localNames } from '../../host/live/local-names.js';
import { powerMarker } from '../../host/live/powered-off.js';
import { standardErrorLog } from '../../host/live/sink.js';
import { requestScreen } from '../../wire/http/request-screen.js';
import { report } from '../shared/terminal.js';

const POLL_MS = 1000;
/** How long it runs without a JVM. A tool such as `zkfc -formatZK` has no pid file. */
const IDLE_LIMIT_MS = 60_000;
const SUMMARY_MS = 30_000;

async function relay(dir: string): Promise<void> {
  const files = relayFiles(dir);
  const logStream = standardErrorLog(files.log);
  const roles = new Map<string, RelayedRole>();
  let lab = openLab({ dir, name: undefined });

  const follow = (role: PlannedRole): RelayedRole => {
    const { id, host, ports, httpPort } = role;
    const { log, emit, random } = createLiveHost({ id, eventsFile: eventsFile(dir, id), logStream });
    const faults = new LiveFaults({
      file: faultsFile(dir),
      host,
      role: id,
      isJvm: true,
      log,
      random,
      env: process.env,
      applied: (version) => emit({ type: 'FaultsApplied', version }),
    });
    const updateFiles = async (): Promise<void> => {
      try {
        updateJvmHosts(lab, role, faults.inForce);
        if (lab.plan.kerberos !== undefined) updateKeytab(lab, role, faults.inForce);
      } catch (error) {
        log.warn(`cannot apply the DNS and keytab faults: ${messageOf(error)}`);
      }
    };
    faults.onChange(updateFiles);
    void updateFiles();
    const isPoweredOff = (): boolean => existsSync(powerMarker(faultsFile(dir), host));
    return { address: hostOf(lab.plan, host).address, ports, httpPort, faults, isPoweredOff };
  };
  /** Hosts and roles can join a running lab. */
  const refresh = (): void => {
    try {
      lab = openLab({ dir, name: undefined });
    } catch {
      // The last plan stays valid.
    }
    for (const role of jvmRoles(lab)) if (!roles.has(role.id)) roles.set(role.id, follow(role));
  };
  const refreshed = <T>(find: () => T): T => {
    if (!find()) refresh();
    return find();
  };

  refresh();
  const server = await startJvmRelay({
    role: (id) => refreshed(() => roles.get(id)),
    isLabAddress: (address) => refreshed(() => lab.plan.hosts.some((host) => host.address === address)),
    guard: labGuard(dir, (text) => logStream.write(`${text}\n`)),
    newScreen: () => requestScreen({ isLocalName: (name) => localNames(hostsTable(lab.plan))(name) }),
  });
  writeFileSync(`${files.port}.${process.pid}`, `${(server.address() as AddressInfo).port}\n`);
  renameSync(`${files.port}.${process.pid}`, files.port);

  let neededMs = Date.now();
  setInterval(() => {
    const claimedMs = statSync(files.pid, { throwIfNoEntry: false })?.mtimeMs;
    refresh();
    if (hasLiveJvm(lab)) neededMs = Date.now();
    if (claimedMs === undefined || Date.now() > Math.max(neededMs, claimedMs) + IDLE_LIMIT_MS) process.exit(0);
  }, POLL_MS);

  for (;;) {
    await sleep(SUMMARY_MS);
    await summarizeLogs(lab).catch((error: unknown) =>
      logStream.write(`cannot summarize the logs: ${messageOf(error)}\n`),
    );
  }
}

relay(process.argv[2] ?? '').catch((error: unknown) => process.exit(report(error)));
