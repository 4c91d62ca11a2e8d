/** Rules about dfs.ha.fencing.methods: can the old active be fenced when it matters, and how long does it take? */
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { shownFenceArgument, shownFenceCommand } from '../../base/shown/fencing.js';
import { modelCommand } from '../../base/trivial-command.js';
import { keySet } from '../../config/hadoop/nameservice.js';
import type { SshFenceConfig } from '../../zkfc/config.js';
import { parseFencingMethods, shellCommandsOf, type FencingMethod } from '../../zkfc/fencing/methods.js';
import type { Rule, Said, Where } from '../finding.js';
import { attempt } from '../roles.js';
import { controllers, hadoopWhere, usesSharedDirectory, type Subject } from '../subject.js';

const METHODS = 'dfs.ha.fencing.methods';
const KEYS = 'dfs.ha.fencing.ssh.private-key-files';
/** A command that sleeps for an hour blocks a failover as if it never ended. */
const HANGS_MS = 3_600_000;
/** A first word such as bin/true or ./fence.sh. */
const RELATIVE = /^\s*[\w.-]+\//;
/** The names that OpenSSH gives to everything but private keys. The files themselves are on the cluster's hosts. */
const NOT_PRIVATE_KEY = /(\.pub|\/|(^|\/)(authorized_keys2?|known_hosts2?|\.ssh(\/config)?))$/;

