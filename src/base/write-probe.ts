/** The RPC caller context of the lab's own test write (cluster/writable.ts). It does not trigger `lost-reply`. */
export const WRITE_PROBE_CONTEXT = 'halab-probe';
