/**
 * Encryption zones: attributes of the raw namespace that mark a directory, and the keys of files in them. They are kept
 * and shown; there is no key provider, so nothing is written in one. Mirrors EncryptionZoneManager.
 */
import { XAttrProto_XAttrNamespaceProto as Space } from '../../wire/hadoop/gen/xattr.js';
import type { Inode } from './inode.js';
import type { Namespace } from './namespace.js';

const ZONE = 'hdfs.crypto.encryption.zone';

/** The zone's own attribute: a ZoneEncryptionInfoProto. */
export function zoneXAttr(inode: Inode): Buffer | undefined {
  const found = inode.extra?.xAttrs?.find(({ namespace, name }) => namespace === Space.RAW && name === ZONE);
  return found === undefined ? undefined : (found.value ?? Buffer.alloc(0));
}

/** The zone that an inode is in. */
export function encryptionZoneOf(inode: Inode): Inode | undefined {
  let at: Inode | undefined = inode;
  while (at !== undefined && zoneXAttr(at) === undefined) at = at.parent;
  return at;
}

/** The root directories of all zones. Visits every inode. */
export function encryptionZones(ns: Namespace): Inode[] {
  const zones: Inode[] = [];
  for (const inode of ns.inodes()) if (zoneXAttr(inode) !== undefined) zones.push(inode);
  return zones;
}
