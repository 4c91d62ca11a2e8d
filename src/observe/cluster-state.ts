/**
 * What a cluster looks like at one moment, as plain data, from standard interfaces only (four-letter words, ZooKeeper
 * reads, HAServiceProtocol, `/jmx`, JournalNode RPC): the same for a lab, a simulated cluster and Apache's. Facts about
 * processes are added by the lab. 64-bit ids are decimal strings, so that JSON keeps them exact.
 */
import type { HaState } from '../base/events.js';
import { serves, type MappedRole } from '../base/cluster-map.js';
import type { FaultInForce } from '../base/fault.js';
import type { RunningConfig } from '../base/running-config.js';

/** `paused`: stopped by SIGSTOP. `dead`: was started and is gone without having been asked to stop. */
export type ProcessState = 'running' | 'paused' | 'stopped' | 'dead';

/** `starting`: the NameNode has not read the shared edits yet. */
export type SafeModeReason = 'starting' | 'block-reports' | 'extension' | 'manual' | 'resources' | 'future-blocks';

export type ZooKeeperMode = 'leader' | 'follower' | 'observer' | 'standalone' | 'looking';

/** Why an endpoint of a watched cluster cannot be read. Only `down` means that nothing is listening there. */
export type Unavailable = 'down' | 'slow' | 'whitelist' | 'kerberos' | 'denied' | 'error';

export interface DataNodeWord {
  readonly is: 'live' | 'dead';
  /** In Hadoop's words: `In Service`, `Decommission In Progress`, `Decommissioned`, `In Maintenance`, … */
  readonly adminState: string;
  readonly blocks?: number;
  readonly usedBytes?: number;
  /** Its last heartbeat reported no free space. */
  readonly isFull?: true;
}

/** What a role's log shows to be wrong. */
export interface LoggedTrouble {
  /** `ID` or `ID/VARIANT` in the catalogue of conditions. Absent if the message is not a known one. */
  readonly condition?: string;
  /** A clause: `the parent znode does not exist`. */
  readonly summary: string;
}

/** What a role's directories hold. An unformatted role has no ids. */
export interface StoredData {
  /** NameNode, JournalNode. */
  readonly namespaceId?: string | undefined;
  readonly clusterId?: string | undefined;
  /** NameNode. */
  readonly blockPoolId?: string | undefined;
  /** DataNode. */
  readonly uuid?: string | undefined;
  /** The namespaces of which it stores files, edits or blocks. Read only while the roles' ids disagree. */
  readonly dataOf?: readonly string[];
  /** DataNode: no other one has some of its blocks. Read only while the roles' ids disagree. */
  readonly hasOnlyCopy?: boolean;
  /** NameNode that is down: none of its images matches its checksum. */
  readonly isDamaged?: boolean;
  /** NameNode: its newest image does not match its checksum. Read only while the roles' ids disagree. */
  readonly hasCorruptImage?: boolean;
  /** NameNode: the first transaction after its image that no JournalNode has, although they have later ones. */
  readonly missingTxid?: string;
  /** NameNode that has aborted at a gap: the JournalNodes together now store every transaction after its image. */
  readonly hasAllEdits?: boolean;
  /** NameNode: the JournalNodes that have the only copy of a transaction after its image. */
  readonly soleHolders?: readonly string[];
  /**
   * NameNode, if no JournalNode has its namespace: its own edits end before `txid`, or have an open segment that does
   * not. `isComplete` means that they continue its newest image without a gap.
   */
  readonly localEdits?: { readonly txid: string; readonly isComplete: boolean };
  /** JournalNode, after an abort of a NameNode: the end of the newest segment on any of them, if it is finalized. */
  readonly lastTxid?: string;
  /** ZooKeeper server: it has no snapshot and no transaction log. */
  readonly isEmpty?: boolean;
}

export interface JournalBehind {
  readonly address: string;
  readonly txns: number;
  /** It has acknowledged nothing since it fell behind. */
  readonly isStalled: boolean;
}

export interface ListedServer {
  readonly host: string;
  readonly port: number;
  /** The address to which the daemon that lists it has resolved the name. */
  readonly ip?: string;
}

/** The servers in the value of a key. `path` is the journal's name, or ZooKeeper's chroot. */
export interface AddressList {
  readonly servers: readonly ListedServer[];
  readonly path: string;
}

/** A setting on which a real cluster's running NameNodes disagree with each other, or with the given files. */
export interface DifferingSetting {
  readonly key: string;
  /** A secret has no `value`. */
  readonly values: readonly { readonly nameNode: string; readonly value: string | undefined }[];
  readonly inFiles: string | undefined;
  /** The NameNodes that differ from the files, else from one that started after the active, else from the active. */
  readonly outdated: readonly string[];
  readonly comparedWith: 'files' | 'newest' | 'active';
  /** The NameNodes that may refuse what the active accepts. */
  readonly mayRefuseClients: readonly string[];
}

