/**
 * A NameNode passes over a DataNode that had more than twice the average of connections at its last heartbeat. Among a
 * few idle nodes one reader is enough for that, so where replicas go would depend on the instant of a heartbeat. Tests
 * in real time that need every DataNode turn it off, as Hadoop's MiniDFSCluster does.
 */
export const WHATEVER_THE_LOAD = { 'dfs.namenode.redundancy.considerLoad': 'false' } as const;
