/** WebHDFS's operations that change something: PUT's, POST's and DELETE's. Mirrors NamenodeWebHdfsMethods. */
import { messageOf } from '../../../base/errors.js';
import { parseAclSpec, parseAttributeName, parseAttributeValue } from '../../../wire/hadoop/attribute-text.js';
import type { FsPermissionProto } from '../../../wire/hadoop/gen/acl.js';
import { StorageTypeProto } from '../../../wire/hadoop/gen/hdfs.js';
import { JavaException, remoteException } from '../../../wire/hadoop/rpc/exceptions.js';
import { DONE, DONE_IN_UTF8, jsonAnswer } from '../../../wire/http/webhdfs-answer.js';
import type { WebParameters } from '../../../wire/http/webhdfs-parameters.js';
import type { Asked, Operation } from './operation.js';
import { redirect } from './redirect.js';

const illegal = (message: string): Error => remoteException(JavaException.ILLEGAL_ARGUMENT, message);
/** This quota stays as it is. */
const DONT_SET = 2n ** 63n - 1n;
const DIRECTORY_MODE = 0o755;
const SYMLINK_MODE = 0o777;

const modeOf = (parameters: WebParameters): FsPermissionProto => ({
  perm: Number(parameters.get('permission') ?? DIRECTORY_MODE),
});

/** Asks, and has nothing to say but that it is done. */
const done =
  (ask: (asked: Asked) => Promise<unknown>, answer = DONE): Operation =>
  async (asked) => {
    await ask(asked);
    return answer;
  };

const unsigned = (value: bigint): bigint => BigInt.asUintN(64, value);

function attributeValue(text: string): Buffer {
  try {
    return parseAttributeValue(text);
  } catch (error) {
    throw remoteException(JavaException.IO, messageOf(error));
  }
}

/** Nobody has one, since without Kerberos none is given: what comes is no token. */
const token = done(async ({ op, parameters }) => {
  parameters.required('token', op);
  throw remoteException(JavaException.EOF, '');
});

