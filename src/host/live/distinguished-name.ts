/**
 * The subject of a certificate as Java writes it (RFC 2253, X500Principal.getName): `CN=alice,O=lab`. ACLs hold it as
 * text, so that every sign counts; Node's own text differs in spaces, escapes and all but the most usual attributes.
 */
import type { X509Certificate } from 'node:crypto';

/** DER of an object identifier, in hex. All others are written as numbers, with their value in hex. */
const NAMED: Readonly<Record<string, string>> = {
  '550403': 'CN',
  '550406': 'C',
  '550407': 'L',
  '550408': 'ST',
  '550409': 'STREET',
  '55040a': 'O',
  '55040b': 'OU',
  '0992268993f22c640101': 'UID',
  '0992268993f22c640119': 'DC',
};

interface Der {
  readonly tag: number;
  readonly body: Buffer;
  readonly whole: Buffer;
}

/** What stands one behind the other in `body`. OpenSSL has read it before: it is well-formed. */
function parts(body: Buffer): readonly Der[] {
  const found: Der[] = [];
  for (let at = 0; at < body.length;) {
    const first = body[at + 1]!;
    const start = at + 2 + (first < 0x80 ? 0 : first & 0x7f);
    const end = start + (first < 0x80 ? first : body.readUIntBE(at + 2, first & 0x7f));
    found.push({ tag: body[at]!, body: body.subarray(start, end), whole: body.subarray(at, end) });
    at = end;
  }
  return found;
}

export function distinguishedName({ raw }: X509Certificate): string {
  // [version], serial number, algorithm, issuer, validity, subject
  const signed = parts(parts(parts(raw)[0]!.body)[0]!.body);
  const subject = signed[signed[0]!.tag === 0xa0 ? 5 : 4]!;
  return parts(subject.body)
    .map((together) => parts(together.body).map(attribute).join('+'))
    .reverse()
    .join(',');
}

function attribute({ body }: Der): string {
  const [type, value] = parts(body);
  const name = NAMED[type!.body.toString('hex')];
  return name === undefined
    ? `${numbers(type!.body)}=#${value!.whole.toString('hex')}`
    : `${name}=${escaped(value!.body.toString('utf8'))}`;
}

const escaped = (text: string): string =>
  text
    .replace(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
    .replace(/^ +| +$/g, (blanks) => blanks.replaceAll(' ', '\\ '));

function numbers(identifier: Buffer): string {
  const found: number[] = [];
  let number = 0;
  for (const byte of identifier) {
    number = number * 128 + (byte & 0x7f);
    if (byte < 0x80) {
      found.push(number);
      number = 0;
    }
  }
  const [first = 0, ...rest] = found;
  const root = Math.min(Math.floor(first / 40), 2);
  return [root, first - 40 * root, ...rest].join('.');
}
