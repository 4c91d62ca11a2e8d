/** Writes the directory from which a role's JVM starts: its configuration, its hosts file and its start script. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assert, LabError } from '../../../base/errors.js';
import { zooFileFor } from '../../../config/ensemble.js';
import { systemProperties } from '../../../config/zoo.js';
import { diskError } from '../../../host/live/errors.js';
import { makeDirectory } from '../../../host/live/make-directory.js';
import { summarizeInSteps } from '../../../host/live/summary.js';
import { attachAgent, buildAgent } from './agent.js';
import { draftPlan, type Described } from '../../plan/draft.js';
import { envOf, rolesOfPlan, type Lab, type PlannedRole } from '../../plan/plan.js';
import { selectionOf } from '../../plan/select-files.js';
import { escapeProperty, siteFiles } from '../../plan/render.js';
import { environmentOfCopy } from '../../plan/zoo-for-lab.js';
import { START_SCRIPT } from './jvm-process.js';
import { labScripts } from '../../state/script-choice.js';
import { jvmDir } from '../../state/state-dir.js';
import type { Prepared, PrepareOptions } from '../runtime.js';
import { callAuditLog4j } from './call-audit.js';
import { ClassArchive } from './class-archive.js';
import { jvmArguments, propertyOptions, startScript } from './command.js';
import { hadoopSettings } from './hadoop-settings.js';
import { jvmHostsText, substitutionNotice } from './hosts.js';
import { kdcOptions, prepareKerberos } from './kerberos-programs.js';
import { jvmKerberos, ZOOKEEPER_SASL_SETTINGS } from './kerberos-settings.js';
import { hadoopLaunchFile, zooLaunchFile } from './launch-settings.js';
import { summarizedLog } from './log-summary.js';
import { nameCacheSettings } from './name-cache.js';
import { hadoopWarnings, zooKeeperWarnings } from './older-settings.js';
import { releaseText, type Release } from '../../plan/releases.js';
import { cacheDirectory, directoryOf, jarsIn, releaseOf, versionIn } from './release.js';
import { checkDirectory, provideReleases } from './provide.js';
import { metricsSettings, supportFiles } from './support-files.js';
import { zooSettings } from './zoo-settings.js';
import { describeHosts } from '../../host-conf/describe-host.js';
import { ownFilesAt } from '../../host-conf/own-files.js';
import { confPlace } from '../../process/environment.js';
import { PRIVATE } from '../../plan/copy-mode.js';

/** For roles that are Apache's and do not run. Rejects LabError of Java, Maven or the configuration. */
export async function prepareJvms(lab: Lab, roles: readonly PlannedRole[], options: PrepareOptions): Promise<Prepared> {
  const { notice, signal, mayRecord = false } = options;
  const { dir, plan, env } = lab;
  checkDirectory(dir);
  const javaFor = await provideReleases(
    lab,
    [...roles, ...rolesOfPlan(plan).filter(({ kind }) => kind === 'kdc')],
    options,
  );
  const kerberos = plan.kerberos && (await prepareKerberos(lab, javaFor));
  const described =
    options.described ??
    (await draftPlan(plan.source, {
      profile: plan.profile,
      selected: selectionOf(plan),
      scripts: labScripts(dir),
      env,
    }));
  const describedFor = await describeHosts(lab, described);
  const classPaths = new Map<string, { release: Release; jars: readonly string[]; archive: ClassArchive }>();
  const dropped = new Set<string>();
  const notices = new Set<string>();
  for (const role of roles) {
    const release = releaseOf(role);
    assert(release !== undefined, `${role.id} is not one of Apache's daemons`);
    // The log of an earlier release can be long, and reading it must not count against the start's time limit.
    await summarizeInSteps(summarizedLog(dir, role), signal);
    const java = javaFor(release);
    const agent = await buildAgent(java, cacheDirectory(envOf(lab)));
    const key = JSON.stringify(release);
    const own = role.kind === 'kdc' && kerberos !== undefined ? [kerberos] : [];
    const jars = classPaths.get(key)?.jars ?? [...jarsOf(lab, release), ...own];
    const archive = classPaths.get(key)?.archive ?? new ClassArchive(lab, java, jars);
    classPaths.set(key, { release, jars, archive });
    const configuration = await configurationOf(lab, role, release, describedFor(role));
    for (const name of configuration.dropped) dropped.add(name);
    const realm = jvmKerberos(lab, role);
    for (const warning of configuration.warnings) notices.add(`warning: ${warning}`);
    const substitution = substitutionNotice(role, jars);
    if (substitution !== undefined) notices.add(substitution);
    const jvm = [
      ...jvmArguments(lab, role),
      ...attachAgent(lab, role, agent),
      ...archive.optionsFor(role, mayRecord),
      ...configuration.options,
      ...realm.options,
    ];
    writeDirectory(jvmDir(dir, role.host, role.id), {
      ...supportFiles(role.kind, callAuditLog4j(lab, role), metricsSettings(describedFor(role).cluster.conf)),
      ...configuration.files,
      ...realm.files,
      'java.security': nameCacheSettings(describedFor(role).cluster.conf),
      hosts: jvmHostsText(lab, role),
      [START_SCRIPT]: startScript(lab, role, { java: java.path, jars, options: jvm }),
    });
  }
  const keys = [...dropped].sort().join(', ');
  return {
    warning: keys === '' ? undefined : `Apache's daemons get only keys that are known to be harmless; dropped: ${keys}`,
    notices: [...notices],
    async finish(): Promise<void> {
      const outdated = [...classPaths.values()].filter(({ archive }) => archive.isOutdated);
      const names = outdated.map(({ release }) => releaseText(release)).join(' and ');
      if (outdated.length > 0) notice?.(`archiving the classes of ${names}, so that later starts are faster`);
      const failures = await Promise.all(outdated.map(({ archive }) => archive.update(signal)));
      for (const failure of new Set(failures)) if (failure) notice?.(`could not archive the classes: ${failure}`);
    },
  };
}

