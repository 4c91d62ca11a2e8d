/**
 * What an operation's XML is made of: each column knows how its part of an operation is written and how it is read.
 * Mirrors the helpers of FSEditLogOp and FSImageSerialization that speak XML.
 */
import { AclEntryProto_AclEntryScopeProto, AclEntryProto_AclEntryTypeProto } from '../../../wire/hadoop/gen/acl.js';
import type { AclEntryProto, AclEntryProto_FsActionProto } from '../../../wire/hadoop/gen/acl.js';
import { XAttrProto_XAttrNamespaceProto as Namespace, type XAttrProto } from '../../../wire/hadoop/gen/xattr.js';
import type { CacheDirectiveParts, CachePoolParts } from '../../../wire/edits/ops/cache.js';
import type { DelegationKey, DelegationToken } from '../../../wire/edits/ops/delegation-tokens.js';
import type { EcSchema } from '../../../wire/edits/ops/erasure-coding.js';
import type { Block, PermissionStatus, RpcIds } from '../../../wire/edits/ops/writable.js';
import { XmlFault, type Node, type Stanza } from './stanza.js';

/** An operation is a record here: ops.ts says what holds what. */
export type Fields = Record<string, unknown>;

export interface Column {
  show(op: Fields): readonly Node[];
  take(data: Stanza): Fields;
}

/** One element for one field. */
function column<T>(tag: string, key: string, show: (value: T) => string, take: (data: Stanza) => T): Column {
  return {
    show: (op) => [[tag, show(op[key] as T)]],
    take: (data) => ({ [key]: take(data) }),
  };
}

export const text = (tag: string, key: string): Column => column<string>(tag, key, String, (data) => data.text(tag));
export const number = (tag: string, key: string): Column =>
  column<number>(
    tag,
    key,
    (value) => String(value),
    (data) => data.number(tag),
  );
export const long = (tag: string, key: string): Column => column<bigint>(tag, key, String, (data) => data.long(tag));
export const flag = (tag: string, key: string): Column =>
  column<boolean>(tag, key, String, (data) => data.maybe(tag)?.toLowerCase() === 'true');

/** Of no meaning any more, or of none in this operation. */
export const constant = (tag: string, value: string): Column => ({ show: () => [[tag, value]], take: () => ({}) });

/** In the file '' stands for what is not there, and has no element. */
export const optionalText = (tag: string, key: string): Column => ({
  show: (op) => (op[key] === '' ? [] : [[tag, op[key] as string]]),
  take: (data) => ({ [key]: data.maybe(tag) ?? '' }),
});

const uuid = (id: Uint8Array): string =>
  id.length === 0
    ? ''
    : Buffer.from(id)
        .toString('hex')
        .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');

export const rpcIds: Column = {
  show(op) {
    const { clientId, callId } = op['rpcIds'] as RpcIds;
    return [
      ['RPC_CLIENTID', uuid(clientId)],
      ['RPC_CALLID', String(callId)],
    ];
  },
  take(data) {
    const clientId = Buffer.from((data.maybe('RPC_CLIENTID') ?? '').replaceAll('-', ''), 'hex');
    const callId = data.maybe('RPC_CALLID') === undefined ? -2 : data.number('RPC_CALLID');
    return { rpcIds: { clientId, callId } satisfies RpcIds };
  },
};

export const blocks = (key: string): Column => ({
  show: (op) =>
    (op[key] as readonly Block[]).map(({ blockId, numBytes, generationStamp }) => [
      'BLOCK',
      [
        ['BLOCK_ID', String(blockId)],
        ['NUM_BYTES', String(numBytes)],
        ['GENSTAMP', String(generationStamp)],
      ],
    ]),
  take: (data) => ({
    [key]: data.all('BLOCK').map((block) => ({
      blockId: block.long('BLOCK_ID'),
      numBytes: block.number('NUM_BYTES'),
      generationStamp: block.number('GENSTAMP'),
    })),
  }),
});

export const permission: Column = {
  show(op) {
    const { user, group, mode } = op['permission'] as PermissionStatus;
    return [
      [
        'PERMISSION_STATUS',
        [
          ['USERNAME', user],
          ['GROUPNAME', group],
          ['MODE', String(mode)],
        ],
      ],
    ];
  },
  take(data) {
    const status = data.child('PERMISSION_STATUS');
    return {
      permission: { user: status.text('USERNAME'), group: status.text('GROUPNAME'), mode: status.number('MODE') },
    };
  },
};

