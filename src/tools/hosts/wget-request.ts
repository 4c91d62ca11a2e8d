/** Changes a command line of wget so that the names of a lab's hosts lead to the lab. Pure. */
import { LabError } from '../../base/errors.js';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** Where a URL's host and port are in the lab. Undefined if they are not the lab's. */
export type Routes = (url: URL) => Endpoint | undefined;

/** Reads the lab's settings for curl, which cluster/process/installations.ts writes. */
export function routesIn(curlSettings: string): Routes {
  const lines = [...curlSettings.matchAll(/^connect-to = "(.*):(\d*):(.*):(\d*)"$/gm)];
  return ({ hostname, port: given, protocol }) => {
    const [name, port] = [hostname.replace(/\.$/, ''), given || (protocol === 'https:' ? '443' : '80')];
    const [, , , host, to] = lines.find(([, each, from]) => each === name && (from === '' || from === port)) ?? [];
    if (host !== undefined) return { host, port: Number(to || port) };
    // A host that has an address of its own has all its ports.
    const isAddress = lines.some(([, , from, address, actual]) => address === name && from === '' && actual === '');
    return isAddress ? { host: name, port: Number(port) } : undefined;
  };
}

/** Options whose value is the next word. Long ones are recognized by the last part of their name. */
const SHORT_WITH_VALUE = /^-[46bcdEFhHkKLmNpqrSvVx]*[aABDeiIlnoOPQRtTUwXY]$/;
const VALUE_NAMES = [
  'accept|address|agent|base|certificate|data|directories|document|domains|execute|file|header|key|level|method',
  'output|password|prefix|progress|quota|rate|redirect|referer|reject|timeout|tries|user|wait|waitretry',
  'load-cookies|save-cookies',
];
const LONG_WITH_VALUE = new RegExp(`^--(?!no-|ask-|show-|random-|force-)([a-z-]+-)?(${VALUE_NAMES.join('|')})$`);
const SCHEME = /^[a-z]+:\/\//i;

function urlAt(argv: readonly string[], at: number): URL | undefined {
  const [before = '', word = ''] = [argv[at - 1], argv[at]];
  if (word.startsWith('-') || SHORT_WITH_VALUE.test(before) || LONG_WITH_VALUE.test(before)) return undefined;
  const text = SCHEME.test(word) ? word : `http://${word}`;
  return URL.canParse(text) ? new URL(text) : undefined;
}

/** The value of `-i`: a file with more URLs, or `-`. */
export function inputFileOf(argv: readonly string[]): string | undefined {
  return argv
    .flatMap((word, at) => {
      const [, value] = /^(?:-[46bcdEFhHkKLmNpqrSvVx]*i|--input-file(?:=|$))(.*)/s.exec(word) ?? [];
      return value === undefined ? [] : value || (argv[at + 1] ?? []);
    })
    .at(-1);
}

/**
 * Undefined if no URL is the lab's. An HTTP URL gets the host's address, so that wget sees the real errors of a
 * connection. Redirects, HTTPS and the URLs that are `listed` in a file keep their names, and pass the proxy.
 * Throws LabError `USAGE`.
 */
export function wgetWords(
  argv: readonly string[],
  routes: Routes,
  proxy: string,
  listed: readonly string[] = [],
): readonly string[] | undefined {
  const urls = [argv, listed].flatMap((list) => list.map((_, at) => urlAt(list, at)));
  const targets = urls.map((url) => url && routes(url));
  if (!targets.some(Boolean)) return undefined;
  const other = [...argv, ...listed].find((word, at) => urls[at] && !targets[at] && SCHEME.test(word));
  if (other !== undefined)
    throw new LabError('USAGE', `refused, because it names both a lab host and ${other}`, {
      remedy: 'Use two commands.',
    });
  const words = argv.map((word, at) => {
    const target = targets[at];
    if (target === undefined || urls[at]?.protocol === 'https:') return word;
    // wget takes port 0 for the default port. Both stand for a port on which the host does not listen.
    const authority = `${target.host}:${target.port || 1}`;
    return word.replace(/^([a-z]+:\/\/)?([^/?#]*@)?[^/?#]*/i, (_, scheme = '', user = '') => scheme + user + authority);
  });
  const direct = [...new Set(targets.flatMap((target) => target?.host ?? []))].join();
  const settings = ['use_proxy=on', `http_proxy=${proxy}`, `https_proxy=${proxy}`, 'no_proxy=', `no_proxy=${direct}`];
  // The last setting applies, also after --no-proxy or a wgetrc.
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  return words.toSpliced(end, 0, ...settings.map((setting) => `--execute=${setting}`));
}
