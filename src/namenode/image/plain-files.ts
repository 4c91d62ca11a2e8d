/**
 * Nearly all of an image is closed files without lists or history. They are written straight from the inode, to the
 * same bytes that inode-messages.ts gives: its objects and bigints cost more than all the rest of saving.
 */
import type { StringTableBuilder } from '../../wire/fsimage/strings.js';
import { INodeSection_INode_Type } from '../../wire/hadoop/gen/fsimage.js';
import { BlockTypeProto } from '../../wire/hadoop/gen/hdfs.js';
import type { MessageType } from '../../wire/hadoop/rpc/spec.js';
import { BinaryWriter } from '../../wire/protobuf.js';
import type { Inode, InodeFile } from '../namespace/inode.js';

/** Protobuf's tags: a field's number and its wire type. */
const varint = (field: number): number => field << 3;
const fixed64 = (field: number): number => (field << 3) | 1;
const delimited = (field: number): number => (field << 3) | 2;

export function isPlainFile(inode: Inode): inode is InodeFile & { readonly extra: undefined } {
  return inode.kind === 'file' && inode.extra === undefined && inode.underConstruction === undefined;
}

/** INodeSection.INode of fsimage.proto. */
export function plainFiles(strings: StringTableBuilder): Pick<MessageType<InodeFile>, 'encode'> {
  return {
    encode(file, writer = new BinaryWriter()) {
      writer.uint32(varint(1)).uint32(INodeSection_INode_Type.FILE);
      writer.uint32(varint(2)).long(file.id);
      writer.uint32(delimited(3)).string(file.name);
      writer.uint32(delimited(4)).fork();
      writer.uint32(varint(1)).uint32(file.replication);
      writer.uint32(varint(2)).long(file.mtime);
      writer.uint32(varint(3)).long(file.atime);
      writer.uint32(varint(4)).long(file.blockSize);
      writer.uint32(fixed64(5)).fixed64(strings.permission(file.user, file.group, file.mode));
      for (const { blockId, generationStamp, numBytes } of file.blocks) {
        writer.uint32(delimited(6)).fork();
        writer.uint32(varint(1)).uint64(blockId);
        writer.uint32(varint(2)).long(generationStamp);
        writer.uint32(varint(3)).long(numBytes).join();
      }
      writer.uint32(varint(10)).uint32(file.storagePolicyId);
      return writer.uint32(varint(11)).uint32(BlockTypeProto.CONTIGUOUS).join();
    },
  };
}
