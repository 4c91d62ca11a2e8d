/**
 * Who may do what: ACL checks and the identities behind them, for the schemes world, ip, digest, sasl, x509, auth
 * (expanded when an ACL is set) and super. Mirrors ZooKeeperServer.checkACL, PrepRequestProcessor.fixupACL and the
 * providers in org.apache.zookeeper.server.auth.
 */
import { createHash } from 'node:crypto';
import { ipv6Groups } from '../../base/host-port.js';
import type { Acl, Id } from '../../wire/zookeeper/data/acl.js';

/** What the configuration says of ACLs. */
export interface AccessRules {
  /** Those that have a provider: no other may be named, nor lets anybody in. */
  readonly schemes: readonly string[];
  /** What an ACL grants to the SASL user of this name, every SASL user has. */
  readonly anySaslUserIs: string | undefined;
}

const USUAL_RULES: AccessRules = { schemes: ['ip', 'digest'], anySaslUserIs: undefined };

/** True if one of `identities` has one of the permissions `perms` (bits of Perms). An empty ACL lets everyone in. */
export function isPermitted(
  acls: readonly Acl[],
  perms: number,
  identities: readonly Id[],
  { schemes, anySaslUserIs } = USUAL_RULES,
): boolean {
  if (acls.length === 0) return true;
  for (const acl of acls) {
    if ((acl.perms & perms) !== 0 && acl.id.scheme === 'world' && acl.id.id === 'anyone') return true;
  }
  for (const identity of identities) {
    if (identity.scheme === 'super') return true;
    for (const acl of acls) {
      const { scheme, id } = acl.id;
      if ((acl.perms & perms) === 0 || scheme !== identity.scheme || !schemes.includes(scheme)) continue;
      if (scheme === 'ip' ? ipMatches(identity.id, id) : id === identity.id) return true;
      // A SASL user of that name may do what any SASL user may.
      if (scheme === 'sasl' && (identity.id === 'super' || id === anySaslUserIs)) return true;
    }
  }
  return false;
}

/**
 * The ACL as it will be stored: duplicates gone, `auth` replaced by the requester's own identities. Undefined if it is
 * not valid: empty, of a scheme without a provider, malformed for its scheme, or `auth` from someone who has not
 * authenticated.
 */
export function resolveAcl(
  acls: readonly Acl[],
  identities: readonly Id[],
  { schemes } = USUAL_RULES,
): Acl[] | undefined {
  const resolved: Acl[] = [];
  const seen: Acl[] = [];
  for (const acl of acls) {
    if (seen.some((other) => isSameAcl(other, acl))) continue;
    seen.push(acl);
    const { scheme, id } = acl.id;
    if (scheme === 'world' && id === 'anyone') {
      resolved.push(acl);
    } else if (scheme === 'auth') {
      const own = identities.filter(({ scheme: by }) => PROVEN.includes(by) && schemes.includes(by));
      if (own.length === 0) return undefined;
      for (const identity of own) resolved.push({ perms: acl.perms, id: identity });
    } else if (schemes.includes(scheme) && isValid(scheme, id)) {
      resolved.push(acl);
    } else {
      return undefined;
    }
  }
  return resolved.length === 0 ? undefined : resolved;
}

/** Schemes whose identities somebody has proved; everybody has an address. */
const PROVEN: readonly string[] = ['digest', 'sasl', 'x509'];

function isValid(scheme: string, id: string): boolean {
  switch (scheme) {
    case 'digest':
      // As Java splits: what is empty at the end does not count.
      return id.replace(/:+$/, '').split(':').length === 2;
    case 'ip':
      return parseIp(id) !== undefined;
    case 'sasl':
      // A name, or a principal of Kerberos.
      return !id.includes('@') || /^[^/@]*(\/[^/@]*)?@[^/@]*$/.test(id);
    case 'x509':
      // A distinguished name: CN=alice,O=lab
      return /^\s*$|^\s*[\w.]+\s*=/.test(id);
    default:
      return false;
  }
}

/** `user:password` -> `user:base64(sha1(user:password))`, the id of the digest scheme. */
export function digestIdentity(userPassword: string, algorithm = 'sha1'): string {
  const user = userPassword.split(':', 1)[0]!;
  return `${user}:${createHash(algorithm).update(userPassword, 'utf8').digest('base64')}`;
}

export function isSameAcl(a: Acl, b: Acl): boolean {
  return a.perms === b.perms && a.id.scheme === b.id.scheme && a.id.id === b.id.id;
}

interface IpRange {
  /** 4 or 16. */
  readonly bytes: readonly number[];
  /** How many from the front have to be the same. */
  readonly bits: number;
}

/** An address, of IPv4 or IPv6 (ZOOKEEPER-4240), with `/bits` behind it or not; undefined if it is neither. */
function parseIp(text: string): IpRange | undefined {
  const [host, bitsText, ...rest] = text.split('/');
  const bytes = host!.includes(':')
    ? ipv6Groups(host!)?.flatMap((group) => [group >> 8, group & 0xff])
    : ipv4Bytes(host!);
  if (bytes === undefined || rest.length > 0) return undefined;
  if (bitsText === undefined) return { bytes, bits: 8 * bytes.length };
  if (!/^\d{1,3}$/.test(bitsText) || Number(bitsText) > 8 * bytes.length) return undefined;
  return { bytes, bits: Number(bitsText) };
}

function ipv4Bytes(text: string): readonly number[] | undefined {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => /^[+]?\d{1,10}$/.test(part) && Number(part) <= 255)
    ? parts.map(Number)
    : undefined;
}

function ipMatches(address: string, expression: string): boolean {
  const wanted = parseIp(expression);
  // An address of one link alone has the link's name behind it.
  const given = parseIp(address.replace(/%.*/, ''));
  if (wanted === undefined || given === undefined || wanted.bytes.length !== given.bytes.length) return false;
  return wanted.bytes.every((byte, index) => {
    const free = Math.min(8, Math.max(0, 8 * (index + 1) - wanted.bits));
    return byte >> free === given.bytes[index]! >> free;
  });
}
