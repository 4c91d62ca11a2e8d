/** `-getfattr`, `-setfattr`. Mirrors XAttrCommands, XAttrCodec and XAttrHelper. */
import {
  ATTRIBUTE_ENCODINGS,
  TextFault,
  attributeName,
  parseAttributeName,
  parseAttributeValue,
} from '../../../wire/hadoop/attribute-text.js';
import { XAttrSetFlagProto as SetFlag, type XAttrProto } from '../../../wire/hadoop/gen/xattr.js';
import { inHashOrder } from '../../../base/hash-order.js';
import { popFlag, popValue, type Commands } from './command.js';
import { CommandFault, LineFault } from './fault.js';
import type { Item } from './items.js';

export const commands: Commands = {
  getfattr(words, { print }) {
    const name = popValue('-n', words);
    const encoding = popValue('-e', words) ?? 'text';
    const encode = Object.hasOwn(ATTRIBUTE_ENCODINGS, encoding.toUpperCase())
      ? ATTRIBUTE_ENCODINGS[encoding.toUpperCase()]!
      : undefined;
    if (encode === undefined) throw new LineFault(`Invalid/unsupported encoding option specified: ${encoding}`);
    const recursive = popFlag('-R', words);
    const all = popFlag('-d', words);
    if (!all && name === undefined) throw new LineFault("Must specify '-n name' or '-d' option.");
    onePath(words);
    return {
      recursive,
      async visit(item) {
        print(`# file: ${item.shown}`);
        const wanted = all ? [] : [attribute(name!)];
        for (const found of inHashOrder(await attributesOf(item, wanted), attributeName)) {
          const value = found.value ?? Buffer.alloc(0);
          print(value.length === 0 ? attributeName(found) : `${attributeName(found)}=${encode(value)}`);
        }
      },
    };
  },
  setfattr(words) {
    const name = popValue('-n', words);
    const typed = popValue('-v', words);
    const value = typed === undefined ? undefined : decoded(typed);
    const removed = popValue('-x', words);
    if (name !== undefined && removed !== undefined)
      throw new LineFault("Can not specify both '-n name' and '-x name' option.");
    if (name === undefined && removed === undefined) throw new LineFault("Must specify '-n name' or '-x name' option.");
    onePath(words);
    return {
      async visit(item) {
        if (name !== undefined) await setAttribute(item, { ...attribute(name), value });
        else await item.fs.call('removeXAttr', { src: item.path, xAttr: attribute(removed!) });
      },
    };
  },
};

function onePath(words: readonly string[]): void {
  if (words.length === 0) throw new LineFault('<path> is missing.');
  if (words.length > 1) throw new LineFault('Too many arguments.');
}

/** All that the user may see if none is named. */
export async function attributesOf(item: Item, wanted: XAttrProto[] = []): Promise<readonly XAttrProto[]> {
  return (await item.fs.call('getXAttrs', { src: item.path, xAttrs: wanted })).xAttrs;
}

export async function setAttribute(item: Item, xAttr: XAttrProto): Promise<void> {
  await item.fs.call('setXAttr', { src: item.path, xAttr, flag: SetFlag.XATTR_CREATE | SetFlag.XATTR_REPLACE });
}

/** `user.colour`. Throws LineFault. */
function attribute(typed: string): XAttrProto {
  try {
    return parseAttributeName(typed);
  } catch (error) {
    throw error instanceof TextFault ? new LineFault(error.message) : error;
  }
}

function decoded(typed: string): Buffer {
  try {
    return parseAttributeValue(typed);
  } catch (error) {
    throw error instanceof TextFault ? new CommandFault(error.message) : error;
  }
}