export interface RoleState {
  readonly id: string;
  readonly kind: MappedRole['kind'];
  readonly host: string;
  readonly address: string;
  readonly port: number;
  readonly httpPort?: number;
  /** It answered. */
  readonly answers: boolean;
  /** NameNode: state by its own word. */
  readonly haState?: HaState;
  /** NameNode: `monitorHealth`. */
  readonly health?: 'healthy' | 'unhealthy';
  readonly safeMode?: boolean;
  readonly safeModeReason?: SafeModeReason;
  /** What is left of the safe mode extension, rounded down to seconds. */
  readonly safeModeLeftMs?: number;
  /** NameNode: the block pool of the namespace in its memory, and the number of files and directories in it. */
  readonly blockPoolId?: string;
  readonly files?: number;
  /** NameNode: the number of blocks of which it knows no usable replica, if there are any. */
  readonly missingBlocks?: number;
  readonly failedDirectories?: readonly string[];
  /** NameNode: the time of its newest image, and the number of transactions after it. */
  readonly checkpoint?: { readonly atMs: number; readonly txnsSince: number };
  /** Standby NameNode: the time since it last loaded edits. */
  readonly sinceEditsMs?: number;
  /** Active NameNode: the segment that it writes, and the addresses of the JournalNodes that it has dropped from it. */
  readonly openSegment?: { readonly firstTxid: string; readonly outOfSync: readonly string[] };
  /** ZooKeeper server. */
  readonly mode?: ZooKeeperMode;
  readonly sid?: number;
  readonly connections?: number;
  /** ZooKeeper: epoch of the last zxid. Active NameNode: its writer epoch. */
  readonly epoch?: string;
  /** ZooKeeper follower in a lab: its leader's epoch, if that is newer than `epoch`. */
  readonly currentEpoch?: string;
  readonly zxid?: string;
  /** NameNode: last applied transaction. JournalNode: highest transaction on disk. */
  readonly txid?: string;
  /** Transactions behind the most advanced of its kind. */
  readonly lag?: string;
  /** JournalNode. */
  readonly promisedEpoch?: string;
  readonly writerEpoch?: string;
  readonly formatted?: boolean;
  /** JournalNode in a lab: the transactions after `txid` that it believes to be committed. Absent if there are none. */
  readonly unwrittenTxns?: string;
  /** JournalNode: batches of edits since its process started. */
  readonly batchesWritten?: number;
  /** JournalNode: it accepts edits for the open segment. Absent unless exactly one NameNode is active. */
  readonly inSync?: boolean;
  /** JournalNode: its finalized segments that a standby has yet to read. */
  readonly unreadSegments?: readonly { readonly firstTxid: string; readonly lastTxid: string }[];
  /** DataNode: by the word of the active NameNode; absent where it knows of none. */
  readonly dataNode?: DataNodeWord;
  /** DataNode: the NameNodes that disagree with `dataNode` on whether it is in service or full. */
  readonly otherViews?: readonly (DataNodeWord & { readonly nameNode: string })[];
  /** DataNode: the NameNodes that have it live. */
  readonly liveAt?: readonly string[];
  /** DataNode: those of them that know at least one of its blocks. */
  readonly reportedAt?: readonly string[];
  /** Of one process that is many DataNodes: it is live where all of them are. */
  readonly count?: number;
  /** One short phrase for people: why it does not answer, what else is worth knowing. */
  readonly detail: string;
  /** The nameservices that it serves, where there are others that it does not. */
  readonly nameservices?: readonly string[];
  /** JournalNode, DataNode: the same role as each further nameservice that it serves sees it. */
  readonly forOthers?: readonly RoleState[];