/** Replaces the site files of running DataNodes, which read them again on `dfsadmin -refreshNamenodes`. */
export async function updateSiteFiles(lab: Lab, roles: readonly PlannedRole[], described: Described): Promise<void> {
  const describedFor = await describeHosts(lab, described);
  for (const role of roles.filter(({ kind }) => kind === 'datanode'))
    for (const [name, text] of siteFiles(hadoopSettings(lab, role, describedFor(role).cluster).settings))
      writeFileSync(join(jvmDir(lab.dir, role.host, role.id), name), text, PRIVATE);
}

/** An installation may have been upgraded in place since the lab chose it. */
function jarsOf(lab: Lab, release: Release): readonly string[] {
  const directory = directoryOf(release, envOf(lab));
  const version = release.dir === undefined ? release.version : versionIn(release.product, directory);
  if (version !== release.version)
    throw new LabError('OTHER_TOPOLOGY', `the lab runs ${releaseText(release)}, but ${directory} now has ${version}`, {
      remedy: 'Stop the lab and start it with `halab up`, which checks whether the new release can use its data.',
    });
  return jarsIn(release.product, directory);
}

type Files = Readonly<Record<string, string | Buffer>>;

async function configurationOf(
  lab: Lab,
  role: PlannedRole,
  { version }: Release,
  { cluster, ensemble }: Described,
): Promise<{ files: Files; options: readonly string[]; dropped: readonly string[]; warnings: readonly string[] }> {
  if (role.kind === 'kdc') return { files: {}, options: kdcOptions(lab, role), dropped: [], warnings: [] };
  if (role.kind !== 'zookeeper') {
    const { settings, plain, files, directories, dropped } = hadoopSettings(lab, role, cluster);
    for (const directory of directories) makeDirectory(directory);
    const launch = hadoopLaunchFile(lab, role, plain);
    const warnings = hadoopWarnings(version, cluster.conf);
    return { files: Object.fromEntries([...siteFiles(settings), ...files, launch]), options: [], dropped, warnings };
  }
  const zoo = zooFileFor(ensemble, role.host, role.sid);
  assert(zoo !== undefined, `${role.id} has no zoo.cfg`);
  const envDir = ownFilesAt(confPlace(lab, role.host, 'zookeeper'))?.envDir;
  const system = systemProperties(await environmentOfCopy(zoo, labScripts(lab.dir), envDir));
  const { settings, properties, hidden, dropped } = zooSettings(lab, role, zoo, system);
  const lines = [...settings, ...(lab.plan.kerberos?.zookeeper ? ZOOKEEPER_SASL_SETTINGS : [])];
  return {
    files: Object.fromEntries([
      ['zoo.cfg', propertiesText(lines)],
      ...(hidden.size === 0 ? [] : [['hidden.properties', propertiesText([...hidden])]]),
      zooLaunchFile(role, zoo),
    ]),
    options: propertyOptions(Object.fromEntries(properties)),
    dropped,
    warnings: zooKeeperWarnings(version, [...settings.keys(), ...properties.keys()]),
  };
}

const propertiesText = (lines: readonly (readonly [string, string])[]): string =>
  lines.map(([key, value]) => `${key}=${escapeProperty(value)}\n`).join('');

function writeDirectory(directory: string, files: Files): void {
  try {
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(join(directory, 'tmp'), { recursive: true });
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(directory, name)), { recursive: true });
      writeFileSync(join(directory, name), content, PRIVATE);
    }
  } catch (error) {
    throw diskError(error, directory);
  }
}
