/**
 * The keys of a lab's realm, and the keytabs that are written from them. A key is random, and is kept for as long as
 * the lab, so that tickets survive a restart of the KDC.
 */
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { LabError } from '../../base/errors.js';
import { staleSinceMs } from '../../base/fault-policy.js';
import type { FaultInForce } from '../../base/fault.js';
import { encodeKeytab, KEY_BYTES, MAX_KEY_VERSION } from '../../wire/kerberos/keytab.js';
import { ownDirectory } from '../directory/ownership.js';
import { CLIENT_PRINCIPAL, HDFS_PRINCIPAL, INSTANCE, principalOf, REALM } from '../plan/kerberos.js';
import { ZOOKEEPER_PRINCIPAL } from '../plan/kerberos.js';
import { rolesOfPlan, type Lab, type PlannedRole } from '../plan/plan.js';
import { labCommand } from '../state/lab-command.js';
import { kerberosFiles, keytabFile } from '../state/state-dir.js';
import { readStateFile, replaceFile, writeStateFile } from '../state/state-file.js';

const VERSION = 1;

interface StoredKey {
  readonly principal: string;
  readonly version: number;
  readonly createdMs: number;
  /** In Base64. */
  readonly key: string;
}

const newKey = (principal: string, version = 1): StoredKey => ({
  principal,
  version,
  createdMs: Date.now(),
  key: randomBytes(KEY_BYTES).toString('base64'),
});

/** An HTTP client derives the principal from the host in its URL. */
function webPrincipals({ plan }: Lab): readonly string[] {
  const names = plan.hosts.flatMap(({ name, aliases = [], address }) => [name, ...aliases, address]);
  return [...new Set([INSTANCE, 'localhost', ...names].map((name) => principalOf('HTTP', name.toLowerCase())))];
}

function principalsOf(lab: Lab, { kind }: Pick<PlannedRole, 'kind'>): readonly string[] {
  if (kind === 'zookeeper') return [ZOOKEEPER_PRINCIPAL];
  const ofHadoop = [HDFS_PRINCIPAL, ...webPrincipals(lab)];
  return kind === 'kdc' ? [principalOf('krbtgt', REALM), CLIENT_PRINCIPAL, ZOOKEEPER_PRINCIPAL, ...ofHadoop] : ofHadoop;
}

/** Throws LabError `BAD_LAB`, `NEWER_FORMAT`. */
function storedKeys(lab: Lab): readonly StoredKey[] {
  const { keys: path } = kerberosFiles(lab.dir);
  if (!existsSync(path)) return [];
  const keys = readStateFile(path, VERSION)?.keys;
  if (Array.isArray(keys)) return keys as readonly StoredKey[];
  throw new LabError('BAD_LAB', `${path}: the realm's keys are damaged`, {
    remedy: `Stop the lab with \`${labCommand(lab, 'down')}\` and delete this file. The next start creates new keys.`,
  });
}

/** Leaves a file alone that is up to date, because its readers take a new modification time for a new key. */
function writeKeytab(path: string, keys: readonly StoredKey[]): void {
  const bytes = encodeKeytab(keys.map((each) => ({ ...each, key: Buffer.from(each.key, 'base64') })));
  if (!existsSync(path) || !readFileSync(path).equals(bytes)) replaceFile(path, bytes, 0o600);
}

/** Writes a role's keytab. It lacks the keys that were rotated while a fault keeps it stale. */
export function updateKeytab(
  lab: Lab,
  role: PlannedRole,
  faults: readonly FaultInForce[],
  all = storedKeys(lab),
): void {
  const principals = principalsOf(lab, role);
  const staleMs = role.kind === 'kdc' ? Infinity : staleSinceMs(faults, { role: role.id, host: role.host });
  const has = ({ principal, version, createdMs }: StoredKey): boolean =>
    principals.includes(principal) && (version === 1 || createdMs < staleMs);
  const keys = all.filter(has);
  if (keys.length > 0) writeKeytab(keytabFile(lab.dir, role.id), keys);
}

/** The KDC comes last, so that it issues no ticket for a key that a daemon is about to get. */
function store(lab: Lab, keys: readonly StoredKey[], faults: readonly FaultInForce[]): void {
  const files = kerberosFiles(lab.dir);
  writeStateFile(files.keys, { version: VERSION, keys });
  writeKeytab(
    files.clientKeytab,
    keys.filter(({ principal }) => principal === CLIENT_PRINCIPAL),
  );
  const roles = rolesOfPlan(lab.plan).toSorted((a, b) => Number(a.kind === 'kdc') - Number(b.kind === 'kdc'));
  for (const role of roles) updateKeytab(lab, role, faults, keys);
}

/** Makes the keys that are missing, and writes every keytab. Throws LabError `BAD_LAB`, `DISK_FULL`. */
export function ensureRealm(lab: Lab, faults: readonly FaultInForce[]): void {
  const { dir } = kerberosFiles(lab.dir);
  ownDirectory(lab.dir, dir);
  chmodSync(dir, 0o700);
  const keys = storedKeys(lab);
  const missing = principalsOf(lab, { kind: 'kdc' }).filter((name) => !keys.some((key) => key.principal === name));
  store(lab, [...keys, ...missing.map((principal) => newKey(principal))], faults);
}

const nextVersion = (keys: readonly StoredKey[]): number =>
  1 + keys.filter(({ principal }) => principal === HDFS_PRINCIPAL).length;

/** Throws LabError `UNSUPPORTED` if there is no version number for another key. */
export function checkRotatable(lab: Lab): void {
  if (nextVersion(storedKeys(lab)) > MAX_KEY_VERSION)
    throw new LabError('UNSUPPORTED', `${HDFS_PRINCIPAL} has ${MAX_KEY_VERSION} keys, which is the KDC's limit`, {
      remedy: 'Start another lab with --name or --dir.',
    });
}

/** Gives the HDFS daemons' principal a new key. Keytabs keep the old ones, for the tickets that were issued before. */
export function rotateKey(lab: Lab, faults: readonly FaultInForce[]): void {
  const keys = storedKeys(lab);
  store(lab, [...keys, newKey(HDFS_PRINCIPAL, nextVersion(keys))], faults);
}
