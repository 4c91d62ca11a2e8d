/**
 * Who clients may be, and how they prove it: providers, the demand that they do, and the passwords of SASL. Mirrors
 * ProviderRegistry, AuthenticationHelper and SaslServerCallbackHandler, where they read their settings.
 */
import { getHashes } from 'node:crypto';
import { javaTrim, type JavaProperty } from '../properties.js';
import { AUTHENTICATION_DEFAULTS, type AuthenticationConfig, type QuorumAuthConfig } from '../quorum-peer-config.js';
import { JAAS_PROPERTY, jaasSection } from './jaas.js';
import type { Settings } from './settings.js';
import { bad, boolean } from './values.js';
import type { ZooFile } from './zoo-file.js';

const PACKAGE = 'org.apache.zookeeper.server.auth.';
const PROVIDERS: Readonly<Record<string, string>> = {
  IPAuthenticationProvider: 'ip',
  DigestAuthenticationProvider: 'digest',
  SASLAuthenticationProvider: 'sasl',
  X509AuthenticationProvider: 'x509',
  EnsembleAuthenticationProvider: 'ensemble',
};

/** Throws LabError `BAD_CONFIG`. */
export function authenticationOf({ properties }: ZooFile, settings: Settings): AuthenticationConfig {
  const schemes = schemesOf(settings, properties.has('secureClientPort'));
  const needsSasl = settings.flag('zookeeper.sessionRequireClientSASLAuth', false);
  const isEnforced = needsSasl || settings.flag('zookeeper.enforce.auth.enabled', false);
  const enforcedSchemes = needsSasl ? ['sasl'] : words(settings.get('zookeeper.enforce.auth.schemes'));
  if (isEnforced) checkEnforced(settings, schemes, enforcedSchemes, needsSasl);
  const names = settings.get('zookeeper.ensembleAuthName');
  return {
    schemes,
    isEnforced,
    enforcedSchemes,
    digestAlgorithm: digestAlgorithm(settings),
    saslUsers: saslUsers(settings),
    saslSuperUsers: [...settings.all()]
      .filter(([name]) => /^zookeeper\.superUser(\..*)?$/.test(name))
      .map(([, value]) => value),
    anySaslUserIs: settings.get('zookeeper.letAnySaslUserDoX'),
    allowSaslFailedClients: settings.flag('zookeeper.allowSaslFailedClients', false),
    ensembleNames: names === undefined ? undefined : words(names),
  };
}

function words(text: string | undefined): readonly string[] {
  return text === undefined ? [] : text.split(',').map(javaTrim);
}

function schemesOf(settings: Settings, hasSecurePort: boolean): readonly string[] {
  const schemes = new Set(['ip']);
  if (settings.flag('zookeeper.DigestAuthenticationProvider.enabled', true)) schemes.add('digest');
  if (hasSecurePort) schemes.add('x509');
  for (const [name, value] of settings.all()) {
    if (!name.startsWith('zookeeper.authProvider.')) continue;
    const scheme = value.startsWith(PACKAGE) ? PROVIDERS[value.slice(PACKAGE.length)] : undefined;
    if (scheme !== undefined) schemes.add(scheme);
    // Apache's server also continues without a provider that it cannot load.
    else
      settings.warnings.push(
        `${settings.place(name)}: Problems loading ${value}: the server runs without this provider. ` +
          `The lab has ${PACKAGE}*: ${providerNames()}`,
      );
  }
  return [...schemes];
}

const providerNames = (): string => Object.keys(PROVIDERS).join(', ');

