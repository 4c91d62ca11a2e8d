/** The reasons for a Kerberos failure that a record can state. `check` reports the same conditions. */

interface KerberosReason {
  readonly condition: 'stale-keytab' | 'kdc-unavailable';
  readonly stated: RegExp;
  /** It follows "Kerberos authentication failed". */
  readonly text: string;
}

/** "GSS initiate failed" alone states neither. A login with a wrong password has the errors of a stale keytab. */
export const KERBEROS_REASONS: readonly KerberosReason[] = [
  {
    condition: 'stale-keytab',
    stated: new RegExp(
      'Specified version of key is not available|Cannot find key of appropriate type to decrypt|' +
        '(?:from keytab [^\\n]*|Mechanism level: )' +
        '(?:Checksum failed|Pre-authentication information was invalid|Integrity check on decrypted field failed)',
    ),
    text: 'because a keytab does not have the key that the KDC uses',
  },
  {
    condition: 'kdc-unavailable',
    stated: new RegExp(
      '(?:LoginException|Mechanism level): (?:Connection refused|(?:Receive|[Cc]onnect|Connection) timed out|' +
        'ICMP Port Unreachable|No route to host|Cannot get a KDC reply)',
    ),
    text: 'because the KDC did not answer',
  },
];
