/**
 * What `hdfs cacheadmin`, `crypto`, `ec` and `storagepolicies` say of their commands. People compare it with
 * Hadoop's pages. How it is laid out is the business of admin-tool.ts.
 */
export interface CommandHelp {
  /** What stands behind the command's name. */
  readonly usage: string;
  readonly about: string;
  /** Of its words. */
  readonly rows?: readonly (readonly [string, string])[];
  readonly closing?: string;
}

type ToolHelp = Readonly<Record<string, CommandHelp>>;

export const STORAGE_POLICIES = {
  '-listPolicies': {
    usage: '',
    about: '\nList all the existing block storage policies.\n',
  },
  '-setStoragePolicy': {
    usage: '-path <path> -policy <policy>',
    about: '\nSet the storage policy to a file/directory.\n',
    rows: [
      ['<path>', 'The path of the file/directory to set storage policy'],
      ['<policy>', 'The name of the block storage policy'],
    ],
  },
  '-getStoragePolicy': {
    usage: '-path <path>',
    about: '\nGet the storage policy of a file/directory.\n',
    rows: [['<path>', 'The path of the file/directory for getting the storage policy']],
  },
  '-unsetStoragePolicy': {
    usage: '-path <path>',
    about: '\nUnset the storage policy set for a file/directory.\n',
    rows: [['<path>', 'The path of the file/directory from which the storage policy will be unset.']],
  },
  '-satisfyStoragePolicy': {
    usage: '-path <path>',
    about: '\nSchedule blocks to move based on file/directory policy.\n',
    rows: [['<path>', 'The path of the file/directory to satisfy storage policy']],
  },
} as const satisfies ToolHelp;

export const ERASURE_CODING = {
  '-listPolicies': {
    usage: '',
    about: '\nGet the list of all erasure coding policies.\n',
  },
  '-addPolicies': {
    usage: '-policyFile <file>',
    about: '\nAdd a list of user defined erasure coding policies.',
    rows: [['<file>', 'The path of the xml file which defines the EC policies to add']],
  },
  '-getPolicy': {
    usage: '-path <path>',
    about: '\nGet the erasure coding policy of a file/directory.\n',
    rows: [['<path>', 'The path of the file/directory for getting the erasure coding policy']],
  },
  '-removePolicy': {
    usage: '-policy <policy>',
    about: '\nRemove an user defined erasure coding policy.',
    rows: [['<policy>', 'The name of the erasure coding policy']],
  },
  '-setPolicy': {
    usage: '-path <path> [-policy <policy>] [-replicate]',
    about: '\nSet the erasure coding policy for a file/directory.\n',
    rows: [
      ['<path>', 'The path of the file/directory to set the erasure coding policy'],
      ['<policy>', 'The name of the erasure coding policy'],
      ['-replicate', 'force 3x replication scheme on the directory'],
    ],
    closing: '\n-replicate and -policy are optional arguments. They cannot been used at the same time.\n',
  },
  '-unsetPolicy': {
    usage: '-path <path>',
    about: '\nUnset the erasure coding policy for a directory.\n',
    rows: [['<path>', 'The path of the directory from which the erasure coding policy will be unset.']],
  },
  '-listCodecs': {
    usage: '',
    about:
      '\nGet the list of supported erasure coding codecs and coders.\nA coder is an implementation ' +
      'of a codec. A codec can have different implementations, thus different coders.\nThe coders ' +
      'for a codec are listed in a fall back order.\n',
  },
  '-enablePolicy': {
    usage: '-policy <policy>',
    about: '\nEnable the erasure coding policy.\n',
    rows: [['<policy>', 'The name of the erasure coding policy']],
  },
  '-disablePolicy': {
    usage: '-policy <policy>',
    about: '\nDisable the erasure coding policy.\n',
    rows: [['<policy>', 'The name of the erasure coding policy']],
  },
  '-verifyClusterSetup': {
    usage: '[-policy <policy>...<policy>]',
    about:
      '\nVerify if the cluster setup can support all enabled erasure coding policies. If optional ' +
      'parameter -policy is specified, verify if the cluster setup can support the given policy.' +
      '\n',
  },
} as const satisfies ToolHelp;

export const CRYPTO = {
  '-createZone': {
    usage: '-keyName <keyName> -path <path>',
    about: '\nCreate a new encryption zone.\n',
    rows: [
      [
        '<path>',
        'The path of the encryption zone to create. It must be an empty directory. A trash ' +
          'directory is provisioned under this path.',
      ],
      ['<keyName>', 'Name of the key to use for the encryption zone.'],
    ],
  },
  '-listZones': {
    usage: '',
    about: '\nList all encryption zones. Requires superuser permissions.\n\n',
  },
  '-provisionTrash': {
    usage: '-path <path>',
    about: '\nProvision a trash directory for an encryption zone.\n',
    rows: [['<path>', 'The path to the root of the encryption zone. ']],
  },
  '-getFileEncryptionInfo': {
    usage: '-path <path>',
    about: '\nGet encryption info of a file.\n',
    rows: [['<path>', 'The path to the file to show encryption info.']],
  },
  '-reencryptZone': {
    usage: '<action> -path <zone>',
    about: '\nIssue a re-encryption command for an encryption zone. Requires superuser permissions.\n',
    rows: [
      ['<action>', 'The re-encrypt action to perform. Must be -start or -cancel.'],
      ['<zone>', 'The path to the zone to be re-encrypted.'],
    ],
  },
  '-listReencryptionStatus': {
    usage: '',
    about: '\nList re-encryption statuses of encryption zones. Requires superuser permissions.\n\n',
  },
} as const satisfies ToolHelp;

