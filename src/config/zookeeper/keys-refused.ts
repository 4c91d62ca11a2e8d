/**
 * The keys of ZooKeeper 3.8.4 that would change what is served and are not offered: a server that is asked for one does
 * not start, and says which and why. keys.ts says how to read an entry.
 */
import type { KeyPlace, ZooKeeperKey } from './keys.js';

const isTrue = (value: string): boolean => value.toLowerCase() === 'true';

const refused = (
  key: string,
  where: KeyPlace,
  note: string,
  asks?: (value: string) => boolean,
  type?: ZooKeeperKey['type'],
): ZooKeeperKey => ({
  key,
  where,
  state: 'refused',
  note,
  ...(asks === undefined ? {} : { asks }),
  ...(type === undefined ? {} : { type }),
});

export const REFUSED_KEYS: readonly ZooKeeperKey[] = [
  refused('oraclePath', 'zoo.cfg', 'the quorum oracle is not supported; with a third server it is unnecessary'),
  ...['ssl', 'ssl.quorum'].flatMap((of) => [
    refused(`${of}.crl`, 'both', 'certificate revocation lists are not fetched', isTrue),
    refused(`${of}.ocsp`, 'both', 'OCSP revocation checks are not supported', isTrue),
    refused(`${of}.context.supplier.class`, 'both', 'there is no Java to run it'),
  ]),
];