/** A line that names a class which the site may have added to the class path. */
const OWN_CLASS = /^\s*(?!org\.apache\.hadoop\.)[a-z\d$]+(\.[a-z\d$]+)+(\(.+\))?\s*(#.*)?$/gim;

interface Fencing {
  readonly where: Where;
  /** Undefined: they do not parse, for this reason. */
  readonly methods: readonly FencingMethod[] | undefined;
  readonly problem: string;
  readonly ssh: SshFenceConfig;
  /** The commands of `shell` that Hadoop rejects because of their commas. */
  readonly rejected: readonly FencingMethod[];
  /** A nameservice with these methods has no JournalNodes to reject a second writer. */
  readonly guardsDirectory: boolean;
  /** A ZKFC reads these methods at its start. Without ZKFCs, haadmin -transitionToActive needs none. */
  readonly isAutomatic: boolean;
  /** A ZKFC also runs them, to fence another NameNode. */
  readonly isRun: boolean;
}

/** What each NameNode's fencing is, told once where several have the same. */
function fencings(subject: Subject): readonly Fencing[] {
  const { conf, roles } = subject;
  const byKey = new Map(roles.zkfcs.map(({ config, keyOf }) => [keyOf(METHODS), config]));
  const keysRun = new Set(
    controllers(subject).flatMap(({ nameserviceId, nameNodeId, config }) =>
      config.others.map((other) => keySet(conf, METHODS, nameserviceId, other.nameNodeId, nameNodeId)),
    ),
  );
  return [...byKey].map(([key, { local, ssh }]) => {
    const users = roles.zkfcs.filter(({ keyOf }) => keyOf(METHODS) === key).map(({ config }) => config.local);
    const guardsDirectory = users.some(({ nameserviceId }) => usesSharedDirectory(subject, nameserviceId));
    const automatic = users.filter(({ autoFailoverEnabled }) => autoFailoverEnabled);
    const isAutomatic = automatic.length > 0;
    const isRun = keysRun.has(key);
    const common = { where: hadoopWhere(conf, key), ssh, guardsDirectory, isAutomatic, isRun };
    // Only haadmin -failover without ZKFCs accepts two commands: one for each side.
    const most = isAutomatic ? 1 : 2;
    try {
      const methods = parseFencingMethods(local.fencingMethods ?? '');
      const rejected = methods.filter(
        ({ kind, argument = '' }) => kind === 'shell' && shellCommandsOf(argument).length > most,
      );
      return { ...common, methods, rejected, problem: '' };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return { ...common, methods: undefined, rejected: [], problem: error.message };
    }
  });
}

function parsesWithoutOwnClasses(methods = ''): boolean {
  return attempt([], () => parseFencingMethods(methods.replace(OWN_CLASS, ''))) !== undefined;
}

const runnable = ({ methods = [], rejected }: Fencing): readonly FencingMethod[] =>
  methods.filter((method) => !rejected.includes(method));

/** Commands of `shell(...)` that a simulated run does not carry out, as they may be shown. */
export function commandsNotRun(subject: Subject): readonly string[] {
  const methods = fencings(subject).flatMap(runnable);
  const commands = methods.flatMap((method) => (method.kind === 'shell' ? (method.argument ?? []) : []));
  return [...new Set(commands)].filter((command) => !modelCommand(command).isTrivial).map(shownFenceCommand);
}

/** How a command ends, if that can be told without running it. */
function resultOf({ kind, argument = '' }: FencingMethod): 'succeeds' | 'fails' | 'hangs' | undefined {
  const { isTrivial, exitCode, sleepMs } = modelCommand(shellCommandsOf(argument).join('; '));
  if (kind !== 'shell' || !isTrivial) return undefined;
  return sleepMs >= HANGS_MS ? 'hangs' : exitCode === 0 ? 'succeeds' : 'fails';
}

/** `shell(/bin/true)` and its like: it succeeds and does nothing. */
const doesNothing = (method: FencingMethod): boolean => resultOf(method) === 'succeeds';

/** The methods that are tried and can succeed. None is tried after one that always succeeds or never ends. */
function effective(fencing: Fencing): readonly FencingMethod[] {
  const methods = runnable(fencing);
  const last = methods.findIndex((method) => doesNothing(method) || resultOf(method) === 'hangs');
  return methods
    .slice(0, last < 0 ? undefined : last + 1)
    .filter((it) => doesNothing(it) || resultOf(it) === undefined);
}

/** Whether each `sshfence` is followed by another kind of method that can stop the old active. */
export const hasFenceAfterSsh = (subject: Subject): boolean =>
  fencings(subject).every((fencing) => effective(fencing).findLast((it) => !doesNothing(it))?.kind !== 'sshfence');

/** Whether a ZKFC would try `sshfence`. */
export const runsSshFence = (subject: Subject): boolean =>
  fencings(subject).some((fencing) => fencing.isRun && effective(fencing).some(({ kind }) => kind === 'sshfence'));

/** Looks at the effective methods of each NameNode that has any. */
function each(look: (methods: readonly FencingMethod[], fencing: Fencing, subject: Subject) => Said | undefined) {
  return (subject: Subject) =>
    fencings(subject).flatMap((fencing) => {
      const methods = effective(fencing);
      return methods.length === 0 ? [] : (look(methods, fencing, subject) ?? []);
    });
}

const onlySsh = (methods: readonly FencingMethod[]): boolean => methods.every(({ kind }) => kind === 'sshfence');

/** An sshfence that cannot log in stops a failover only if no other method can succeed. */
function withoutLogin(methods: readonly FencingMethod[], { isRun }: Fencing): Pick<Said, 'mayWork' | 'condition'> {
  return onlySsh(methods) ? { mayWork: !isRun } : { mayWork: true, condition: 'fencing-method-fails' };
}

const list = (methods: readonly FencingMethod[]): string =>
  methods
    .map(({ kind, argument }) => (argument === undefined ? kind : `${kind}(${shownFenceArgument(kind, argument)})`))
    .join(', ');

export const FENCING_RULES: readonly Rule[] = [
  {
    id: 'no-fencing',
    severity: 'error',
    isRehearsed: true,
    condition: 'fencing-fails/not-configured',
    look: (subject) =>
      fencings(subject)
        .filter(({ methods }) => methods?.length === 0)
        .map(({ where, isAutomatic, isRun }) => ({
          title: 'no fencing method is configured',
          detail: !isAutomatic
            ? 'haadmin -failover needs one. Only haadmin -transitionToActive works without.'
            : where.value
              ? 'The value has only comments, so every attempt to fence fails.'
              : 'A ZKFC refuses to start without one, so there is no automatic failover.',
          where: [where],
          mayWork: !(where.value ? isRun : isAutomatic),
        })),
  },
  {
    id: 'fencing-unreadable',
    severity: 'error',
    isRehearsed: true,
    condition: 'fencing-fails/not-configured',
    look: (subject) =>
      fencings(subject)
        .filter(({ methods }) => methods === undefined)
        .map(({ where, problem, isAutomatic }) => {
          const namesOwnClass = parsesWithoutOwnClasses(where.value);
          return {
            title: `the fencing methods cannot be read: ${problem}`,
            detail: namesOwnClass
              ? 'The lab loads no classes. A ZKFC starts only if the class is on its class path.'
              : 'A ZKFC that cannot read them does not start, and haadmin -failover is refused.',
            where: [where],
            mayWork: namesOwnClass || !isAutomatic,
          };
        }),
  },
  {
    id: 'fencing-always-fails',
    severity: 'error',
    isRehearsed: true,
    condition: 'fencing-fails/script',
    look: (subject) =>
      fencings(subject)
        .filter((fencing) => runnable(fencing).length > 0 && effective(fencing).length === 0)
        .map(({ where, methods = [], isRun }) => ({
          title: `fencing can never succeed with ${list(methods)}`,
          detail: 'No command that is tried ends with exit code 0.',
          ...(methods.some((method) => resultOf(method) === 'hangs') && { condition: 'fencing-fails/unfinished' }),
          where: [where],
          mayWork: !isRun,
        })),
  },
  {
    id: 'fencing-command-with-comma',
    severity: 'error',
    isRehearsed: true,
    condition: 'fencing-fails/comma',
    look: (subject) =>
      fencings(subject)
        .filter(({ rejected }) => rejected.length > 0)
        .map((fencing) => ({
          title: `fencing with ${list(fencing.rejected)} always fails because of the comma`,
          detail:
            'Hadoop splits the argument at commas. A ZKFC accepts only one part, and a manual failover two. ' +
            'Otherwise the command is not run, and only the other methods can succeed.',
          where: [fencing.where],
          ...(effective(fencing).length === 0
            ? { mayWork: !fencing.isRun }
            : { mayWork: true, condition: 'fencing-method-fails/comma' }),
        })),
  },
  {
    id: 'fencing-relative-path',
    severity: 'warning',
    condition: 'fencing-fails/relative-path',
    look: each((methods, { where }) => {
      const found = methods.filter(({ kind, argument = '' }) => kind === 'shell' && RELATIVE.test(argument));
      if (found.length === 0) return undefined;
      return {
        title: `${list(found)} names its program by a relative path`,
        detail:
          "The path is resolved in the ZKFC's working directory. If the program is not there, the method fails. The " +
          'simulated runs assume that it succeeds.',
        where: [where],
      };
    }),
  },
  {
    id: 'fencing-needs-the-host',
    severity: 'error',
    isRehearsed: true,
    condition: 'fencing-needs-host',
    look: each((methods, { where, isRun }) => {
      if (methods.some(({ kind }) => kind === 'shell')) return undefined;
      return {
        title: `fencing cannot succeed when the active's host is unreachable: ${list(methods)} needs that host`,
        detail: "sshfence must log in to the failed host. The standby's ZKFC retries indefinitely.",
        where: [where],
        mayWork: !isRun || !onlySsh(methods),
      };
    }),
  },
  {
    id: 'fencing-waits-for-the-host',
    severity: 'warning',
    condition: 'fencing-slow/ssh',
    look: each((methods, { where, ssh }, { conf }) => {
      const first = methods.findIndex(({ kind }) => kind === 'shell');
      const before = methods.slice(0, first).filter(({ kind }) => kind === 'sshfence').length;
      if (first < 0 || before === 0) return undefined;
      const timeout = 'dfs.ha.fencing.ssh.connect-timeout';
      const waitMs = before * ssh.connectTimeoutMs;
      if (waitMs < 10_000) return undefined;
      return {
        title: `an unreachable host costs ${durationText(waitMs)} in sshfence before ${list([methods[first]!])} runs`,
        detail:
          'Methods are tried in order. A host without power neither accepts nor refuses a connection, so sshfence ' +
          'waits for its full timeout.',
        where: [where, hadoopWhere(conf, timeout)],
      };
    }),
  },
  {
    id: 'fencing-does-nothing',
    severity: 'warning',
    condition: 'fencing-does-nothing',
    look: each((methods, { where, guardsDirectory }) => {
      if (guardsDirectory || !methods.every(doesNothing)) return undefined;
      return {
        title: `nothing is fenced: ${list(methods)} succeeds without stopping the old active`,
        where: [where],
      };
    }),
  },
  {
    id: 'shared-directory-unfenced',
    severity: 'error',
    condition: 'shared-directory-unfenced',
    look: each((methods, { where, guardsDirectory, isRun }) => {
      const found = methods.filter(doesNothing);
      if (!guardsDirectory || found.length === 0) return undefined;
      return {
        title: `${list(found)} succeeds without stopping the old active, but the shared edits are not on JournalNodes`,
        where: [where],
        // A script that runs first may always stop the old active.
        mayWork: !isRun || !onlySsh(methods.filter((method) => !doesNothing(method))),
      };
    }),
  },
  {
    id: 'fencing-without-time-out',
    severity: 'warning',
    condition: 'fencing-fails/no-timeout',
    look: each((methods, { where }) => {
      const found = methods.filter(
        (method) => method.kind === 'shell' && !doesNothing(method) && !/\btimeout\b/.test(method.argument ?? ''),
      );
      if (found.length === 0) return undefined;
      return {
        title: `${list(found)} may run forever`,
        detail:
          'Hadoop sets no timeout on a fencing command. A script that waits for a management board which does not ' +
          'answer stops the failover, and no later method is tried.',
        where: [where],
        values: { command: shownFenceCommand(found[0]!.argument ?? '') },
      };
    }),
  },
  {
    id: 'sshfence-without-key',
    severity: 'error',
    condition: 'fencing-fails/ssh-key',
    look: each((methods, fencing, { conf }) => {
      const { where, ssh } = fencing;
      if (!methods.some(({ kind }) => kind === 'sshfence') || ssh.privateKeyFiles.length > 0) return undefined;
      return {
        title: 'sshfence has no private key to log in with',
        detail:
          'Hadoop uses its own ssh client, which reads neither an agent nor ~/.ssh. Without a key, every login ' +
          'fails.',
        where: [hadoopWhere(conf, KEYS), where],
        ...withoutLogin(methods, fencing),
      };
    }),
  },
  {
    id: 'sshfence-key-not-private',
    severity: 'error',
    condition: 'fencing-fails/ssh-key',
    look: each((methods, fencing, { conf }) => {
      const { where, ssh } = fencing;
      const wrong = ssh.privateKeyFiles.find((file) => NOT_PRIVATE_KEY.test(file));
      if (!methods.some(({ kind }) => kind === 'sshfence') || wrong === undefined) return undefined;
      return {
        title: `sshfence cannot log in with ${wrong}, which by its name is not a private key`,
        detail:
          "Hadoop's ssh client loads every listed file before it connects, and fails if one is not a private key. " +
          'The simulated runs assume that the login succeeds.',
        where: [hadoopWhere(conf, KEYS), where],
        ...withoutLogin(methods, fencing),
      };
    }),
  },
  {
    id: 'graceful-fence-of-dark-host',
    severity: 'note',
    condition: 'fencing-slow/graceful',
    look: (subject) => {
      const { conf } = subject;
      const rpc = controllers(subject)[0]?.config.rpc;
      if (rpc === undefined) return [];
      const retries = 'ha.failover-controller.graceful-fence.connection.retries';
      const timeout = 'ipc.client.connect.timeout';
      const waitMs = (1 + rpc.gracefulFenceConnectionRetries) * rpc.connectTimeoutMs;
      if (waitMs < 15_000) return [];
      return [
        {
          title: `an unreachable host costs up to ${durationText(waitMs)} before any fencing method is tried`,
          detail:
            'The ZKFC first asks the old active to become standby. If its host is unreachable, each connection ' +
            'attempt times out. The retries apply only to timeouts: a refused connection is always retried once.',
          where: [hadoopWhere(conf, timeout), hadoopWhere(conf, retries)],
        },
      ];
    },
  },
];
