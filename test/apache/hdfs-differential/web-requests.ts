/**
 * Requests by chance: every operation of WebHDFS, mostly as it should be asked for, often with a parameter that is
 * missing, wrong, there twice, or another operation's. A seed gives the same ones again.
 */
import { SeededRandom } from '../../../src/base/prng.js';
import type { WebRequest } from './pair.js';

/** `root` is the superuser, `gate` may speak for ann. */
const USERS = [...Array.from({ length: 6 }, () => 'user.name=root'), 'user.name=ann', 'user.name=bob', ''];
const ODD_USERS = [
  'user.name=gate&doas=ann',
  'user.name=gate&doas=ann',
  'user.name=gate&doas=bob',
  'user.name=9x',
  'user.name=',
  'USER.NAME=root',
  'user.name=ann&user.name=root',
];
const ODD_PATHS = [
  '',
  '//a',
  '/a/',
  '/a//b',
  '/a/./b',
  '/a/../b',
  '/%61',
  '/a%2Fb',
  '/a%20b',
  '/a+b',
  '/%C3%A4',
  '/a:b',
  '/a%3Ab',
  '/a%3Fb',
  '/a%25b',
  '/a;x=1/b',
  '/.reserved',
  '/.reserved/raw/a',
  '/a/.snapshot',
  '/a/.snapshot/s1/b',
];
const FLAGS = ['true', 'false', 'TRUE'];
/** Few, so that requests meet: mostly directories, then mostly files. */
const PATHS = ['/a', '/a', '/b', '/a/b', '/a/b', '/a/b/c', '/a/f', '/a/f', '/a/g', '/a/g', '/b/f', '/b/g', '/c'];

/** Values of each parameter: good ones, then odd ones. */
const VALUES: Readonly<Record<string, readonly [readonly string[], readonly string[]]>> = {
  accesstime: [
    ['0', '1000'],
    ['-1', '-2', 'x', ''],
  ],
  aclspec: [
    ['user:ann:rwx', 'user::rwx,group::r-x,other::---', 'default:user:bob:r--', 'user:ann:rw-,group:staff:r-x'],
    ['user:ann', 'nobody', 'user:ann:rwz', 'user::', ':::', 'user:ann:rwx,'],
  ],
  blocksize: [
    ['1048576', '134217728'],
    ['0', '1', '-1', 'x', '1k'],
  ],
  buffersize: [['4096'], ['0', '-5', 'x', '99999999999']],
  createflag: [
    ['', 'CREATE', 'create,overwrite'],
    ['APPEND', 'SOME', 'OVERWRITE'],
  ],
  createparent: [FLAGS, ['no', '']],
  delegation: [[''], ['x', 'AAAA']],
  destination: [PATHS, ['a', '/', '/a/../c', '/a:b', '', '//b']],
  ecpolicy: [['RS-6-3-1024k'], ['nonsense', '']],
  encoding: [
    ['TEXT', 'hex', 'BASE64'],
    ['some', ''],
  ],
  excludedatanodes: [
    ['1.2.3.4', ''],
    ['1.2.3.4:x', ',', 'host'],
  ],
  flag: [
    ['CREATE', 'REPLACE', 'create,replace'],
    ['SOME', '', ','],
  ],
  fsaction: [
    ['r--', 'rwx', '-w-', '---'],
    ['abc', '', 'rw', 'null'],
  ],
  group: [
    ['staff', 'people'],
    ['', 'a%20b'],
  ],
  length: [
    ['0', '1', '10', '100000'],
    ['-1', 'x', '', 'null', '9223372036854775807', '9223372036854775808'],
  ],
  modificationtime: [
    ['0', '1000'],
    ['-1', '-2', 'x', ''],
  ],
  namespacequota: [
    ['3', '100', '-1'],
    ['0', '-2', 'x', '', '9223372036854775807'],
  ],
  newlength: [['0'], ['', '-1', 'x', '100000000']],
  noredirect: [
    ['true', 'false'],
    ['x', '', 'TRUE'],
  ],
  offset: [
    ['0', '1', '5'],
    ['-1', 'x', '', 'null', '1000000'],
  ],
  oldsnapshotname: [
    ['s1', 's2'],
    ['', '.', 'none'],
  ],
  overwrite: [FLAGS, ['x', '']],
  owner: [
    ['ann', 'bob'],
    ['', 'a%20b'],
  ],
  permission: [
    ['755', '700', '1777', '644'],
    ['9', '-1', '2000', '77777777', 'rwx', '', 'null', '+7'],
  ],
  recursive: [FLAGS, ['x', '']],
  renameoptions: [
    ['NONE', 'OVERWRITE', 'none,overwrite'],
    ['SOME', '', 'TO_TRASH'],
  ],
  renewer: [['ann', ''], []],
  replication: [
    ['1', '2'],
    ['0', '-1', 'x', '', '600', '70000'],
  ],
  snapshotname: [
    ['s1', 's2'],
    ['', 's/1', '.snapshot', 'none'],
  ],
  sources: [PATHS.map((path) => `${path},/b`), ['', 'a', ',', '/none']],
  startafter: [
    ['', 'a', 'b'],
    ['/a', '%00'],
  ],
  storagepolicy: [
    ['HOT', 'WARM', 'hot'],
    ['', 'nonsense'],
  ],
  storagespacequota: [
    ['1000000000', '-1'],
    ['0', '1', '-2', 'x', '', '9223372036854775807'],
  ],
  storagetype: [
    ['DISK', 'ssd', 'ARCHIVE'],
    ['', 'TAPE', 'RAM_DISK', 'PROVIDED'],
  ],
  token: [['AAAA'], ['', 'x']],
  unmaskedpermission: [
    ['755', '777'],
    ['9', '2000'],
  ],
  'xattr.name': [
    ['user.one', 'user.two', 'trusted.x'],
    ['', 'one', 'raw.x', 'system.x', 'user.'],
  ],
  'xattr.value': [
    ['1', '0x31', '%220s%22', '0sMQ==', '%22text%22'],
    ['', '0x3', '0s!!'],
  ],
};