export const PUT: Readonly<Record<string, Operation>> = {
  CREATE: (asked) =>
    redirect(asked, [
      ...(['blocksize', 'buffersize', 'createflag', 'createparent', 'overwrite'] as const),
      ...(['permission', 'replication', 'unmaskedpermission'] as const),
    ]),
  async MKDIRS({ path, parameters, call }) {
    const unmasked = parameters.get('unmaskedpermission');
    const { result } = await call('mkdirs', {
      src: path,
      masked: modeOf(parameters),
      createParent: true,
      ...(unmasked === undefined ? {} : { unmasked: { perm: Number(unmasked) } }),
    });
    return jsonAnswer({ boolean: result });
  },
  CREATESYMLINK: done(({ op, path, parameters, call }) =>
    call('createSymlink', {
      target: parameters.required('destination', op),
      link: path,
      dirPerm: { perm: SYMLINK_MODE },
      createParent: parameters.get('createparent')!,
    }),
  ),
  async RENAME({ op, path, parameters, call }) {
    const dst = parameters.required('destination', op);
    const options = parameters.get('renameoptions')!;
    if (options.length === 0) return jsonAnswer({ boolean: (await call('rename', { src: path, dst })).result });
    await call('rename2', {
      src: path,
      dst,
      overwriteDest: options.includes('OVERWRITE'),
      moveToTrash: options.includes('TO_TRASH'),
    });
    return DONE;
  },
  async SETREPLICATION({ path, parameters, core, call }) {
    const replication = Number(parameters.get('replication') ?? core.config.properties.get('dfs.replication') ?? 3);
    return jsonAnswer({ boolean: (await call('setReplication', { src: path, replication })).result });
  },
  SETOWNER: done(({ path, parameters, call }) => {
    const [username, groupname] = [parameters.get('owner'), parameters.get('group')];
    if (username === undefined && groupname === undefined) throw illegal('Both owner and group are empty.');
    return call('setOwner', { src: path, username, groupname });
  }),
  SETPERMISSION: done(({ path, parameters, call }) =>
    call('setPermission', { src: path, permission: modeOf(parameters) }),
  ),
  SETTIMES: done(({ path, parameters, call }) =>
    call('setTimes', {
      src: path,
      mtime: unsigned(parameters.get('modificationtime')!),
      atime: unsigned(parameters.get('accesstime')!),
    }),
  ),
  RENEWDELEGATIONTOKEN: token,
  CANCELDELEGATIONTOKEN: token,
  MODIFYACLENTRIES: done(({ op, path, parameters, call }) =>
    call('modifyAclEntries', { src: path, aclSpec: parseAclSpec(parameters.required('aclspec', op), true) }),
  ),
  REMOVEACLENTRIES: done(({ op, path, parameters, call }) =>
    call('removeAclEntries', { src: path, aclSpec: parseAclSpec(parameters.required('aclspec', op), false) }),
  ),
  REMOVEDEFAULTACL: done(({ path, call }) => call('removeDefaultAcl', { src: path })),
  REMOVEACL: done(({ path, call }) => call('removeAcl', { src: path })),
  SETACL: done(({ op, path, parameters, call }) =>
    call('setAcl', { src: path, aclSpec: parseAclSpec(parameters.required('aclspec', op), true) }),
  ),
  SETXATTR: done(({ op, path, parameters, call }) => {
    const name = parameters.required('xattr.name', op);
    const flags = parameters.required('flag', op);
    const flag = (flags.includes('CREATE') ? 1 : 0) | (flags.includes('REPLACE') ? 2 : 0);
    const value = parameters.get('xattr.value');
    const xAttr = { ...parseAttributeName(name), ...(value === undefined ? {} : { value: attributeValue(value) }) };
    return call('setXAttr', { src: path, xAttr, flag });
  }),
  REMOVEXATTR: done(({ op, path, parameters, call }) =>
    call('removeXAttr', { src: path, xAttr: parseAttributeName(parameters.required('xattr.name', op)) }),
  ),
  ALLOWSNAPSHOT: done(({ path, call }) => call('allowSnapshot', { snapshotRoot: path })),
  DISALLOWSNAPSHOT: done(({ path, call }) => call('disallowSnapshot', { snapshotRoot: path })),
  async CREATESNAPSHOT({ path, parameters, call }) {
    const snapshotName = parameters.get('snapshotname');
    const { snapshotPath } = await call('createSnapshot', {
      snapshotRoot: path,
      ...(snapshotName === undefined ? {} : { snapshotName }),
    });
    return jsonAnswer({ Path: snapshotPath });
  },
  RENAMESNAPSHOT: done(({ op, path, parameters, call }) =>
    call('renameSnapshot', {
      snapshotRoot: path,
      snapshotOldName: parameters.required('oldsnapshotname', op),
      snapshotNewName: parameters.required('snapshotname', op),
    }),
  ),
  SETSTORAGEPOLICY: done(({ path, parameters, call }) => {
    const policyName = parameters.get('storagepolicy');
    if (policyName === undefined) throw illegal('Storage policy name is empty.');
    return call('setStoragePolicy', { src: path, policyName });
  }),
  SATISFYSTORAGEPOLICY: done(({ path, call }) => call('satisfyStoragePolicy', { src: path })),
  ENABLEECPOLICY: done(({ op, parameters, call }) =>
    call('enableErasureCodingPolicy', { ecPolicyName: parameters.required('ecpolicy', op) }),
  ),
  DISABLEECPOLICY: done(({ op, parameters, call }) =>
    call('disableErasureCodingPolicy', { ecPolicyName: parameters.required('ecpolicy', op) }),
  ),
  SETECPOLICY: done(({ op, path, parameters, call }) =>
    call('setErasureCodingPolicy', { src: path, ecPolicyName: parameters.required('ecpolicy', op) }),
  ),
  SETQUOTA: done(({ op, path, parameters, call }) =>
    call('setQuota', {
      path,
      namespaceQuota: unsigned(parameters.required('namespacequota', op)),
      storagespaceQuota: unsigned(parameters.required('storagespacequota', op)),
    }),
  ),
  SETQUOTABYSTORAGETYPE: done(({ op, path, parameters, call }) => {
    const storagespaceQuota = unsigned(parameters.required('storagespacequota', op));
    const type = parameters.required('storagetype', op).toUpperCase();
    if (!Object.hasOwn(StorageTypeProto, type))
      throw illegal(`No enum constant org.apache.hadoop.fs.StorageType.${type}`);
    return call('setQuota', {
      path,
      namespaceQuota: DONT_SET,
      storagespaceQuota,
      storageType: StorageTypeProto[type as keyof typeof StorageTypeProto],
    });
  }),
};

export const POST: Readonly<Record<string, Operation>> = {
  APPEND: (asked) => redirect(asked, ['buffersize']),
  CONCAT: done(({ op, path, parameters, call }) => {
    const srcs = parameters.required('sources', op).split(',');
    while (srcs.at(-1) === '') srcs.pop();
    return call('concat', { trg: path, srcs });
  }, DONE_IN_UTF8),
  async TRUNCATE({ op, path, parameters, core, call }) {
    const newLength = parameters.required('newlength', op);
    // Each request is a client of its own.
    const clientName = `DFSClient_${core.host.random.below(2 ** 31)}`;
    return jsonAnswer({ boolean: (await call('truncate', { src: path, newLength, clientName })).result });
  },
  UNSETSTORAGEPOLICY: done(({ path, call }) => call('unsetStoragePolicy', { src: path }), DONE_IN_UTF8),
  UNSETECPOLICY: done(({ path, call }) => call('unsetErasureCodingPolicy', { src: path }), DONE_IN_UTF8),
};

export const DELETE: Readonly<Record<string, Operation>> = {
  async DELETE({ path, parameters, call }) {
    const recursive = parameters.get('recursive')!;
    return jsonAnswer({ boolean: (await call('delete', { src: path, recursive })).result });
  },
  DELETESNAPSHOT: done(({ op, path, parameters, call }) =>
    call('deleteSnapshot', { snapshotRoot: path, snapshotName: parameters.required('snapshotname', op) }),
  ),
};
