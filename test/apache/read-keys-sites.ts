/** Draws an hdfs-site.xml whose keys have every suffix, and whose values every spelling, that users write. */
import { SeededRandom } from '../../src/base/prng.js';

/** Hadoop ignores the last two, and each of the others for some keys. */
const SUFFIXES = ['', '.ns', '.ns.nn1', '.ns.nn2', '.ns.nn3', '.nn1', '.other'];

const TRIMMED = [' ', '\n  ', '\t'];
const KEPT = ['\u00a0', '\u3000', '\u200b', '\ufeff', '\u2003'];

const fullWidth = (number: number): string =>
  String(number).replace(/\d/g, (digit) => String.fromCharCode(0xff10 + Number(digit)));

export function drawSite(seed: number): string {
  const random = new SeededRandom(seed);
  const pick = <T>(choices: readonly T[]): T => choices[random.below(choices.length)];
  const sometimes = (chance: number): boolean => random.unit() < chance;
  const padded = (text: string, blanks: readonly string[]): string => pick([text + pick(blanks), pick(blanks) + text]);
  const pasted = (text: string, chance: number): string =>
    sometimes(chance) ? padded(text, KEPT) : sometimes(0.2) ? padded(text, TRIMMED) : text;

  const integer = (number = 1000 + random.below(9000)): string =>
    pick([`${number}`, `${number}`, `+${number}`, `0${number}`, `0x${number.toString(16)}`, fullWidth(number)]);
  const orMistake = (text: string): string =>
    sometimes(0.1) ? pick(['5s', '4k', '3000000000', '1.5', '0x10', '1 s']) : pasted(text, 0.05);
  const number = (): string => orMistake(integer());
  const duration = (): string => orMistake(`${random.below(5000)}${pick(['', 'us', 'ms', 'MS', 's', 'm', 'h', 'd'])}`);
  const boolean = (): string => pasted(pick(['true', 'true', 'TRUE', 'false', 'yes']), 0.1);
  const address = (): string => pasted(`127.0.0.1:${10_000 + random.below(50_000)}`, 0);
  const method = (): string => pasted(`shell(/opt/fence${random.below(1000)})`, 0.05);

  const values: Readonly<Record<string, () => string>> = {
    'dfs.ha.fencing.methods': () => (sometimes(0.3) ? `${method()}\n${method()} # second` : method()),
    // halab checks the port even without automatic failover, so it is always a number.
    'dfs.ha.zkfc.port': () => pasted(integer(), 0),
    'dfs.ha.automatic-failover.enabled': boolean,
    'ha.zookeeper.parent-znode': () => pasted(`/ha${random.below(1000)}`, 0.1),
    'ha.zookeeper.session-timeout.ms': number,
    'ha.health-monitor.check-interval.ms': number,
    'ha.health-monitor.rpc-timeout.ms': number,
    'ha.failover-controller.graceful-fence.rpc-timeout.ms': number,
    'dfs.namenode.servicerpc-address': address,
    'dfs.namenode.lifeline.rpc-address': address,
    'dfs.namenode.name.dir': () => pick(['/a, /b', '/b,\n /a,/b', '/c,', ` /d${random.below(1000)} `]),
    'dfs.namenode.checkpoint.period': duration,
    'dfs.namenode.checkpoint.txns': number,
    'dfs.client.failover.observer.auto-msync-period': duration,
    'dfs.client.failover.observer.probe.retry.period': duration,
    'dfs.client.failover.random.order': boolean,
    'dfs.client.failover.max.attempts': number,
    'dfs.bytes-per-checksum': number,
    'dfs.blocksize': () => orMistake(`${1 + random.below(500)}${pick(['', 'k', 'M', 'g'])}`),
  };
  const rpcAddress = (port: number): string =>
    sometimes(0.02) ? padded(`127.0.0.1:${port}`, KEPT) : `127.0.0.1:${port}`;
  const properties = [
    ['dfs.nameservices', pasted('ns', 0)],
    ['dfs.ha.namenodes.ns', pick(['nn1,nn2', ' nn1 ,\n nn2,', 'nn1,nn2,nn3', 'nn1,nn2,nn1'])],
    ['dfs.namenode.rpc-address.ns.nn1', sometimes(0.05) ? padded('127.0.0.1:1', TRIMMED) : '127.0.0.1:1'],
    ['dfs.namenode.rpc-address.ns.nn2', rpcAddress(2)],
    ['dfs.namenode.rpc-address.ns.nn3', '127.0.0.1:3'],
    ['dfs.namenode.shared.edits.dir', 'qjournal://127.0.0.1:4/ns'],
    ['dfs.namenode.name.dir', '/name'],
    ...Object.entries(values).flatMap(([key, draw]) =>
      SUFFIXES.filter(() => sometimes(0.35)).map((suffix) => [pasted(key + suffix, 0.1), draw()]),
    ),
  ];
  const lines = properties.map(([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`);
  return `<configuration>\n${lines.join('\n')}\n</configuration>\n`;
}