interface Operation {
  readonly weight: number;
  readonly method: string;
  readonly needs?: string;
  readonly may?: string;
}

const OPERATIONS: Readonly<Record<string, Operation>> = {
  OPEN: { weight: 8, method: 'GET', may: 'offset length buffersize noredirect excludedatanodes' },
  GETFILESTATUS: { weight: 6, method: 'GET' },
  LISTSTATUS: { weight: 6, method: 'GET' },
  LISTSTATUS_BATCH: { weight: 2, method: 'GET', may: 'startafter' },
  GETCONTENTSUMMARY: { weight: 3, method: 'GET' },
  GETQUOTAUSAGE: { weight: 2, method: 'GET' },
  GETFILECHECKSUM: { weight: 3, method: 'GET', may: 'noredirect' },
  GETHOMEDIRECTORY: { weight: 1, method: 'GET' },
  GETDELEGATIONTOKEN: { weight: 1, method: 'GET', may: 'renewer delegation' },
  GETTRASHROOT: { weight: 1, method: 'GET' },
  GETACLSTATUS: { weight: 2, method: 'GET' },
  GETXATTRS: { weight: 3, method: 'GET', needs: 'encoding', may: 'xattr.name' },
  LISTXATTRS: { weight: 2, method: 'GET' },
  CHECKACCESS: { weight: 3, method: 'GET', needs: 'fsaction' },
  GETALLSTORAGEPOLICY: { weight: 1, method: 'GET' },
  GETSTORAGEPOLICY: { weight: 1, method: 'GET' },
  GETSNAPSHOTDIFF: { weight: 3, method: 'GET', needs: 'oldsnapshotname snapshotname' },
  GETSNAPSHOTTABLEDIRECTORYLIST: { weight: 1, method: 'GET' },
  GETSNAPSHOTLIST: { weight: 1, method: 'GET' },
  GETFILEBLOCKLOCATIONS: { weight: 2, method: 'GET', may: 'offset length' },
  GET_BLOCK_LOCATIONS: { weight: 2, method: 'GET', may: 'offset length' },
  GETECPOLICY: { weight: 1, method: 'GET' },
  GETSERVERDEFAULTS: { weight: 1, method: 'GET' },
  GETLINKTARGET: { weight: 1, method: 'GET' },
  CREATE: {
    weight: 16,
    method: 'PUT',
    may: 'overwrite permission unmaskedpermission replication blocksize buffersize createparent createflag noredirect',
  },
  MKDIRS: { weight: 10, method: 'PUT', may: 'permission unmaskedpermission' },
  CREATESYMLINK: { weight: 1, method: 'PUT', needs: 'destination', may: 'createparent' },
  RENAME: { weight: 6, method: 'PUT', needs: 'destination', may: 'renameoptions' },
  SETREPLICATION: { weight: 2, method: 'PUT', may: 'replication' },
  SETOWNER: { weight: 4, method: 'PUT', may: 'owner group' },
  SETPERMISSION: { weight: 4, method: 'PUT', may: 'permission' },
  SETTIMES: { weight: 2, method: 'PUT', may: 'modificationtime accesstime' },
  RENEWDELEGATIONTOKEN: { weight: 1, method: 'PUT', needs: 'token' },
  CANCELDELEGATIONTOKEN: { weight: 1, method: 'PUT', needs: 'token' },
  MODIFYACLENTRIES: { weight: 2, method: 'PUT', needs: 'aclspec' },
  REMOVEACLENTRIES: { weight: 1, method: 'PUT', needs: 'aclspec' },
  REMOVEDEFAULTACL: { weight: 1, method: 'PUT' },
  REMOVEACL: { weight: 1, method: 'PUT' },
  SETACL: { weight: 2, method: 'PUT', needs: 'aclspec' },
  SETXATTR: { weight: 3, method: 'PUT', needs: 'xattr.name flag', may: 'xattr.value' },
  REMOVEXATTR: { weight: 1, method: 'PUT', needs: 'xattr.name' },
  ALLOWSNAPSHOT: { weight: 2, method: 'PUT' },
  DISALLOWSNAPSHOT: { weight: 1, method: 'PUT' },
  CREATESNAPSHOT: { weight: 3, method: 'PUT', needs: 'snapshotname' },
  RENAMESNAPSHOT: { weight: 1, method: 'PUT', needs: 'oldsnapshotname snapshotname' },
  SETSTORAGEPOLICY: { weight: 1, method: 'PUT', needs: 'storagepolicy' },
  SATISFYSTORAGEPOLICY: { weight: 1, method: 'PUT' },
  ENABLEECPOLICY: { weight: 1, method: 'PUT', needs: 'ecpolicy' },
  DISABLEECPOLICY: { weight: 1, method: 'PUT', needs: 'ecpolicy' },
  SETECPOLICY: { weight: 1, method: 'PUT', needs: 'ecpolicy' },
  SETQUOTA: { weight: 2, method: 'PUT', needs: 'namespacequota storagespacequota' },
  SETQUOTABYSTORAGETYPE: { weight: 1, method: 'PUT', needs: 'storagespacequota storagetype' },
  APPEND: { weight: 5, method: 'POST', may: 'buffersize noredirect' },
  CONCAT: { weight: 2, method: 'POST', needs: 'sources' },
  TRUNCATE: { weight: 2, method: 'POST', needs: 'newlength' },
  UNSETSTORAGEPOLICY: { weight: 1, method: 'POST' },
  UNSETECPOLICY: { weight: 1, method: 'POST' },
  DELETE: { weight: 5, method: 'DELETE', may: 'recursive' },
  DELETESNAPSHOT: { weight: 2, method: 'DELETE', needs: 'snapshotname' },
  NULL: { weight: 1, method: 'GET' },
  NONSENSE: { weight: 1, method: 'PUT' },
};