  // Only in a watched cluster (watch/).
  /** Why the role's main port cannot be read. */
  readonly unavailable?: Unavailable | undefined;
  /** Why the RPC port fails although /jmx answers. A refusal of access does not count. */
  readonly rpcUnavailable?: Unavailable;
  /** Why its /jmx cannot be read. */
  readonly jmxProblem?: string;
  /** NameNode: whether health checks arrive. `sampling`: a further poll is needed to know. */
  readonly healthChecks?: 'running' | 'stalled' | 'sampling';
  /** NameNode: its RPC counters have not changed for longer than a check waits for them. */
  readonly hasUnchangedCounters?: boolean;
  /** NameNode: its own dfs.namenode.shared.edits.dir, if /conf could be read and names JournalNodes. */
  readonly journal?: AddressList | undefined;
  /** NameNode: how many of the DataNodes that are not stale are out of service, or else lack room for a block. */
  readonly unusableDataNodes?: { readonly retired: number; readonly full: number } | undefined;
  readonly dataNodeCounts?: { readonly live: number; readonly dead: number };
  readonly automaticFailover?: boolean;
  /**
   * Where `config` comes from. `mixed`: from the daemon, but the fencing methods, which it lacks, from the files.
   * `conflict`: from the daemon, whose fencing methods differ from those in the files.
   */
  readonly configSource?: 'daemon' | 'files' | 'mixed' | 'conflict';
  /** ZooKeeper server: the sessions on it that watch the lock. */
  readonly lockWatchers?: readonly string[];
  /** The client's address of each of those sessions, or '' where it is not known. */
  readonly lockWatcherHosts?: readonly string[];
  /** ZooKeeper server: it has too many watches to list. */
  readonly hasManyWatches?: boolean;
  /** NameNode: the number of addresses in its ha.zookeeper.quorum. */
  readonly quorumAddresses?: number;
  /** NameNode: how many of its live DataNodes have missed two heartbeats, and how many of those are stale. */
  readonly missedHeartbeats?: { readonly late: number; readonly silent: number } | undefined;
  /** Standby NameNode: the times since the polls saw it load edits and list segments, and how long a listing took. */
  readonly tailing?: Readonly<Record<'sinceLoadMs' | 'sinceListingMs' | 'listingMs', number | undefined>>;
  /** Active NameNode: the JournalNodes that have not acknowledged edits that were committed before the last poll. */
  readonly journalsBehind?: readonly JournalBehind[];
  /** JournalNode: its entry in that list. */
  readonly behind?: JournalBehind;
  /** JournalNode: the time since the polls saw it serve a reader. */
  readonly sinceReadMs?: number | undefined;

  // A lab knows the rest (lab-facts.ts). For a watched cluster, some of it is inferred.
  readonly state?: ProcessState;
  readonly uptimeMs?: number | undefined;
  /** Its host has no power. */
  readonly powerless?: boolean;
  readonly config?: RunningConfig | undefined;
  /** NameNode in a lab that does not answer: it last started with this setting of its `config`. */
  readonly isUnhealthyInSafeMode?: true;
  /** NameNode: the last epoch that the JournalNodes granted it. */
  readonly grantedEpoch?: string;
  /** NameNode: it answers as a standby, but is still closing its edit log, which can abort it. */
  readonly isDemoting?: boolean;
  /** NameNode in a lab: when it last left safe mode, in which it refuses to roll its edit log. */
  readonly leftSafeModeMs?: number;
  /** ZKFC: it has joined the election, and it is connected to ZooKeeper. */
  readonly inElection?: boolean;
  readonly hasSession?: boolean;
  /** The names of the files that a fault has damaged. */
  readonly corruptedFiles?: readonly string[];
  /** Why its last process ended, if it was neither killed nor asked to stop. */
  readonly exit?: LoggedTrouble & { readonly code: number };
  /** Running DataNode: why a NameNode does not accept it. */
  readonly refusal?: LoggedTrouble;
  /** Read only while something is wrong, and not in a federation. */
  readonly stored?: StoredData;
}

/** What a nameservice has to itself. */
export interface ServiceState {
  readonly nameservice: string;
  /** Id of the NameNode that says it is active; undefined if none or more than one does. */
  readonly active: string | undefined;
  /** Holder of ActiveStandbyElectorLock; `session` as ZooKeeper prints it, in hexadecimal. */
  readonly lockHolder: { readonly id: string; readonly session: string } | undefined;
  /** NameNode named by ActiveBreadCrumb. */
  readonly breadcrumb: string | undefined;
  /** The address that ActiveBreadCrumb stores. */
  readonly breadcrumbAddress?: { readonly host: string; readonly port: number } | undefined;
  /** The nameservice's znode does not exist. Read only while a ZKFC is down. */
  readonly electionMissing?: boolean;
  /** In a watched cluster: the IP addresses of hosts that daemons name differently. Empty if the lookup failed. */
  readonly resolvedHosts?: Readonly<Record<string, readonly string[]>>;
  /** Why lock and breadcrumb, which may well be there, cannot be read; `closed`: their ACLs are against it. */
  readonly electionUnreadable?: { readonly why: string; readonly closed: boolean };
  readonly differingSettings?: readonly DifferingSetting[];
  /** In a watched cluster whose ACL hides the lock's data: whether the lock exists. */
  readonly isLockHeld?: boolean;
}