const ACTIONS = ['---', '--x', '-w-', '-wx', 'r--', 'r-x', 'rw-', 'rwx'];
const nameIn = (set: Readonly<Record<string, number>>, value: number): string =>
  Object.keys(set).find((name) => set[name] === value) ?? String(value);

function valueIn<T extends number>(set: Readonly<Record<string, T>>, name: string): T {
  const value = set[name];
  if (value === undefined) throw new XmlFault(`No enum constant ${name}`);
  return value;
}

export const acl = (key: string): Column => ({
  show: (op) =>
    ((op[key] ?? []) as readonly AclEntryProto[]).map(
      ({ scope, type, name, permissions }): Node => [
        'ENTRY',
        [
          ['SCOPE', nameIn(AclEntryProto_AclEntryScopeProto, scope)],
          ['TYPE', nameIn(AclEntryProto_AclEntryTypeProto, type)],
          ...(name === undefined ? [] : ([['NAME', name]] as const)),
          ['PERM', ACTIONS[permissions] ?? ''],
        ],
      ],
    ),
  take(data) {
    const entries = data.all('ENTRY').map((entry): AclEntryProto => {
      const permissions = ACTIONS.indexOf(entry.text('PERM'));
      if (permissions < 0) throw new XmlFault('Invalid value for FsAction');
      return {
        scope: valueIn(AclEntryProto_AclEntryScopeProto, entry.text('SCOPE')),
        type: valueIn(AclEntryProto_AclEntryTypeProto, entry.text('TYPE')),
        name: entry.maybe('NAME'),
        permissions: permissions as AclEntryProto_FsActionProto,
      };
    });
    return { [key]: entries };
  },
});

export const xAttrs: Column = {
  show: (op) =>
    ((op['xAttrs'] ?? []) as readonly XAttrProto[]).map(
      ({ namespace, name, value }): Node => [
        'XATTR',
        [
          ['NAMESPACE', nameIn(Namespace, namespace)],
          ['NAME', name],
          ...(value === undefined ? [] : ([['VALUE', `0x${value.toString('hex')}`]] as const)),
        ],
      ],
    ),
  take(data) {
    const found = data.all('XATTR').map((attribute): XAttrProto => {
      const value = attribute.maybe('VALUE');
      return {
        namespace: valueIn(Namespace, attribute.text('NAMESPACE')),
        name: attribute.text('NAME'),
        value: value === undefined ? undefined : attributeValue(value),
      };
    });
    return { xAttrs: found };
  },
};

/** XAttrCodec.decodeValue */
function attributeValue(text: string): Buffer {
  if (/^0x/i.test(text)) return Buffer.from(text.slice(2), 'hex');
  if (/^0s/i.test(text)) return Buffer.from(text.slice(2), 'base64');
  return Buffer.from(/^".*"$/s.test(text) ? text.slice(1, -1) : text, 'utf8');
}

/** Parts of a value, of which each may be absent. */
interface Part {
  readonly tag: string;
  readonly take: (data: Stanza) => unknown;
}

const part = {
  text: (tag: string): Part => ({ tag, take: (data) => data.text(tag) }),
  number: (tag: string): Part => ({ tag, take: (data) => data.number(tag) }),
  long: (tag: string): Part => ({ tag, take: (data) => data.long(tag) }),
};

function parts<T>(
  key: string,
  [idTag, id]: readonly [string, Part & { readonly key: string }],
  of: { readonly [Key in keyof Required<T>]: Part },
): Column {
  const entries = Object.entries(of) as [string, Part][];
  return {
    show(op) {
      const value = op[key] as Fields;
      const held = value['parts'] as Fields;
      const nodes = entries.flatMap(([name, { tag }]): Node[] =>
        held[name] === undefined ? [] : [[tag, String(held[name])]],
      );
      return [[idTag, String(value[id.key])], ...nodes];
    },
    take: (data) => ({
      [key]: {
        [id.key]: id.take(data),
        parts: Object.fromEntries(
          entries.flatMap(([name, { tag, take }]) => (data.all(tag).length === 0 ? [] : [[name, take(data)]])),
        ),
      },
    }),
  };
}

export const cacheDirective = parts<CacheDirectiveParts>('directive', ['ID', { ...part.number('ID'), key: 'id' }], {
  path: part.text('PATH'),
  replication: part.number('REPLICATION'),
  pool: part.text('POOL'),
  expiration: part.long('EXPIRATION'),
});

