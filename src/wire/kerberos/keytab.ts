/** Writes a keytab in the format 0x502, which MIT Kerberos, Heimdal and the JDK read. */

export interface KeytabEntry {
  /** `hdfs/lab@HALAB.TEST` */
  readonly principal: string;
  /** The key version number, at most `MAX_KEY_VERSION`. */
  readonly version: number;
  readonly createdMs: number;
  /** The 32 bytes of an aes256-cts-hmac-sha1-96 key. */
  readonly key: Buffer;
}

/** The version is one byte, which Kerby reads as signed. */
export const MAX_KEY_VERSION = 127;
export const KEY_BYTES = 32;

const FORMAT = 0x502;
const NT_PRINCIPAL = 1;
const AES256_CTS_HMAC_SHA1_96 = 18;

function unsigned(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
}

const counted = (bytes: Buffer, width = 2): Buffer => Buffer.concat([unsigned(bytes.length, width), bytes]);

function encodeEntry({ principal, version, createdMs, key }: KeytabEntry): Buffer {
  const [name = '', realm = ''] = principal.split('@');
  const components = name.split('/');
  const fields = [
    unsigned(components.length, 2),
    ...[realm, ...components].map((text) => counted(Buffer.from(text))),
    unsigned(NT_PRINCIPAL, 4),
    unsigned(Math.floor(createdMs / 1000), 4),
    unsigned(version, 1),
    unsigned(AES256_CTS_HMAC_SHA1_96, 2),
    counted(key),
  ];
  return counted(Buffer.concat(fields), 4);
}

export const encodeKeytab = (entries: readonly KeytabEntry[]): Buffer =>
  Buffer.concat([unsigned(FORMAT, 2), ...entries.map(encodeEntry)]);
