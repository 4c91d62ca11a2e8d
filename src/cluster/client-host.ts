/**
 * A Host for commands and probes, outside all hosts of the lab: it knows them by name, meets the faults between them
 * and everybody, keeps no files of its own and logs nothing.
 */
import { createLiveHost, type LiveHost } from '../host/live/index.js';
import { labCredentials } from './kerberos/token-process.js';
import { Boundary } from './sandbox/boundary.js';
import { confinedNet } from './sandbox/confined-net.js';
import { hostsTable, type Lab } from './plan/plan.js';
import { sharedHosts } from './plan/shared-address.js';
import { faultsFile } from './state/state-dir.js';

const made = new Map<string, LiveHost>();

/** After a lab is down: the next one in its directory may have other addresses. */
export function forgetClientHosts(dir: string): void {
  for (const key of made.keys()) if (key.startsWith(`${dir}\0`)) made.delete(key);
}

/** The same one again for the same lab and id: each lives as long as the process. */
export function clientHost(lab: Lab | undefined, id: string): LiveHost {
  const key = `${lab?.dir ?? ''}\0${id}`;
  let host = made.get(key);
  if (host === undefined) {
    host = createLiveHost({
      id,
      env: lab?.env,
      hosts: lab && hostsTable(lab.plan),
      faults: lab && { file: faultsFile(lab.dir), host: undefined },
    });
    if (lab !== undefined) {
      const boundary = new Boundary({
        hosts: () => hostsTable(lab.plan),
        shared: sharedHosts(lab.dir, () => lab.plan.hosts),
      });
      const credentials = lab.plan.kerberos && labCredentials(lab.dir);
      host = Object.freeze({ ...host, net: confinedNet(host.net, boundary, () => {}), credentials });
    }
    made.set(key, host);
  }
  return host;
}