export const CACHE = {
  '-addDirective': {
    usage: '-path <path> -pool <pool-name> [-force] [-replication <replication>] [-ttl <time-to-live>]',
    about: '\nAdd a new cache directive.\n',
    rows: [
      ['<path>', 'A path to cache. The path can be a directory or a file.'],
      [
        '<pool-name>',
        'The pool to which the directive will be added. You must have write permission on the cache ' +
          'pool in order to add new directives.',
      ],
      ['-force', 'Skips checking of cache pool resource limits.'],
      ['<replication>', 'The cache replication factor to use. Defaults to 1.'],
      [
        '<time-to-live>',
        'How long the directive is valid. Can be specified in minutes, hours, and days, e.g. 30m, ' +
          '4h, 2d. Valid units are [smhd]. "never" indicates a directive that never expires. If ' +
          'unspecified, the directive never expires.',
      ],
    ],
  },
  '-modifyDirective': {
    usage:
      '-id <id> [-path <path>] [-force] [-replication <replication>] [-pool <pool-name>] [-ttl ' + '<time-to-live>]',
    about: '\nModify a cache directive.\n',
    rows: [
      ['<id>', 'The ID of the directive to modify (required)'],
      ['<path>', 'A path to cache. The path can be a directory or a file. (optional)'],
      ['-force', 'Skips checking of cache pool resource limits.'],
      ['<replication>', 'The cache replication factor to use. (optional)'],
      [
        '<pool-name>',
        'The pool to which the directive will be added. You must have write permission on the cache ' +
          'pool in order to move a directive into it. (optional)',
      ],
      [
        '<time-to-live>',
        'How long the directive is valid. Can be specified in minutes, hours, and days, e.g. 30m, ' +
          '4h, 2d. Valid units are [smhd]. "never" indicates a directive that never expires.',
      ],
    ],
  },
  '-listDirectives': {
    usage: '[-stats] [-path <path>] [-pool <pool>] [-id <id>]',
    about: '\nList cache directives.\n',
    rows: [
      ['-stats', 'List path-based cache directive statistics.'],
      [
        '<path>',
        'List only cache directives with this path. Note that if there is a cache directive for ' +
          "<path> in a cache pool that we don't have read access for, it will not be listed.",
      ],
      ['<pool>', 'List only path cache directives in that pool.'],
      ['<id>', 'List the cache directive with this id.'],
    ],
  },
  '-removeDirective': {
    usage: '<id>',
    about: '\nRemove a cache directive.\n',
    rows: [
      [
        '<id>',
        'The id of the cache directive to remove.  You must have write permission on the pool of ' +
          'the directive in order to remove it.  To see a list of cache directive IDs, use the ' +
          '-listDirectives command.',
      ],
    ],
  },
  '-removeDirectives': {
    usage: '-path <path>',
    about: '\nRemove every cache directive with the specified path.\n',
    rows: [
      [
        '-path <path>',
        'The path of the cache directives to remove.  You must have write permission on the pool of ' +
          'the directive in order to remove it.  To see a list of cache directives, use the ' +
          '-listDirectives command.',
      ],
    ],
  },
  '-addPool': {
    usage:
      '<name> [-owner <owner>] [-group <group>] [-mode <mode>] [-limit <limit>] ' +
      '[-defaultReplication <defaultReplication>] [-maxTtl <maxTtl>]',
    about: '\nAdd a new cache pool.\n',
    rows: [
      ['<name>', 'Name of the new pool.'],
      ['<owner>', 'Username of the owner of the pool. Defaults to the current user.'],
      ['<group>', 'Group of the pool. Defaults to the primary group name of the current user.'],
      [
        '<mode>',
        'UNIX-style permissions for the pool. Permissions are specified in octal, e.g. 0755. By ' +
          'default, this is set to 0755.',
      ],
      [
        '<limit>',
        'The maximum number of bytes that can be cached by directives in this pool, in aggregate. ' +
          'By default, no limit is set.',
      ],
      [
        '<defaultReplication>',
        'The default replication number for cache directive in the pool. If not set, the ' + 'replication is set to 1',
      ],
      [
        '<maxTtl>',
        'The maximum allowed time-to-live for directives being added to the pool. This can be ' +
          'specified in seconds, minutes, hours, and days, e.g. 120s, 30m, 4h, 2d. Valid units are ' +
          '[smhd]. By default, no maximum is set. A value of "never" specifies that there is no ' +
          'limit.',
      ],
    ],
  },
  '-modifyPool': {
    usage:
      '<name> [-owner <owner>] [-group <group>] [-mode <mode>] [-limit <limit>] ' +
      '[-defaultReplication <defaultReplication>] [-maxTtl <maxTtl>]',
    about: '\nModifies the metadata of an existing cache pool. See usage of -addPool for more\ndetails.\n',
    rows: [
      ['<name>', 'Name of the pool to modify.'],
      ['<owner>', 'Username of the owner of the pool'],
      ['<group>', 'Groupname of the group of the pool.'],
      ['<mode>', 'Unix-style permissions of the pool in octal.'],
      ['<limit>', 'Maximum number of bytes that can be cached by this pool.'],
      ['<defaultReplication>', 'Default replication num for directives in this pool'],
      ['<maxTtl>', 'The maximum allowed time-to-live for directives being added to the pool.'],
    ],
  },
  '-removePool': {
    usage: '<name>',
    about:
      '\nRemove a cache pool. This also uncaches paths associated with the pool.\n\n' +
      '<name>  Name of the cache pool to remove.\n',
  },
  '-listPools': {
    usage: '[-stats] [<name>]',
    about: '\nDisplay information about one or more cache pools, e.g. name, owner, group,\npermissions, ' + 'etc.\n',
    rows: [
      ['-stats', 'Display additional cache pool statistics.'],
      ['<name>', 'If specified, list only the named cache pool.'],
    ],
  },
} as const satisfies ToolHelp;
