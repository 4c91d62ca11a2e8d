/**
 * Which of a lab's refusals are also Apache's. A lab refuses more: values that no daemon reads, files that only the
 * hosts have, and what it cannot run. Each key here has a row in test/predict/errors; any other refusal is a warning.
 */
import type { LabError } from '../base/errors.js';
import { isNumberType } from '../config/hadoop/key-types.js';
import { keySet, SHARED_EDITS } from '../config/hadoop/nameservice.js';
import { parseNumber } from '../config/hadoop/values.js';
import { FILL_IN } from '../config/template.js';
import { defaultAddress } from './rules/default-fs.js';
import { hasOwnSharedEdits } from './shared-edits.js';
import { hadoopWhere, type Service, type Subject } from './subject.js';

/** Whether Apache fails with this value, given that the lab has refused it. `key` may have a suffix. */
type Test = (value: string, subject: Subject, key: string) => boolean;

/** A variable or a placeholder that an entry point may replace: `${X}`, `{{ x }}`, `@X@`, `<x>`, `ZK_PORT`. */
const PLACEHOLDER = /[{}<>$@%]|\b[A-Z\d]*_[A-Z\d_]+\b/;

const served = (subject: Subject): readonly Service[] =>
  subject.services.filter((service) => hasOwnSharedEdits(subject, service));

function failsWith(test: Test, subject: Subject, key: string): boolean {
  const value = hadoopWhere(subject.conf, key).value ?? subject.conf.untrimmed(key) ?? '';
  return !PLACEHOLDER.test(value) && test(value, subject, key);
}

/** The lab also refuses some numbers, such as a timeout of 0, with which Apache's daemons start. */
const isNoNumber: Test = (value, { conf }, key) => {
  const type = conf.typeOf(key);
  return value !== '' && isNumberType(type) && parseNumber(value, type) === undefined;
};
/** Hadoop reads the reserved space through a helper class, so the table of types lacks it. */
const isNoSize: Test = (value) => value !== '' && parseNumber(value, 'size') === undefined;

const withJournalNodes =
  (test: Test): Test =>
  (value, subject, key) =>
    served(subject).some(({ journal }) => journal !== undefined) && test(value, subject, key);

/** For a key that only ZKFCs read. It tests the value of each, which may come from a key with a suffix. */
const inZkfc =
  (test: Test): Test =>
  (_, subject, name) =>
    served(subject)
      .filter(({ automaticFailover }) => automaticFailover)
      .flatMap(({ id, nameNodeIds }) => nameNodeIds.map((nameNode) => keySet(subject.conf, name, id, nameNode)))
      .some((key) => failsWith(test, subject, key));

/** A NameNode skips the ids that have no address, and then needs two. */
const isBadAddress: Test = (value, subject, key) =>
  served(subject).some(({ id, nameNodeIds }) => {
    const keys = nameNodeIds.map((nameNode) => `dfs.namenode.rpc-address.${id}.${nameNode}`);
    const addressed = keys.filter((each) => subject.conf.untrimmed(each));
    return keys.includes(key) && (value === '' ? addressed.length === 1 : value.includes('_'));
  });

const isBadJournal: Test = (value, subject, key) =>
  served(subject).some(
    ({ journalKey, nameNodeIds }) =>
      journalKey === key && (nameNodeIds.length === 1 || /^qjournal:\/\/[^/]*(,|\/?$)/.test(value)),
  );

/** By key, without its suffix. */
export const HADOOP_REFUSALS: Readonly<Record<string, Test>> = {
  'fs.defaultFS': (_, { conf }) => defaultAddress(conf)?.host.includes('_') === true,
  'dfs.namenode.rpc-address': isBadAddress,
  [SHARED_EDITS]: isBadJournal,
  'dfs.journalnode.edits.dir': withJournalNodes((value, _, key) => key.endsWith('.dir') && !value.startsWith('/')),
  'ha.zookeeper.quorum': inZkfc((value) => value === ''),
  'ha.zookeeper.parent-znode': inZkfc((value) => !value.startsWith('/')),
  'ha.zookeeper.acl': inZkfc((value) => value.split(':').length < 3),
  'ha.zookeeper.session-timeout.ms': inZkfc(isNoNumber),
  'ha.health-monitor.rpc-timeout.ms': inZkfc(isNoNumber),
  'ha.health-monitor.check-interval.ms': inZkfc(isNoNumber),
  'ipc.client.connect.timeout': isNoNumber,
  'dfs.qjournal.start-segment.timeout.ms': withJournalNodes(isNoNumber),
  'dfs.qjournal.write-txns.timeout.ms': withJournalNodes(isNoNumber),
  'dfs.ha.tail-edits.period': isNoNumber,
  'dfs.heartbeat.interval': isNoNumber,
  'dfs.blocksize': isNoNumber,
  'dfs.replication': isNoNumber,
  'dfs.datanode.du.reserved': isNoSize,
};

/** The keys of zoo.cfg that the lab parses exactly as QuorumPeerConfig does. */
export const ZOO_REFUSALS: readonly string[] = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'clientPort',
  'server',
  'dataDir',
];

const hasName = (key: string, name: string): boolean => key === name || key.startsWith(`${name}.`);

export function isRefusedByApache({ message, remedy, data }: LabError, subject: Subject): boolean {
  if (remedy === FILL_IN) return false;
  // Only some refusals have their key as a field. All name it, after the file.
  const words = message.match(/(?<![\w./-])[\w.-]*\w(?![\w./-]*\/)/g) ?? [];
  if (typeof data.file === 'string' && data.exitCode !== undefined) {
    const key = data.key ?? words.find((word) => word === 'dataDir');
    const text = message.replace(data.file, '');
    return ZOO_REFUSALS.some((name) => hasName(String(key), name)) && !PLACEHOLDER.test(text);
  }
  return Object.entries(HADOOP_REFUSALS).some(([name, test]) =>
    words.some((key) => hasName(key, name) && failsWith(test, subject, key)),
  );
}
