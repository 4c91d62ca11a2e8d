/**
 * A line `server.N=host:quorumPort:electionPort[:role][;[address:]clientPort]` of zoo.cfg, where a `|` parts several
 * addresses of one server. Blanks count, as in Apache: a port with one behind it is no port. Mirrors
 * QuorumPeer.QuorumServer.initializeWithAddressString.
 */
import type { LabError } from '../../base/errors.js';
import { javaHost, splitHostPort } from '../../base/host-port.js';
import { showsOnlySymptoms } from '../../base/symptoms.js';
import { javaTrim, type JavaProperty } from '../properties.js';
import type { PeerAddress, QuorumServer } from '../quorum-peer-config.js';
import { bad, parseLong } from './values.js';

/** Throws LabError `BAD_CONFIG`. */
export function parseServerLine(property: JavaProperty): QuorumServer {
  const { key, raw } = property;
  const remedy = `Use ${key}=host:2888:3888, optionally followed by :observer and ;2181.`;
  const [quorum = '', clientText = '', ...more] = raw.split(';');
  const wrongForm = () => bad(property, `"${raw}" is not of the form host:port:port`, remedy);
  if (more.length > 0) throw wrongForm();
  const client = clientText === '' ? undefined : parseClient(property, clientText, remedy);
  const addresses = quorum.split('|').map((text) => parseAddress(property, text, remedy, wrongForm));
  const roles = new Set(addresses.flatMap(({ role }) => role ?? []));
  if (roles.size > 1)
    throw bad(property, 'its addresses have different roles', 'Specify the role once, after the last address.');
  const [first, ...others] = addresses.map(({ address }) => address);
  return {
    sid: serverNumber(property),
    ...first!,
    ...(others.length === 0 ? {} : { more: others }),
    type: [...roles][0] ?? 'participant',
    client,
  };
}

function parseAddress(
  property: JavaProperty,
  text: string,
  remedy: string,
  wrongForm: () => LabError,
): { readonly address: PeerAddress; readonly role: QuorumServer['type'] | undefined } {
  const parts = splitHostPort(text);
  if (parts === undefined) throw bad(property, `"${text}" has an opening bracket without a closing "]:"`, remedy);
  const [host = '', quorumText, electionText, role] = parts;
  if (quorumText !== undefined && electionText === undefined && !showsOnlySymptoms())
    throw bad(property, 'the election port is missing', remedy);
  if (quorumText === undefined || electionText === undefined || parts.length > 4) throw wrongForm();
  const quorumPort = portOf(property, quorumText, remedy);
  const electionPort = portOf(property, electionText, remedy);
  if (quorumPort === electionPort)
    throw bad(property, `the quorum port and the election port are both ${quorumPort}`, 'give each a port of its own');
  return {
    address: { host: javaHost(javaTrim(host)), quorumPort, electionPort },
    role: role === undefined ? undefined : roleOf(property, role),
  };
}

/** Any whole number: Apache's own advice, 1 to 255, is no rule of its parser. */
function serverNumber(property: JavaProperty): number {
  const text = property.key.slice('server.'.length);
  const sid = parseLong(text);
  if (sid === undefined || !Number.isSafeInteger(Number(sid)))
    throw bad(
      property,
      `"${text}" is not a server number`,
      'Put an integer after "server.", preferably from 1 to 255.',
    );
  if (sid < 0n) throw bad(property, `${text} is a negative server number`, 'number the servers from 1');
  return Number(sid);
}

function parseClient(property: JavaProperty, text: string, remedy: string): QuorumServer['client'] {
  const parts = splitHostPort(text);
  if (parts === undefined || parts.length > 2 || !/^\+?\d+$/.test(parts.at(-1)!))
    throw bad(property, `"${text}" after the semicolon is not a client port`, remedy);
  const port = portOf(property, parts.at(-1)!, remedy);
  if (parts.length === 1) return { host: '0.0.0.0', port };
  return { host: javaHost(parts[0]!), port };
}

function portOf(property: JavaProperty, text: string, remedy: string): number {
  if (!/^\+?\d+$/.test(text))
    throw bad(property, `"${text}" is not a port`, /^\d+\s+$/.test(text) ? 'Remove the trailing whitespace.' : remedy);
  const port = Number(text);
  if (port > 65_535) throw bad(property, `"${text}" is not a port`, 'a port is a number up to 65535');
  return port;
}

function roleOf(property: JavaProperty, text: string): QuorumServer['type'] {
  const role = javaTrim(text).toLowerCase();
  if (role === 'observer' || role === 'participant') return role;
  throw bad(property, `"${text}" is not a valid role`, 'write observer or participant, or leave it out');
}
