/** What a lab needs to know of a Docker Compose project. It is stored in the plan, so it has no environment values. */

export interface ComposeService {
  readonly name: string;
  /** One for each replica. */
  readonly containers: readonly string[];
  readonly hostname?: string | undefined;
  readonly domainname?: string | undefined;
  /** Its aliases and fixed addresses on all networks. */
  readonly aliases: readonly string[];
  /** As Docker names them, which is usually with the project's name in front. */
  readonly networks: readonly string[];
  /** The service of `network_mode: service:NAME`. */
  readonly sharesNetworkOf?: string | undefined;
  readonly networkMode?: string | undefined;
  readonly image: string;
  /** The path of the Dockerfile that it is built from. */
  readonly dockerfile?: string | undefined;
  /** Only TCP ports with a fixed number on the machine. */
  readonly ports: readonly (readonly [published: number, target: number])[];
  /** The source of a bind mount is an absolute path. Any other is a volume's name. */
  readonly mounts: readonly (readonly [source: string, target: string])[];
  /** The targets of its external volumes. */
  readonly externalTargets?: readonly string[] | undefined;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly workingDir?: string | undefined;
  readonly dependsOn: readonly string[];
  /** The dependencies with `restart: true`. */
  readonly restartsWith?: readonly string[] | undefined;
  readonly profiles: readonly string[];
  readonly hasHealthcheck: boolean;
  /** Its command runs once and exits. */
  readonly isJob?: boolean | undefined;
  /** The restart policy, as `docker run --restart` takes it. */
  readonly restart?: string | undefined;
  readonly stopSignal?: string | undefined;
  readonly stopGraceMs?: number | undefined;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** The names of its variables, apart from Hadoop's settings. */
  readonly variables?: readonly string[] | undefined;
  /** Its keys that a script could observe, and that a lab does not apply. */
  readonly unapplied?: readonly string[] | undefined;
  /** The project's name for this service, if `up -p` has since named only the other file. */
  readonly project?: string | undefined;
  /** It mounts site files, or has the variables from which an image writes them. */
  readonly hasSiteFiles: boolean;
  /** A daemon that it runs, and whose host the site files do not name. */
  readonly runs?: 'datanode' | 'zkfc' | undefined;
  /** The project's second file, if the service is defined there. */
  readonly file?: string | undefined;
}

export interface ComposeProject {
  readonly name: string;
  /** Absolute paths. Later files override earlier ones. */
  readonly files: readonly string[];
  /** The profiles that were enabled when it was read. */
  readonly profiles: readonly string[];
  readonly services: readonly ComposeService[];
  /** The user did not name it, so a `workers` file takes precedence. */
  readonly isFound?: true | undefined;
}

export interface Variable {
  readonly value: string;
  readonly file: string;
  readonly line: number;
}

/** A service as it was read. It may contain secrets, which `storedProject` removes. */
export interface ReadService extends ComposeService {
  /** With the variables of `env_file`. */
  readonly environment: ReadonlyMap<string, Variable>;
  readonly envFiles: readonly string[];
  /** The `condition` of each dependency that has one. */
  readonly conditions: ReadonlyMap<string, string | undefined>;
  /** Its `configs` that come from a file. */
  readonly configs: ComposeService['mounts'];
}

export interface ReadProject extends ComposeProject {
  readonly services: readonly ReadService[];
}

/** Of a service that the lab does not run, only the names and dependencies remain. */
export function storedProject(project: ComposeProject, inLab: ReadonlySet<string>): ComposeProject {
  const services = project.services.map((read: ComposeService & Partial<ReadService>): ComposeService => {
    const {
      environment: _environment,
      envFiles: _envFiles,
      configs: _configs,
      conditions: _conditions,
      ...service
    } = read;
    if (inLab.has(service.name)) return service;
    const { dockerfile: _dockerfile, externalTargets: _external, workingDir: _workingDir, ...rest } = service;
    return { ...rest, image: '', ports: [], mounts: [], entrypoint: [], command: [], labels: {}, variables: [] };
  });
  return { ...project, services };
}

/** The users of a container that stand for the lab's own. */
export const LAB_USER = /^(\d+|hadoop|hdfs|root)(:|$)/;

export const isEnabled = (service: ComposeService, profiles: readonly string[]): boolean =>
  service.profiles.length === 0 || profiles.some((each) => each === '*' || service.profiles.includes(each));

/** These services, and all that they depend on. */
export function withDependencies(project: ComposeProject | undefined, names: readonly string[]): readonly string[] {
  const needs = new Map(project?.services.map(({ name, dependsOn }) => [name, dependsOn]));
  const all = new Set(names);
  for (const name of all) for (const other of needs.get(name) ?? []) all.add(other);
  return [...all];
}

/** These services, and all that Compose restarts with them. */
export function withRestarted(project: ComposeProject | undefined, names: readonly string[]): readonly string[] {
  const all = new Set(names);
  for (const name of all)
    for (const { name: other, sharesNetworkOf, restartsWith = [sharesNetworkOf] } of project?.services ?? [])
      if (restartsWith.some((each) => each === name)) all.add(other);
  return [...all];
}

/** The project as `-p NAME` and `--scale SERVICE=N` change it. `files` has the `file` of each started service. */
export function adapted(
  project: ComposeProject,
  name: string,
  scales: ReadonlyMap<string, number>,
  files: readonly ComposeService['file'][],
): ComposeProject {
  const renamed = (resource: string): string =>
    resource.startsWith(`${project.name}_`) ? name + resource.slice(project.name.length) : resource;
  const services = project.services.map((service): ComposeService => {
    const isGenerated = service.containers.every((each, at) => each === `${project.name}-${service.name}-${at + 1}`);
    const length = scales.get(service.name) ?? service.containers.length;
    return {
      ...service,
      containers: isGenerated
        ? Array.from({ length }, (_, at) => `${name}-${service.name}-${at + 1}`)
        : service.containers,
      project: files.includes(service.file) ? undefined : (service.project ?? project.name),
      networks: service.networks.map(renamed),
      mounts: service.mounts.map(([source, target]) => [renamed(source), target]),
    };
  });
  return { ...project, name, services, ...(scales.size > 0 && { isFound: undefined }) };
}
