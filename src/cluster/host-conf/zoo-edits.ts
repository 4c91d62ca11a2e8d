/** The lines that a host's own zoo.cfg changes. */
import { dirname, join, relative } from 'node:path';
import { zooSource } from '../../config/manifests.js';
import type { JavaProperty } from '../../config/properties.js';
import { parseZoo, readZooText, type ZooFile } from '../../config/zoo.js';
import { hostOf, type Lab, type PlannedRole } from '../plan/plan.js';
import { anywhere, withServersBeside } from '../plan/zoo-for-lab.js';
import { zooFileOf } from '../process/environment.js';
import type { OwnFiles } from './own-files.js';
import { differingKeys, nearest, zooVersions } from './versions.js';

/** `sid` selects one of several servers on the host. */
export type Server = Pick<PlannedRole, 'host' | 'sid'>;

export interface ZooEdits {
  /** The host's file. */
  readonly zoo: ZooFile;
  /** What replaces the lines of the lab's file. Undefined removes a line. */
  readonly overlay: Readonly<Record<string, JavaProperty | undefined>>;
  /** Changed keys whose values the plan decides. They are checked, and never applied. */
  readonly planned: readonly string[];
}

/** Undefined if the server follows the lab's file. Throws LabError if the host's cannot be read. */
export function zooEdits(lab: Lab, { host, sid }: Server, own: OwnFiles): ZooEdits | undefined {
  const followed = zooFileOf(lab, host, sid);
  const name = relative(dirname(zooFileOf(lab, host)), followed);
  if (!own.names.includes(name)) return undefined;
  const zoo = read(join(own.dir, name));
  const { keys } = nearest(zooVersions(lab, followed), (version) => ({
    keys: differingKeys(valuesOf(read(version)), valuesOf(zoo)),
  }));
  const ofPlan = hostOf(lab.plan, host).portShift === 0 ? /^server\.|^clientPort$/ : /^server\.|Port$/;
  const applied = keys.filter((key) => !ofPlan.test(key));
  const overlay = Object.fromEntries(applied.map((key) => [key, zoo.properties.get(key)]));
  return { zoo, overlay, planned: keys.filter((key) => ofPlan.test(key)) };
}

/** As ISO 8859-1 shows it. */
const BYTE_ORDER_MARK = /^\u00ef\u00bb\u00bf/;

function read(file: string): ZooFile {
  const files = zooSource(file);
  const text = readZooText(file, files).replace(BYTE_ORDER_MARK, '');
  return parseZoo(anywhere(withServersBeside(text, file, files)), file, files);
}

const valuesOf = ({ properties }: ZooFile): ReadonlyMap<string, string> =>
  new Map([...properties].map(([key, { value }]) => [key, value]));