export class RandomRequests {
  readonly #random: SeededRandom;
  readonly #bag = Object.entries(OPERATIONS).flatMap(([name, { weight }]) =>
    Array.from({ length: weight }, () => name),
  );

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  #of<T>(list: readonly T[]): T {
    return list[this.#random.below(list.length)]!;
  }

  /** Once in so many times. */
  #seldom(times: number): boolean {
    return this.#random.below(times) === 0;
  }

  #path(): string {
    if (this.#seldom(15)) return this.#of(ODD_PATHS);
    return this.#seldom(40) ? '/' : this.#of(PATHS);
  }

  #parameter(name: string, isInCapitals: boolean): string {
    const [good, odd] = VALUES[name]!;
    const value = this.#seldom(12) && odd.length > 0 ? this.#of(odd) : this.#of(good);
    return `${isInCapitals ? name.toUpperCase() : name}=${value}`;
  }

  next(): WebRequest {
    const op = this.#of(this.#bag);
    const { method, needs = '', may = '' } = OPERATIONS[op]!;
    const names = [
      ...needs.split(' ').filter((name) => name !== '' && !this.#seldom(20)),
      ...may.split(' ').filter((name) => name !== '' && this.#seldom(3)),
      // One that is none of its business.
      ...(this.#seldom(15) ? [this.#of(Object.keys(VALUES))] : []),
    ];
    if (names.length > 0 && this.#seldom(25)) names.push(this.#of(names));
    // Of one name in two spellings Hadoop takes whichever its hash map gives first.
    const capitals = names.filter(() => this.#seldom(40));
    const query = [
      ...(this.#seldom(60) ? [] : [`op=${this.#seldom(10) ? op.toLowerCase() : op}`]),
      this.#seldom(20) ? this.#of(ODD_USERS) : this.#of(USERS),
      ...names.map((name) => this.#parameter(name, capitals.includes(name))),
    ];
    const target = `${this.#path()}?${query.filter(Boolean).join('&')}`;
    const asked = this.#seldom(50) ? this.#of(['GET', 'PUT', 'POST', 'DELETE']) : method;
    const body =
      op === 'CREATE' || op === 'APPEND' ? this.#of(['', 'some', 'more than that\n'.repeat(100)]) : undefined;
    return { method: asked, target, ...(body === undefined ? {} : { body }) };
  }
}
