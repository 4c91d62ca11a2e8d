/** The zoo.cfg and system properties of one JVM, under the same rules as hadoop-settings.ts. */
import { LabError } from '../../../base/errors.js';
import { shownSetting } from '../../../base/shown/setting.js';
import { ZOOKEEPER_RELEASE_KEYS } from '../../../config/release-keys.js';
import type { SystemProperties } from '../../../config/zookeeper/jvm-flags.js';
import { findFileKey, findProperty, type ZooKeeperKey } from '../../../config/zookeeper/keys.js';
import type { ZooFile } from '../../../config/zoo.js';
import { shifted } from '../../plan/port-shift.js';
import { hostOf, rolesOfPlan, type Lab, type PlannedRole } from '../../plan/plan.js';
import { hostPath } from '../../state/state-dir.js';
import { areScalar, SCALAR } from './hadoop-keys.js';
import { jvmName } from './hosts.js';

/** Keys whose effect the lab provides with values of its own. */
const REPLACED = /^(data(Log)?Dir|clientPort(Address)?|server\.\d+|version|admin\.server(Address|Port))$/;

/** Further ports, files and logins, and reconfiguration, which would let a client add any address. */
const EXCLUDED =
  /Port$|portUnification|ssl|sasl|auth|https|reconfig|ListenOnAllIPs|multiAddress|metricsProvider|file|dir$/i;

const TEXT_KEYS: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    '4lw.commands.whitelist': /^[\w*, ]*$/,
    'admin.commandURL': /^[\w/]+$/,
    'DigestAuthenticationProvider.superDigest': /^[\w.-]+:[\w+/=]+$/,
    'snapshot.compression.method': /^(gz|snappy)$/,
    peerType: /^(observer|participant)$/i,
    forceSync: /^(yes|no)$/,
    leaderServes: /^(yes|no)$/,
    skipACL: /^(yes|no)$/,
  }),
);

/** Whether halab's own server reads the key, or a later release reads it as a switch or a number. */
const isUsable = (entry: ZooKeeperKey | undefined): boolean =>
  entry?.since === undefined
    ? entry?.state === 'works'
    : areScalar(ZOOKEEPER_RELEASE_KEYS.typesOf(`zookeeper.${entry.key}`));

function isHarmless(key: string, value: string, isKnown: boolean): boolean {
  const pattern = /^group\.\d+$/.test(key) ? /^[\d:]+$/ : TEXT_KEYS.get(key);
  return pattern?.test(value) ?? (isKnown && !EXCLUDED.test(key) && SCALAR.test(value));
}

export interface ZooSettings {
  readonly settings: ReadonlyMap<string, string>;
  readonly properties: ReadonlyMap<string, string>;
  /** System properties that may be secrets. The agent sets them (lab/agent/halab/HiddenProperties.java). */
  readonly hidden: ReadonlyMap<string, string>;
  /** The user's keys and system properties that the JVM does not get. */
  readonly dropped: readonly string[];
}

/** `system` has the properties of the env files beside zoo.cfg. Throws LabError `BAD_CONFIG`. */
export function zooSettings(lab: Lab, role: PlannedRole, zoo: ZooFile, system: SystemProperties): ZooSettings {
  const settings = new Map<string, string>();
  const properties = new Map<string, string>();
  const hidden = new Map<string, string>();
  const dropped: string[] = [];
  for (const [key, { value }] of zoo.properties) {
    if (REPLACED.test(key)) continue;
    if (isHarmless(key, value, isUsable(findFileKey(key)))) settings.set(key, value);
    else dropped.push(key);
  }
  for (const [name, { value }] of system) {
    const isKnown = isUsable(findProperty(name));
    if (isKnown && isHarmless(name.replace(/^zookeeper\./, ''), value, isKnown)) properties.set(name, value);
    else dropped.push(`-D${name}`);
  }
  // As in ZooKeeper, a line of zoo.cfg overrides a system property. A known key with a number is no secret.
  for (const [prefix, values] of [
    ['', properties],
    ['zookeeper.', settings],
  ] as const)
    for (const [key, value] of values) {
      if (SCALAR.test(value) || shownSetting(key, value) === value) continue;
      hidden.set(prefix + key, value);
      values.delete(key);
    }
  const { address, portShift } = hostOf(lab.plan, role.host);
  const adminPort = zoo.properties.get('admin.serverPort')?.value ?? system.get('zookeeper.admin.serverPort')?.value;
  const own = {
    dataDir: hostPath(lab.dir, role.host, zoo.dataDir),
    dataLogDir: hostPath(lab.dir, role.host, zoo.properties.get('dataLogDir')?.value ?? zoo.dataDir),
    clientPort: role.ports[0],
    clientPortAddress: address,
    'admin.serverAddress': address,
    'admin.serverPort': shifted(Number(adminPort ?? 8080), portShift),
  };
  for (const [key, value] of Object.entries(own)) settings.set(key, String(value));
  for (const { sid, type } of zoo.servers) settings.set(`server.${sid}`, `${peerAddress(lab, zoo, sid)}:${type}`);
  return { settings, properties, hidden, dropped };
}

function peerAddress({ plan }: Lab, zoo: ZooFile, sid: number): string {
  const peer = rolesOfPlan(plan).find((role) => role.sid === sid);
  if (peer === undefined)
    throw new LabError('BAD_CONFIG', `${zoo.file}: server.${sid} is not a server of lab ${plan.name}`, {
      remedy: 'Stop the lab and start it with `halab up`, which adds new servers.',
    });
  return [jvmName(hostOf(plan, peer.host)), ...peer.ports.slice(1, 3)].join(':');
}
