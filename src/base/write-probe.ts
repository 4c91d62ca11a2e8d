/** The RPC caller context of the lab's test write (hdfs-client/write-probe.ts). It does not trigger `lost-reply`. */
export const WRITE_PROBE_CONTEXT = 'halab-probe';