/** A host of a live lab whose own files, or whose running daemons, differ from the lab's configuration. */
export interface DifferingHost {
  readonly host: string;
  /** The keys of the site files and of zoo.cfg that it changes, adds or removes. */
  readonly keys: readonly string[];
  /** Its own files that are not compared by key, such as hadoop-env.sh or a malformed site file. */
  readonly files: readonly string[];
  /** The running roles that have read its own files. */
  readonly usedBy: readonly string[];
  /** Why a daemon would be refused at its next start. */
  readonly error?: string;
}

/** A command for a shell on a lab's host. */
export interface TypedCommand {
  readonly host: string;
  readonly line: string;
}

/** A change to a file on some of a lab's hosts. */
export interface FileEdit {
  readonly hosts: readonly string[];
  readonly file: string;
  /** Absent if the file cannot be parsed, or the daemon's error names the key itself. */
  readonly key?: string | undefined;
  /** Absent if the evidence does not show the right value. */
  readonly value?: string | undefined;
  /** The misspelling of `key` that the file has. */
  readonly replaces?: string | undefined;
}

/** Something that is wrong or missing in the files of a live lab's hosts. */
export interface SetupProblem extends FileEdit {
  /** The kind of daemon that it affects. */
  readonly reader: Exclude<MappedRole['kind'], 'kdc'> | 'client';
  /** `pending`: a later stage of the set-up. `outdated`: the file has changed under a running daemon. */
  readonly effect: 'stops' | 'pending' | 'outdated' | 'harmless';
  /** `ID` or `ID/VARIANT` in the catalogue of conditions. */
  readonly condition: string;
  readonly summary: string;
  readonly nextStep: string;
  /** The repair, as the arguments of `halab` or as commands on the hosts. Without either, it is the edit. */
  readonly command?: string;
  readonly typed?: readonly TypedCommand[];
}

export interface ClusterState extends ServiceState {
  /** The observer's wall clock, milliseconds since 1970. */
  readonly observedAtMs: number;
  /** The cluster is not a lab, so its processes, disks and links are not known. */
  readonly isWatched?: boolean;
  /** Why no daemon is known: the one web address that was given could not be read. */
  readonly undiscovered?: string;
  /** In a lab: the injected faults. */
  readonly faults?: readonly FaultInForce[];
  /** In a lab: why a client with the lab's files cannot connect to a nameservice. */
  readonly clientProblems?: readonly (Required<LoggedTrouble> & { readonly nameservice: string })[];
  /** In a live lab: the installations that started a running role, and have been removed or replaced since. */
  readonly lostInstallations?: readonly { readonly root: string; readonly how: 'removed' | 'replaced' }[];
  /** In a live lab: the hosts that have their own configuration. */
  readonly differingHosts?: readonly DifferingHost[];
  readonly setupProblems?: readonly SetupProblem[];
  /** The lab's hosts' own files define the cluster. */
  readonly isByHand?: boolean;
  /** Federation: the nameservices besides the first. */
  readonly others?: readonly ServiceState[];
  readonly hosts: readonly {
    readonly name: string;
    readonly address: string;
    readonly roles: readonly RoleState[];
  }[];
}

/** All roles of all hosts, in the order of the topology. */
export function rolesOf<Role extends RoleState>(state: {
  readonly hosts: readonly { readonly roles: readonly Role[] }[];
}): readonly Role[] {
  return state.hosts.flatMap((host) => host.roles);
}

export function servicesOf(state: ClusterState): readonly ServiceState[] {
  return [state, ...(state.others ?? [])];
}

/**
 * Of each nameservice one NameNode active, the others standby (or observer), the lock held by the active one's ZKFC,
 * unless its ACL hides it or the cluster has no ZKFCs.
 */
export function isSettled(state: ClusterState): boolean {
  const nameNodes = rolesOf(state).filter((role) => role.kind === 'namenode');
  const hasElection = rolesOf(state).some((role) => role.kind === 'zkfc');
  return servicesOf(state).every(({ nameservice, active, lockHolder, electionUnreadable }) => {
    if (active === undefined) return false;
    if (hasElection && electionUnreadable?.closed !== true && lockHolder?.id !== active) return false;
    return nameNodes
      .filter((role) => serves(role, nameservice))
      .every((role) => role.id === active || role.haState === 'STANDBY' || role.haState === 'OBSERVER');
  });
}

/** A fact of a role that differs between the nameservices that it serves: `3/5`. */
export function forEach<Role extends RoleState>(role: Role, fact: (role: RoleState) => string): string {
  const all = [role, ...(role.forOthers ?? [])].map(fact);
  return all.every((text) => text === all[0]) ? all[0]! : all.map((text) => text || '-').join('/');
}
