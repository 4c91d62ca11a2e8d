/**
 * A JVM never sees the user's `-D`, `-conf` and `-fs`. They are merged into the role's configuration, which passes
 * through hadoop-settings.ts as the files do, and the JVM gets the result as a file.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { hadoopCluster, type HadoopCluster } from '../../../config/hadoop/cluster.js';
import { forLab } from '../../../config/hadoop/for-lab.js';
import type { CommandLine } from '../../../config/hadoop/load.js';
import { storageKeyOf } from '../../../config/hadoop/storage-keys.js';
import { DISK } from '../../../config/input-file.js';
import { makeDirectory } from '../../../host/live/make-directory.js';
import { describeLab } from '../../host-conf/apply.js';
import { describeHost } from '../../host-conf/describe-host.js';
import { differingKeys } from '../../host-conf/versions.js';
import type { Lab, PlannedRole } from '../../plan/plan.js';
import { propertiesXml } from '../../plan/render.js';
import { labScripts } from '../../state/script-choice.js';
import { jvmDir } from '../../state/state-dir.js';
import { replaceFile } from '../../state/state-file.js';
import type { ToolRequest } from '../runtime.js';
import { hadoopSettings, type HadoopSettings } from './hadoop-settings.js';
import { PRIVATE } from '../../plan/copy-mode.js';

/** `dropped` has only the options' keys. Throws LabError `BAD_CONFIG`, also for a host outside the lab. */
export function settingsWith(
  lab: Lab,
  role: PlannedRole,
  cluster: HadoopCluster,
  commandLine: CommandLine,
): HadoopSettings {
  const ofFiles = cluster.conf.saying({ properties: Object.entries(role.settings ?? {}) });
  const asked = ofFiles.saying(commandLine, DISK);
  const changed = hadoopCluster(forLab(asked, lab.plan.kerberos !== undefined));
  const result = hadoopSettings(lab, { ...role, settings: {} }, changed);
  const effects = differingKeys(hadoopSettings(lab, role, cluster).plain, result.plain);
  const hasEffect = (key: string): boolean =>
    storageKeyOf(key)?.holds === 'data' ||
    result.plain.get(key) === asked.get(key) ||
    effects.some((each) => key.startsWith(each) || each.startsWith(key));
  const keys = differingKeys(ofFiles.settings(), asked.settings());
  return { ...result, dropped: keys.filter((key) => result.dropped.includes(key) || !hasEffect(key)) };
}

/** The options that replace the user's. The role has been prepared. Rejects LabError of the configuration. */
export async function jvmOptions(
  lab: Lab,
  role: PlannedRole,
  { commandLine, notice }: ToolRequest,
): Promise<readonly string[]> {
  const { dir } = lab;
  const labs = await describeLab({ lab, scripts: labScripts(dir) });
  const { cluster } = await describeHost(lab, role.host, labs);
  const { settings, files, directories, dropped } = settingsWith(lab, role, cluster, commandLine);
  if (dropped.length > 0) notice?.(`warning: these options do not reach Apache's daemons: ${dropped.join(', ')}`);
  const [home, xml] = [jvmDir(dir, role.host, role.id), propertiesXml(settings)];
  // A running daemon may read its own options again.
  const name = `options-${createHash('sha256').update(xml).digest('hex').slice(0, 8)}.xml`;
  for (const directory of directories) makeDirectory(directory);
  for (const [file, content] of [...files, [name, xml] as const]) replaceFile(join(home, file), content, PRIVATE.mode);
  return ['-conf', join(home, name)];
}
