/**
 * A zoo.cfg of a cluster in production, in a lab: what no lab has (Kerberos, ports for TLS alone), and what lies on the
 * hosts of that cluster (keys, passwords, the file that names the servers), is answered by a copy that does without.
 * Whatever is changed is told. A server outside any lab gets none of it.
 */
import type { Overlay } from '../../config/zookeeper/zoo-file.js';
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { isWildcard } from '../../base/host-port.js';
import type { ScriptPolicy } from '../../base/user-script.js';
import { ownFile, zooFileFor, type Ensemble, type EnsembleFiles } from '../../config/ensemble.js';
import { originOf, type Files } from '../../config/files.js';
import type { HostPort } from '../../config/hadoop/nameservice.js';
import { DISK } from '../../config/input-file.js';
import {
  clientOf,
  parseZoo,
  readZooText,
  systemProperties,
  zooConfigOf,
  zooEnvironment,
  type ZooFile,
} from '../../config/zoo.js';
import { zooSource } from '../../config/manifests.js';
import { parseJavaProperties } from '../../config/properties.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';

/** Lines that make servers or clients prove who they are, or speak TLS. */
const LOGINS = [
  'quorum.auth.enableSasl',
  'quorum.auth.learnerRequireSasl',
  'quorum.auth.serverRequireSasl',
  'sessionRequireClientSASLAuth',
  'enforce.auth.enabled',
];
const TLS = ['sslQuorum', 'portUnification', 'client.portUnification'];
/** They cannot be taken back by a line further down. */
const UNWANTED = /^[ \t]*(secureClientPort(Address)?|authProvider\.\w+)[ \t]*[=: \t]/gm;

export interface Surroundings {
  /** The lab does without Kerberos, which these files ask for. */
  readonly hadKerberos: boolean;
  /** Where clients look for the servers. */
  readonly quorum: readonly HostPort[];
  readonly overlay: Overlay;
  readonly scripts?: ScriptPolicy | undefined;
  readonly env?: NodeJS.ProcessEnv | undefined;
}

/** Each file read once. Rejects LabError `CONFIG_MISSING`, `BAD_CONFIG`, also where only a server would find it. */
export async function readForLab(files: EnsembleFiles, around: Surroundings): Promise<(file: string) => ZooFile> {
  const found = new Map<string, ZooFile>();
  for (const file of [files.shared, ...Object.values(files.byHost)])
    if (file !== undefined) found.set(file, await forLab(file, around));
  return (file) => found.get(file)!;
}

async function forLab(
  file: string,
  { hadKerberos, quorum, overlay, scripts, env = process.env }: Surroundings,
): Promise<ZooFile> {
  const files = zooSource(file);
  const written = readZooText(file, files);
  const text = anywhere(withServersBeside(written, file, files));
  const zoo = parseZoo(text, file, files, overlay);
  const fault = faultOf(zoo, await zooEnvironment(env, dirname(file), scripts));
  const set = (key: string): boolean => zoo.properties.get(key)?.value.toLowerCase() === 'true';
  const logins = LOGINS.filter(set);
  const securePort = Number(zoo.properties.get('secureClientPort')?.value);
  const plainPort = clientOf(zoo, zoo.servers[0]?.sid)?.port;
  const isSecure =
    securePort > 0 &&
    (plainPort === undefined || (plainPort !== securePort && quorum.some(({ port }) => port === securePort)));
  if (fault === undefined && !isSecure && !(hadKerberos && logins.length > 0))
    return text === written && files === DISK ? zoo : { ...zoo, isWritten: true };

  const off = [...logins, ...TLS.filter(set)].map((key) => `${key}=false`);
  const lines = [text.replace(UNWANTED, '#$&'), ...off, ...(isSecure ? [`clientPort=${securePort}`] : []), ''];
  const plain = parseZoo(lines.join('\n'), file, files, overlay);
  const left = faultOf(plain, {});
  if (left !== undefined) throw left;
  const said = [
    ...(fault === undefined ? [] : [`${fault.message}: the lab runs without TLS and authentication`]),
    ...(hadKerberos && logins.length > 0
      ? [`${file}: ${logins.join(', ')}: ignored, because the lab does not use your Kerberos realm`]
      : []),
    ...(isSecure
      ? [`${file}: secureClientPort: lab clients do not use TLS, so port ${securePort} accepts plaintext connections`]
      : []),
  ];
  return { ...plain, warnings: [...zoo.warnings, ...said], isWritten: true, original: zoo };
}

/**
 * What zookeeper-env.sh and java.env beside the user's zoo.cfg say to a server that reads the lab's copy: all of it, or
 * nothing where some of it asks for what the copy does without.
 */
export async function environmentOfCopy(
  zoo: ZooFile,
  scripts?: ScriptPolicy,
  envDir = dirname(zoo.file),
): Promise<NodeJS.ProcessEnv> {
  const env = await zooEnvironment({}, envDir, scripts);
  const said = systemProperties(env);
  const asks = LOGINS.some((key) => said.get(`zookeeper.${key}`)?.value.toLowerCase() === 'true');
  return asks || faultOf(zoo, env) !== undefined ? {} : env;
}

/** A server's configuration, with the env files beside its zoo.cfg. */
export async function serverConfig(ensemble: Ensemble, host: string, sid: number): Promise<QuorumPeerConfig> {
  const zoo = zooFileFor(ensemble, host, sid)!;
  const written = ownFile(ensemble.own, host, sid)?.written ?? ensemble.written;
  const env = await (written === undefined ? zooEnvironment({}, dirname(zoo.file)) : environmentOfCopy(zoo));
  return zooConfigOf(zoo, sid, systemProperties(env)).config;
}

/** A copy of the directory has the file with the servers beside zoo.cfg, and not where the cluster's hosts have it. */
export function withServersBeside(text: string, file: string, files: Files): string {
  const { lineOf } = originOf(files, file);
  const pointer = parseJavaProperties(text, file, lineOf).findLast(({ key }) => key === 'dynamicConfigFile')?.value;
  if (pointer === undefined || existsSync(pointer)) return text;
  const beside = join(dirname(file), basename(pointer));
  if (!files.has(beside)) return text;
  return `${text.replace(/^[ \t]*dynamicConfigFile[ \t]*[=: \t]/gm, '#$&')}\n${readZooText(beside, files)}`;
}

/** Whichever host the file was copied from: addresses to listen on are that host's. */
export function anywhere(text: string): string {
  return text
    .replace(/^([ \t]*(?:clientPortAddress|admin\.serverAddress|metricsProvider\.httpHost)[ \t]*=)(.*)$/gm, wild)
    .replace(/^([ \t]*server\.\d+[ \t]*=[^;\n]*;)([^;\n]*)(:\d+[ \t]*)$/gm, wild);
}

function wild(whole: string, before: string, host: string, after: unknown): string {
  if (isWildcard(host.trim())) return whole;
  return `${before}0.0.0.0${typeof after === 'string' ? after : ''}`;
}

/** What one of its servers would end with. */
function faultOf(zoo: ZooFile, env: NodeJS.ProcessEnv): LabError | undefined {
  try {
    zooConfigOf(zoo, zoo.servers[0]?.sid ?? 1, systemProperties(env));
    return undefined;
  } catch (error) {
    if (error instanceof LabError) return error;
    throw error;
  }
}