function checkEnforced(
  settings: Settings,
  schemes: readonly string[],
  enforced: readonly string[],
  needsSasl: boolean,
): void {
  const name = needsSasl ? 'zookeeper.sessionRequireClientSASLAuth' : 'zookeeper.enforce.auth.enabled';
  if (enforced.length === 0)
    throw settings.refusal(name, 'is true, and enforce.auth.schemes is not set', 'name schemes, for example digest');
  const missing = enforced.find((scheme) => !schemes.includes(scheme));
  if (missing === undefined) return;
  const provider = Object.entries(PROVIDERS).find(([, scheme]) => scheme === missing)?.[0];
  throw settings.refusal(
    name,
    `clients must authenticate with ${JSON.stringify(missing)}, which has no provider`,
    provider === undefined
      ? `the schemes are ${schemes.join(', ')}`
      : `add authProvider.${missing}=${PACKAGE}${provider}`,
  );
}

function digestAlgorithm(settings: Settings): string {
  const name = 'zookeeper.DigestAuthenticationProvider.digestAlg';
  const asked = settings.get(name);
  if (asked === undefined) return AUTHENTICATION_DEFAULTS.digestAlgorithm;
  // Java writes SHA-256 and SHA3-256, and takes SHA1, SHA-1 and SHA for one.
  const algorithm = asked
    .toLowerCase()
    .replace(/^sha-?1?$/, 'sha1')
    .replace(/^sha-/, 'sha');
  if (getHashes().includes(algorithm)) return algorithm;
  throw settings.refusal(name, `unknown digest algorithm ${JSON.stringify(asked)}`, 'use SHA1, SHA-256 or SHA3-256');
}

function saslUsers(settings: Settings): ReadonlyMap<string, string> | undefined {
  const passwords = passwordsOf(section(settings, settings.get('zookeeper.sasl.serverconfig') ?? 'Server'));
  const superPassword = settings.get('zookeeper.SASLAuthenticationProvider.superPassword');
  if (superPassword !== undefined && passwords?.has('super') === true) passwords.set('super', superPassword);
  return passwords;
}

/** Of the JAAS file; undefined where there is no file, or no such section. */
function section(settings: Settings, name: string): ReadonlyMap<string, string> | undefined {
  const path = settings.get(JAAS_PROPERTY);
  return path === undefined ? undefined : jaasSection(settings.files, path, settings.place(JAAS_PROPERTY), name);
}

/** `user_NAME="password"` */
function passwordsOf(options: ReadonlyMap<string, string> | undefined): Map<string, string> | undefined {
  if (options === undefined) return undefined;
  const users = [...options].filter(([key]) => key.startsWith('user_'));
  return new Map(users.map(([key, password]) => [key.slice('user_'.length), password] as const));
}

/** `quorum.auth.*`. Throws LabError `BAD_CONFIG`. */
export function quorumAuthOf({ properties }: ZooFile, settings: Settings): QuorumAuthConfig | undefined {
  const asks = (key: string): JavaProperty | undefined => {
    const property = properties.get(`quorum.auth.${key}`);
    return property !== undefined && boolean(property) ? property : undefined;
  };
  const [enabled, learner, server] = [asks('enableSasl'), asks('learnerRequireSasl'), asks('serverRequireSasl')];
  const early = server !== undefined && learner === undefined ? server : enabled === undefined ? learner : undefined;
  if (early !== undefined) {
    const before = early === server ? 'quorum.auth.learnerRequireSasl' : 'quorum.auth.enableSasl';
    throw bad(early, `is true, and ${before} is not`, `add ${before}=true, on all servers first`);
  }
  if (enabled === undefined) return undefined;
  const options = (role: 'learner' | 'server', usual: string): ReadonlyMap<string, string> => {
    const name = properties.get(`quorum.auth.${role}.saslLoginContext`)?.value ?? usual;
    const found = section(settings, name);
    if (found !== undefined) return found;
    const where = settings.get(JAAS_PROPERTY) ?? `no file is named by -D${JAAS_PROPERTY}`;
    throw bad(enabled, `there is no section ${name}: ${where}`, `name a JAAS file with a section ${name}`);
  };
  const own = options('learner', 'QuorumLearner');
  return {
    login: learner === undefined ? undefined : { user: own.get('username') ?? '', password: own.get('password') ?? '' },
    users: passwordsOf(options('server', 'QuorumServer'))!,
    isRequired: server !== undefined,
  };
}
