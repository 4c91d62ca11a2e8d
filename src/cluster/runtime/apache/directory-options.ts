/** A JVM opens the paths that it is given, so name directories in its options are mapped like those in its files. */
import { pathToFileURL } from 'node:url';
import { pathOf } from '../../../namenode/storage-config.js';
import type { Lab, PlannedRole } from '../../plan/plan.js';
import { hostPath } from '../../state/state-dir.js';

/** The value of `-D KEY=VALUE` or `-DKEY=VALUE`, where the key may have the suffixes of a NameNode. */
const NAME_DIRECTORIES = /^((?:-D)?dfs\.namenode\.(?:name|edits)\.dir(?:\.(?!restore=|minimum=)[^=]+)?=)(.+)$/s;

export function withHostDirectories(lab: Lab, role: PlannedRole, args: readonly string[]): readonly string[] {
  const onHost = (item: string): string =>
    item.startsWith('qjournal:') ? item : pathToFileURL(hostPath(lab.dir, role.host, pathOf(item))).href;
  return args.map((arg) => {
    const [, key, value] = NAME_DIRECTORIES.exec(arg) ?? [];
    return value === undefined
      ? arg
      : `${key}${value
          .trim()
          .split(/\s*,\s*/)
          .map(onHost)
          .join(',')}`;
  });
}
