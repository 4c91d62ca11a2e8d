/** Host names and ids from a user's files become file names and shell words in a lab, so only plain ones pass. */
import { mappedServices } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { isAddress } from '../../base/host-port.js';
import { printableLine } from '../../base/printable.js';
import { readWorkers } from '../../config/hadoop/workers.js';
import { readIfRelevant } from '../../config/input-file.js';
import type { Drafted } from './draft.js';
import { isFileOfLab, isPathComponent } from '../state/state-dir.js';

/** Compiling the classes of HOST_NAME takes a millisecond, which most commands can save. */
const ASCII_HOST_NAME = /^\w[\w.-]*$/;
const HOST_NAME = /^[\p{L}\p{N}_][\p{L}\p{N}_.-]*$/u;
/** Leaves room for the longest prefix and suffix of a log's name within a file name of 255 bytes. */
const MAX_BYTES = 180;

const fits = (name: string): boolean => Buffer.byteLength(name) <= MAX_BYTES;
export const isHostName = (name: string): boolean =>
  fits(name) && (ASCII_HOST_NAME.test(name) || HOST_NAME.test(name) || isAddress(name));
export const isId = (id: string): boolean => id === '' || (fits(id) && isPathComponent(id) && printableLine(id) === id);

/** Throws LabError `BAD_CONFIG` with the file, line and key of the first name that a live lab cannot use. */
export function checkNames(drafted: Drafted): void {
  const { draft } = drafted;
  const refuse = (name: string, problem: string, remedy: string): LabError =>
    new LabError('BAD_CONFIG', `${placeOfName(name, drafted)}: "${printableLine(name)}" ${problem}`, { remedy });
  for (const { name, aliases = [] } of draft.hosts) {
    const bad = [name, ...aliases].find((each) => !isHostName(each));
    if (bad !== undefined)
      throw refuse(bad, 'is not a valid host name', `Use up to ${MAX_BYTES} letters, digits, ".", "_" and "-".`);
    if (isFileOfLab(name)) throw refuse(name, "is the name of one of the lab's own files", 'Rename the host.');
  }
  const roles = draft.hosts.flatMap((host) => host.roles);
  const ids = [
    ...mappedServices(draft).flatMap(({ nameservice, journal }) => [nameservice, journal]),
    ...roles.map(({ nameNodeId = '' }) => nameNodeId),
    ...roles.map(({ id }) => id),
  ];
  const bad = ids.find((id) => !isId(id));
  if (bad !== undefined)
    throw refuse(bad, 'cannot be part of a file name', `Use an id of up to ${MAX_BYTES} characters without "/".`);
}

/** The first key whose value contains the name, or else the first such line of the files that can name a host. */
function placeOfName(name: string, { cluster: { conf }, ensemble, draft }: Drafted): string {
  const mentions = (text: string): boolean =>
    text
      .toLowerCase()
      .split(/[\s,;=]/)
      .some((word) => [word, ...word.split(':'), ...word.split(/[/:]/)].includes(name.toLowerCase()));
  const keys = [...conf.settings().keys()];
  const valueOfKey = (key: string): string => conf.entries().get(key) ?? '';
  const key = keys.find((each) => mentions(valueOfKey(each))) ?? keys.find((each) => valueOfKey(each).includes(name));
  if (key !== undefined) return `${conf.sourceOf(key)}: ${key}`;
  for (const file of [ensemble.source, readWorkers(conf.dir)?.file ?? '', draft.source]) {
    const lines = (readIfRelevant(file, () => true)?.toString() ?? '').split('\n');
    const index = lines.findIndex(mentions);
    if (index >= 0)
      return `${file}: line ${index + 1}${/^\s*(server\.\d+)/.exec(lines[index] ?? '')?.[1]?.replace(/^/, ': ') ?? ''}`;
  }
  return draft.source;
}