export const cachePool = parts<CachePoolParts>('pool', ['POOLNAME', { ...part.text('POOLNAME'), key: 'name' }], {
  owner: part.text('OWNERNAME'),
  group: part.text('GROUPNAME'),
  mode: part.number('MODE'),
  limit: part.long('LIMIT'),
  maxRelativeExpiry: part.long('MAXRELATIVEEXPIRY'),
  defaultReplication: part.number('DEFAULTREPLICATION'),
});

export const delegationToken: Column = {
  show(op) {
    const token = op['token'] as DelegationToken;
    return [
      [
        'DELEGATION_TOKEN_IDENTIFIER',
        [
          ['KIND', 'HDFS_DELEGATION_TOKEN'],
          ['SEQUENCE_NUMBER', String(token.sequenceNumber)],
          ['OWNER', token.owner],
          ['RENEWER', token.renewer],
          ['REALUSER', token.realUser],
          ['ISSUE_DATE', String(token.issueDate)],
          ['MAX_DATE', String(token.maxDate)],
          ['MASTER_KEY_ID', String(token.masterKeyId)],
        ],
      ],
    ];
  },
  take(data) {
    const of = data.child('DELEGATION_TOKEN_IDENTIFIER');
    const kind = of.text('KIND');
    if (kind !== 'HDFS_DELEGATION_TOKEN') throw new XmlFault(`can't understand DelegationTokenIdentifier KIND ${kind}`);
    const token: DelegationToken = {
      version: 0,
      owner: of.text('OWNER'),
      renewer: of.text('RENEWER'),
      realUser: of.text('REALUSER'),
      issueDate: of.number('ISSUE_DATE'),
      maxDate: of.number('MAX_DATE'),
      sequenceNumber: of.number('SEQUENCE_NUMBER'),
      masterKeyId: of.number('MASTER_KEY_ID'),
    };
    return { token };
  },
};

export const delegationKey: Column = {
  show(op) {
    const { id, expiryDate, key } = op['key'] as DelegationKey;
    return [
      [
        'DELEGATION_KEY',
        [
          ['KEY_ID', String(id)],
          ['EXPIRY_DATE', String(expiryDate)],
          ...(key === undefined ? [] : ([['KEY', key.toString('hex')]] as const)),
        ],
      ],
    ];
  },
  take(data) {
    const of = data.child('DELEGATION_KEY');
    const key = of.maybe('KEY');
    const value: DelegationKey = {
      id: of.number('KEY_ID'),
      expiryDate: of.number('EXPIRY_DATE'),
      key: key === undefined ? undefined : Buffer.from(key, 'hex'),
    };
    return { key: value };
  },
};

export const schema: Column = {
  show(op) {
    const { codec, dataUnits, parityUnits, cellSize, options } = op['policy'] as EcSchema;
    return [
      ['CODEC', codec],
      ['DATAUNITS', String(dataUnits)],
      ['PARITYUNITS', String(parityUnits)],
      ['CELLSIZE', String(cellSize)],
      ['EXTRAOPTIONS', String(options.length)],
      ...options.map(
        ({ key, value }): Node => [
          'EXTRAOPTION',
          [
            ['KEY', key],
            ['VALUE', value],
          ],
        ],
      ),
    ];
  },
  take: (data) => ({
    policy: {
      codec: data.text('CODEC'),
      dataUnits: data.number('DATAUNITS'),
      parityUnits: data.number('PARITYUNITS'),
      cellSize: data.number('CELLSIZE'),
      options: data.all('EXTRAOPTION').map((option) => ({ key: option.text('KEY'), value: option.text('VALUE') })),
    } satisfies EcSchema,
  }),
};

export const sources: Column = {
  show: (op) => [
    ['SOURCES', (op['sources'] as readonly string[]).map((source, at): Node => [`SOURCE${at + 1}`, source])],
  ],
  take(data) {
    const within = data.child('SOURCES');
    const found: string[] = [];
    while (within.maybe(`SOURCE${found.length + 1}`) !== undefined)
      found.push(within.text(`SOURCE${found.length + 1}`));
    return { sources: found };
  },
};

const RENAMES = ['NONE', 'OVERWRITE', 'TO_TRASH'];

export const renameOptions: Column = {
  show: (op) => [['OPTIONS', (op['options'] as readonly number[]).map((option) => RENAMES[option] ?? '').join('|')]],
  take: (data) => ({
    options: data
      .text('OPTIONS')
      .split('|')
      .filter((name) => name !== '')
      .map((name) => {
        const option = RENAMES.indexOf(name);
        if (option < 0) throw new XmlFault(`error parsing Rename value: "${name}"`);
        return option;
      }),
  }),
};
