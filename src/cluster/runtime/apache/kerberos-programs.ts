/** Builds and configures the programs in lab/kerberos: the KDC, and the one that makes tokens for halab's clients. */
import { delimiter, join } from 'node:path';
import { assert } from '../../../base/errors.js';
import { shellWord } from '../../../base/shell-word.js';
import { packageRoot } from '../../../config/package-root.js';
import { readFaults } from '../../faults/faults.js';
import { ensureRealm } from '../../kerberos/realm.js';
import { CLIENT_PRINCIPAL, INSTANCE, kdcOf, KERBEROS_USER, krb5Conf, REALM } from '../../plan/kerberos.js';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import type { Release } from '../../plan/releases.js';
import { kerberosFiles, keytabFile } from '../../state/state-dir.js';
import { replaceFile } from '../../state/state-file.js';
import { JVM_LOCALE, propertyOptions, TUNING } from './command.js';
import { buildJar } from './java-build.js';
import type { Java } from './java.js';
import { cacheDirectory, directoryOf, jarsIn, releaseOf } from './release.js';

export function kdcOptions({ dir }: Lab, { id, ports: [port = 0] }: PlannedRole): readonly string[] {
  const files = kerberosFiles(dir);
  return propertyOptions({
    'halab.kdc.realm': REALM,
    'halab.kdc.port': port,
    'halab.kdc.database': keytabFile(dir, id),
    'halab.kdc.client': CLIENT_PRINCIPAL,
    'halab.kdc.client.keytab': files.clientKeytab,
    'halab.kdc.client.cache': files.ticketCache,
  });
}

/** Also writes the keytabs. Resolves with the jar. Kerby has been fetched. Rejects LabError `BAD_LAB`, `DISK_FULL`. */
export async function prepareKerberos(lab: Lab, javaFor: (release: Release) => Java): Promise<string> {
  const kdc = kdcOf(lab.plan);
  const kerby = kdc && releaseOf(kdc);
  assert(kdc !== undefined && kerby !== undefined, `lab ${lab.plan.name} has no KDC`);
  const java = javaFor(kerby);
  const classPath = jarsIn(kerby.product, directoryOf(kerby, envOf(lab))).join(delimiter);
  const jar = await buildJar(java, cacheDirectory(envOf(lab)), {
    name: 'kerberos',
    title: "the lab's KDC",
    sources: join(packageRoot, 'lab', 'kerberos'),
    flags: ['-proc:none', '-XDstringConcat=inline', '-cp', classPath],
  });
  ensureRealm(lab, readFaults(lab));
  const files = kerberosFiles(lab.dir);
  const options = propertyOptions({
    'java.net.preferIPv4Stack': 'true',
    'java.security.krb5.conf': files.config,
    // The JDK otherwise asks DNS for the name of the service's host.
    'jdk.net.hosts.file': '/dev/null',
    'halab.instance': INSTANCE,
    'halab.services': `${KERBEROS_USER},HTTP`,
    'halab.principal': CLIENT_PRINCIPAL,
    'halab.keytab': files.clientKeytab,
    'halab.tickets': files.serviceTickets,
    'halab.kdc.database': keytabFile(lab.dir, kdc.id),
  });
  const command = [java.path, ...TUNING, '-Xmx32m', ...options, '-cp', jar, 'halab.Tokens'];
  replaceFile(files.tokenScript, `export LC_ALL=${JVM_LOCALE}\nexec ${command.map(shellWord).join(' \\\n  ')}\n`);
  replaceFile(files.config, krb5Conf(lab.plan));
  return jar;
}
