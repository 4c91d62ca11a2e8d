/**
 * `hadoop daemonlog`: shows and sets what the log of a running daemon lets through. Mirrors
 * org.apache.hadoop.log.LogLevel.CLI.
 */
import { LabError } from '../../base/errors.js';
import { parseHostPort } from '../../base/host-port.js';
import { httpGet } from '../../wire/http/client.js';
import { OUTPUT_MARK } from '../../wire/http/log-level.js';
import type { DfsadminWorld } from './dfsadmin/admin.js';
import { GENERIC_USAGE } from '../shared/generic-options.js';

const USAGE = `
Usage: Command options are:
\t[-getlevel <host:port> <classname> [-protocol (http|https)]
\t[-setlevel <host:port> <classname> <level> [-protocol (http|https)]

`;
/** How many words follow each. */
const TAKES: Readonly<Record<string, number>> = { '-getlevel': 2, '-setlevel': 3, '-protocol': 1 };

const FAILED = 255;
const TIMEOUT_MS = 60_000;
const MOST_BYTES = 2 ** 20;

/** Throws LabError where the daemon cannot be asked. */
export async function daemonLog(argv: readonly string[], { host, out, err }: DfsadminWorld): Promise<number> {
  const line = read(argv);
  if (line === undefined) {
    err(USAGE + GENERIC_USAGE);
    return FAILED;
  }
  const { address, query, protocol } = line;
  const path = `/logLevel?${query}`;
  out(`Connecting to ${protocol}://${address}${path}`);
  if (protocol === 'https')
    throw new LabError('UNSUPPORTED', 'halab does not support HTTPS', { remedy: 'Omit -protocol.' });
  const at = parseHostPort(address);
  if (at === undefined)
    throw new LabError('USAGE', `${address} is not host:port`, { remedy: "Specify the daemon's HTTP address." });
  const endpoint = { host: at.host, port: at.port ?? 80 };
  const request = { endpoint, path, connectTimeoutMs: TIMEOUT_MS, timeoutMs: TIMEOUT_MS };
  for (const text of (await httpGet(host, request, MOST_BYTES)).toString().split('\n'))
    if (text.startsWith(OUTPUT_MARK)) out(text.replace(/<[^>]*>/g, ''));
  return 0;
}

/** Undefined: not what the usage says. */
function read(argv: readonly string[]) {
  const given = new Map<string, readonly string[]>();
  for (let at = 0; at < argv.length;) {
    const option = argv[at]!;
    const count = Object.hasOwn(TAKES, option) ? TAKES[option]! : Number.NaN;
    const words = argv.slice(at + 1, at + 1 + count);
    if (words.length !== count || given.has(option)) return undefined;
    given.set(option, words);
    at += 1 + count;
  }
  const [asked, ...more] = [given.get('-getlevel'), given.get('-setlevel')].filter((words) => words !== undefined);
  const protocol = given.get('-protocol')?.[0] ?? 'http';
  if (asked === undefined || more.length > 0 || !/^https?$/.test(protocol)) return undefined;
  const [address = '', log = '', level] = asked;
  const query = new URLSearchParams({ log, ...(level === undefined ? {} : { level }) });
  return { address, query, protocol };
}
