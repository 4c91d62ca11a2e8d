/**
 * Everything that a lab's docker and service managers accept: options, the keys of a Compose service, and the fields of
 * their output. What is not here is refused; an unknown Compose key, which must not stop a lab, gets a warning.
 */

/** Each value is a list of names. In an option such as `filter,f=`, the letter follows, and `=` if it takes a value. */
export interface Entry {
  /** It has the effect that the real program gives it. */
  readonly honoured?: string;
  /** It is compared with what the lab has. If that differs, the command is refused or prints a warning. */
  readonly checked?: string;
  /** It is not applied, and a warning says so. Refusing it would break scripts that work without it. */
  readonly warned?: string;

  // The remaining groups have no effect that a script could observe in a lab. Each states why.

  /** A lab needs no images, so it builds, pulls and removes none. */
  readonly noImages?: string;
  /** The lab takes the place of whichever daemon the client would connect to. */
  readonly oneDaemon?: string;
  /** It selects colours, paging, prompts or diagnostic messages, of which a lab prints none. */
  readonly plainOutput?: string;
  /** A command uses the caller's terminal if there is one. */
  readonly callersTerminal?: string;
  /** All files and processes belong to one user, and commands that need privileges or devices are refused. */
  readonly oneUser?: string;
  /** A lab has only the project's containers, and `up` replaces none unless it is asked to. */
  readonly fixedContainers?: string;
  /** The lab acts in this way without it. */
  readonly alwaysSo?: string;
  /** Only commands or fields that a lab refuses would show it. */
  readonly neverShown?: string;
  /** The lab restarts no container by itself. */
  readonly noRestarts?: string;
}

const CLIENT = {
  honoured: 'version,v',
  oneDaemon: 'config= context,c= host,H= tls tlscacert= tlscert= tlskey= tlsverify',
  plainOutput: 'log-level,l= debug,D',
};
const EXEC = {
  honoured: 'detach,d env,e= env-file= interactive,i user,u= workdir,w=',
  callersTerminal: 'tty,t no-TTY,T no-tty detach-keys=',
  oneUser: 'privileged',
};
const RUN = { ...EXEC, honoured: `${EXEC.honoured} entrypoint=`, checked: 'name= rm volume,v=' };
const STOP = { honoured: 'timeout,t= time= signal,s=' };
const COPY = { oneUser: 'archive,a', alwaysSo: 'follow-link,L', plainOutput: 'quiet,q' };
const LOGS = 'follow,f since= tail,n= timestamps,t';
const PS = 'all,a format= no-trunc quiet,q';
const WAIT = 'wait wait-timeout=';
const COLUMNS = 'ID Image Command RunningFor Status Ports Names State Networks Labels Label';

