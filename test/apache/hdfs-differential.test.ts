/** WebHDFS of Apache's NameNode and DataNode and of ours under the same requests, made up by chance (lockstep.ts). */
import { isDeepStrictEqual } from 'node:util';
import { test } from 'vitest';
import { sendOn, startPair, type WebAnswer } from './hdfs-differential/pair.js';
import { RandomRequests } from './hdfs-differential/web-requests.js';
import { COUNT, Lockstep, seeds } from './lockstep.js';

const [seed] = seeds(1) as [number];

const HEADERS = ['content-type', 'location', 'access-control-allow-origin', 'set-cookie'];

function textOf({ status, headers, body }: WebAnswer): string {
  // An accident: the error page of Hadoop's web server.
  if (status === 500) return '500';
  const told = HEADERS.filter((name) => headers[name] !== undefined).map((name) => `${name}: ${headers[name]}`);
  const text = [...told, body]
    .join('\n')
    .replace(/127(\.\d+){3}(:\d+)?/g, 'HERE')
    .replace(/("(?:accessTime|modificationTime)":)\d{8,}/g, '$1NOW')
    .replace(/(?<=hadoop.auth=.*)&e=[^"]*/, '')
    .replace(/BP-\d+-HERE-\d+/g, 'POOL')
    .replace(
      /("(?:\w+Port|\w+Used|capacity|remaining|last(?:Update|BlockReport)\w*|xceiverCount|storageID)":)[^,}]*/g,
      '$1',
    )
    .replace(/s\d{8}-\d{6}\.\d{3}/g, 'SNAPSHOT')
    // Which of several is named depends on a hash.
    .replace(/the subdirectory .* is already/, 'ONE')
    // Hadoop leaves letters beyond ASCII in a URI as they are, in UTF-8 or in Latin-1.
    .replace(/%C3%A4|\xc3\xa4|\xe4/g, 'ä')
    .replace(/DFSClient_[-\w]+/g, 'CLIENT')
    // An exception of a NameNode's, told by a DataNode, with all its way through the code.
    .replace(/(\\n\\tat [^"]*)+/, '');
  return `${status} ${text}`;
}

const statusOf = (answer: string): string =>
  answer
    .slice(answer.lastIndexOf('\n\n') + 1)
    .trim()
    .slice(0, 3);
const jsonOf = (answer: string): unknown => JSON.parse(answer.slice(answer.lastIndexOf('\n') + 1));

/** Where Hadoop's answer is an accident. */
function isExcused(asked: string, theirs: string, own: string): boolean {
  // It falls over an offset of "null", which is none here.
  if (theirs === '500') return asked.includes('offset=null') && own !== '500';
  const [isRefused, areGiven] = ['403', '200'].map((status) => [theirs, own].every((one) => statusOf(one) === status));
  const without = (part: RegExp): boolean => theirs.replace(part, '') === own.replace(part, '');
  // It counts a snapshot's children as they are now. Who may not go there and must not write there is told either.
  if (asked.includes('/.snapshot?')) return isRefused! || without(/"childrenNum":\d+/g);
  // A directory with any extended attribute forgets the erasure-coding policy of its parent.
  if (/GETCONTENTSUMMARY/i.test(asked) && theirs.includes('"ecPolicy":""')) return without(/"ecPolicy":"[^"]*"/);
  // In the order in which this JVM lists a class's methods.
  return /GETECPOLICY/i.test(asked) && areGiven! && isDeepStrictEqual(jsonOf(theirs), jsonOf(own));
}

test(`WebHDFS, seed ${seed}`, async () => {
  const servers = new Lockstep(seed, await startPair());
  const requests = new RandomRequests(seed);
  for (let left = COUNT; left > 0; left--) {
    const request = requests.next();
    const asked = `${request.method} ${request.target}`;
    await servers.both(
      asked,
      async (server) => (await sendOn(server, request)).map(textOf).join('\n'),
      (theirs, own) => isExcused(asked, theirs, own),
    );
  }
}, 3_600_000);
