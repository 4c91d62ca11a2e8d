/**
 * How a server tells a third-party client from the lab's own processes. Linux gives the client's connection the
 * machine's address, and the server then applies the faults for it. The lab's processes apply them themselves, and
 * connect from another address: their host's, or `RELAYED_ADDRESS`.
 */

export const MACHINE = '127.0.0.1';

/** The source of an outside connection to which the faults have been applied. Servers report it as `MACHINE`. */
export const RELAYED_ADDRESS = '127.255.255.254';

/** Whether a server at this address can tell the two apart. On macOS, a connection leaves from its target's address. */
export const recognizesClients = (address: string): boolean =>
  process.platform === 'linux' && address.startsWith('127.') && address !== MACHINE;