export const ACCEPTED = {
  /** By the program and its command. The program alone has the options before the command. */
  options: {
    'docker': CLIENT,
    'docker start': { warned: 'attach,a interactive,i' },
    'docker stop': STOP,
    'docker restart': STOP,
    'docker kill': { honoured: 'signal,s=' },
    'docker pause': {},
    'docker unpause': {},
    'docker rm': { honoured: 'force,f' },
    'docker update': { honoured: 'restart=' },
    'docker exec': EXEC,
    'docker run': { ...RUN, checked: `${RUN.checked} network= net=`, noImages: 'pull= quiet,q platform=' },
    'docker cp': COPY,
    'docker logs': { honoured: LOGS },
    'docker ps': { honoured: `${PS} filter,f=` },
    'docker inspect': { honoured: 'format,f=', checked: 'type=' },
    'docker network connect': { checked: 'alias= ip=' },
    'docker network disconnect': { alwaysSo: 'force,f' },
    'docker network ls': { honoured: 'filter,f= format= quiet,q' },
    'docker version': { honoured: 'short format,f=' },
    'docker info': { honoured: 'format,f=' },
    // `build` and `pull` also take any other option, because they either do nothing or leave the lab.
    'docker build': { honoured: 'tag,t=' },
    'docker pull': {},

    'compose': {
      ...CLIENT,
      honoured: `${CLIENT.honoured} file,f= project-name,p= project-directory= env-file= profile= progress=`,
      warned: 'compatibility',
      plainOutput: `${CLIENT.plainOutput} ansi= no-ansi verbose`,
      noImages: 'parallel=',
    },
    'compose up': {
      honoured: `detach,d no-deps force-recreate timeout,t= scale= ${WAIT}`,
      noImages: 'build no-build pull= quiet-pull',
      fixedContainers: 'no-recreate remove-orphans',
      plainOutput: 'no-color',
    },
    'compose down': { honoured: 'volumes,v timeout,t=', noImages: 'rmi=', fixedContainers: 'remove-orphans' },
    'compose start': { honoured: WAIT },
    'compose stop': STOP,
    'compose restart': { honoured: `${STOP.honoured} no-deps` },
    'compose kill': { honoured: 'signal,s=', fixedContainers: 'remove-orphans' },
    'compose pause': {},
    'compose unpause': {},
    'compose exec': { ...EXEC, honoured: `${EXEC.honoured} index=` },
    'compose run': {
      ...RUN,
      honoured: `${RUN.honoured} no-deps`,
      noImages: 'pull= quiet,q build quiet-pull',
      fixedContainers: 'remove-orphans',
    },
    'compose cp': { ...COPY, honoured: 'index=' },
    'compose logs': { honoured: `${LOGS} no-log-prefix index=`, plainOutput: 'no-color' },
    'compose ps': { honoured: `${PS} filter= services status=` },
    'compose config': { honoured: 'quiet,q services' },
    'compose version': { honoured: 'short format,f=' },
    'compose build': {},
    'compose pull': {},

    'systemctl': {
      honoured: 'host,H= machine,M= signal,s= property,p= value P= quiet,q force,f',
      checked: 'kill-who= kill-whom=',
      plainOutput: 'lines,n= full,l no-pager no-ask-password',
      // A job may have finished when the command returns.
      alwaysSo: 'no-block',
      oneUser: 'user system',
    },
    'supervisorctl': { oneDaemon: 'configuration,c= username,u= password,p=' },
    // Also `halt`, `reboot` and `shutdown`. A halted host is like one that is off.
    'poweroff': { honoured: 'reboot,r halt force,f', alwaysSo: 'poweroff,P p h', plainOutput: 'no-wall' },
    'systemd-run': { honoured: 'machine,M= wait pipe,P pty,t', plainOutput: 'quiet,q', neverShown: 'collect,G' },
  },

  serviceKeys: {
    honoured: `build command configs container_name depends_on deploy domainname entrypoint extends healthcheck hostname
      image labels links network_mode networks ports profiles scale stop_grace_period stop_signal volumes working_dir`,
    checked: 'environment env_file restart',
    warned: `attach blkio_config cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus
      cpuset dns dns_opt dns_search expose external_links extra_hosts ipc label_file logging mem_limit memswap_limit
      models pid pids_limit post_start pre_start pre_stop provider read_only secrets sysctls tmpfs ulimits
      use_api_socket user uts volumes_from`,
    noImages: 'platform pull_policy pull_refresh_after',
    callersTerminal: 'stdin_open tty',
    oneUser: `cap_add cap_drop credential_spec device_cgroup_rules devices gpus group_add privileged security_opt
      userns_mode`,
    // A role receives its container's signals directly.
    alwaysSo: 'init',
    neverShown: `annotations cgroup cgroup_parent develop isolation mac_address mem_reservation mem_swappiness
      oom_kill_disable oom_score_adj runtime shm_size storage_opt`,
  },

  /** Of `--format` and `systemctl show`. */
  fields: {
    'docker inspect': {
      honoured: `Id Name State.Status State.Running State.Paused State.Pid State.ExitCode State.Health
        HostConfig.NetworkMode HostConfig.RestartPolicy Config.Hostname Config.Image Config.Labels
        NetworkSettings.Ports NetworkSettings.Networks`,
      noRestarts: 'State.Restarting RestartCount',
    },
    'docker ps': { honoured: COLUMNS },
    'compose ps': { honoured: `${COLUMNS} Name Service Project Health ExitCode` },
    'docker network ls': { honoured: 'ID Name', oneDaemon: 'Driver Scope' },
    'docker version': { oneDaemon: 'Client.Version Server.Version' },
    'docker info': { oneDaemon: 'ServerVersion OSType' },
    'systemctl show': { honoured: 'MainPID Result Id LoadState ActiveState SubState UnitFileState' },
  },
} as const satisfies { options: Record<string, Entry>; serviceKeys: Entry; fields: Record<string, Entry> };

/** The names in these groups of an entry, or in all, without letters. */
export const namesOfEntry = (entry: Entry, ...groups: readonly (keyof Entry)[]): readonly string[] =>
  (groups.length > 0 ? groups.map((group) => entry[group]) : Object.values(entry)).join(' ').match(/(?<!\S)[\w.-]+/g) ??
  [];
