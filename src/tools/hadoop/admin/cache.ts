/**
 * `hdfs cacheadmin`: pools and directives as the namespace keeps them. Mirrors org.apache.hadoop.hdfs.tools.CacheAdmin.
 */
import { modeText } from '../../../base/mode-text.js';
import type {
  CacheDirectiveEntryProto,
  CacheDirectiveInfoProto,
  CachePoolInfoProto,
} from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import { popFlag, popValue, popWord } from '../fs-shell/command.js';
import { LineFault } from '../fs-shell/fault.js';
import { tableListing, type TableColumn } from '../table-listing.js';
import { pretty, type AdminTool, type AdminWorld } from './admin-tool.js';
import { durationText, expiryText, NEVER, relativeTime, TimeFault } from './cache-times.js';
import { CACHE } from './help.js';

const UNLIMITED = 2n ** 63n - 1n;
const FORCE = 1;

function numberOf(text: string, radix = 10): number {
  const value = Number.parseInt(text, radix);
  if (!(radix === 8 ? /^[+-]?[0-7]+$/ : /^[+-]?[0-9]+$/).test(text))
    throw new LineFault(
      `For input string: "${text}"${radix === 10 ? '' : ` under radix ${radix}`}`,
      'NumberFormatException',
    );
  return value;
}

/** A time in words, or undefined and what is wrong with it told. */
function ttl(name: string, words: string[], { err }: AdminWorld): { readonly ms?: bigint } | undefined {
  const text = popValue(name === 'ttl' ? '-ttl' : '-maxTtl', words);
  if (text === undefined) return {};
  try {
    return { ms: text.toLowerCase() === 'never' ? NEVER : relativeTime(text) };
  } catch (error) {
    if (!(error instanceof TimeFault)) throw error;
    err(`Error while parsing ${name} value: ${error.message}`);
    return undefined;
  }
}

function leftOver(name: string, words: readonly string[], { err }: AdminWorld, all = false): boolean {
  if (words.length === 0) return false;
  err(all ? `Can't understand arguments: ${words.join(' ')}` : `Can't understand argument: ${words[0]}`);
  if (name !== '') err(`Usage is [${name} ${CACHE[name as keyof typeof CACHE].usage}]\n`);
  return true;
}

async function directives(filter: CacheDirectiveInfoProto, { call }: AdminWorld): Promise<CacheDirectiveEntryProto[]> {
  const found: CacheDirectiveEntryProto[] = [];
  for (let [prevId, more] = [0n, true]; more;) {
    const { elements, hasMore } = await call('listCacheDirectives', { prevId, filter });
    found.push(...elements);
    [prevId, more] = [elements.at(-1)?.info.id ?? prevId, hasMore && elements.length > 0];
  }
  return found;
}

/** What -addPool and -modifyPool may say, in the order in which it is told. */
function poolInfo(
  words: string[],
  world: AdminWorld,
): { info: Partial<CachePoolInfoProto>; said: string[] } | undefined {
  const [ownerName, groupName, mode] = [popValue('-owner', words), popValue('-group', words), popValue('-mode', words)];
  const limit = popValue('-limit', words);
  const replication = popValue('-defaultReplication', words);
  const typedTtl = words[words.indexOf('-maxTtl') + 1];
  const maxTtl = ttl('maxTtl', words, world);
  if (maxTtl === undefined) return undefined;
  const bytes =
    limit === undefined ? undefined : limit.toLowerCase() === 'unlimited' ? UNLIMITED : BigInt(numberOf(limit));
  const info = {
    ...(ownerName === undefined ? {} : { ownerName }),
    ...(groupName === undefined ? {} : { groupName }),
    ...(mode === undefined ? {} : { mode: numberOf(mode, 8) }),
    ...(bytes === undefined ? {} : { limit: bytes }),
    ...(replication === undefined ? {} : { defaultReplication: numberOf(replication) }),
    ...(maxTtl.ms === undefined ? {} : { maxRelativeExpiry: maxTtl.ms }),
  };
  const said = [
    ...(ownerName === undefined ? [] : [`owner name ${ownerName}`]),
    ...(groupName === undefined ? [] : [`group name ${groupName}`]),
    ...(mode === undefined ? [] : [`mode ${modeText(numberOf(mode, 8))}`]),
    ...(bytes === undefined ? [] : [`limit ${bytes}`]),
    ...(replication === undefined ? [] : [`replication ${numberOf(replication)}`]),
    ...(maxTtl.ms === undefined ? [] : [`max time-to-live ${typedTtl}`]),
  ];
  return { info, said };
}

/** -addDirective and -modifyDirective beyond path and pool. */
function directiveParts(words: string[], world: AdminWorld): Partial<CacheDirectiveInfoProto> | undefined {
  const replication = popValue('-replication', words);
  const time = ttl('ttl', words, world);
  if (time === undefined) return undefined;
  return {
    ...(replication === undefined ? {} : { replication: numberOf(replication) }),
    ...(time.ms === undefined ? {} : { expiration: { millis: time.ms, isRelative: true } }),
  };
}

export const cacheAdmin: AdminTool = {
  name: 'cacheadmin',
  help: CACHE,
  commands: {
    async '-addDirective'(words, world) {
      const path = popValue('-path', words);
      const pool = path === undefined ? undefined : popValue('-pool', words);
      if (path === undefined || pool === undefined) {
        world.err(`You must specify a ${path === undefined ? 'path with -path' : 'pool name with -pool'}.`);
        return 1;
      }
      const cacheFlags = popFlag('-force', words) ? FORCE : 0;
      const parts = directiveParts(words, world);
      if (parts === undefined || leftOver('', words, world)) return 1;
      const info = { path: world.pathOf(path), pool, ...parts };
      const { id } = await world.call('addCacheDirective', { info, cacheFlags }, { path });
      world.out(`Added cache directive ${id}`);
      return 0;
    },
    async '-modifyDirective'(words, world) {
      const id = popValue('-id', words);
      if (id === undefined) {
        world.err('You must specify a directive ID with -id.');
        return 1;
      }
      const path = popValue('-path', words);
      const cacheFlags = popFlag('-force', words) ? FORCE : 0;
      const pool = popValue('-pool', words);
      const parts = directiveParts(words, world);
      if (parts === undefined || leftOver('-modifyDirective', words, world)) return 1;
      const info = {
        ...(path === undefined ? {} : { path: world.pathOf(path) }),
        ...(pool === undefined ? {} : { pool }),
        ...parts,
      };
      if (Object.keys(info).length === 0) {
        world.err('No modifications were specified.');
        return 1;
      }
      await world.call('modifyCacheDirective', { info: { id: BigInt(numberOf(id)), ...info }, cacheFlags });
      world.out(`Modified cache directive ${id}`);
      return 0;
    },
    async '-listDirectives'(words, world) {
      const [path, pool] = [popValue('-path', words), popValue('-pool', words)];
      const stats = popFlag('-stats', words);
      const id = popValue('-id', words);
      if (leftOver('', words, world)) return 1;
      const found = await directives(
        {
          ...(path === undefined ? {} : { path: world.pathOf(path) }),
          ...(pool === undefined ? {} : { pool }),
          ...(id === undefined ? {} : { id: BigInt(numberOf(id)) }),
        },
        world,
      );
      const right = (title: string): TableColumn => ({ title, right: true });
      const columns = [right('ID'), { title: 'POOL' }, right('REPL'), { title: 'EXPIRY' }, { title: 'PATH' }];
      if (stats) columns.push(...['BYTES_NEEDED', 'BYTES_CACHED', 'FILES_NEEDED', 'FILES_CACHED'].map(right));
      const rows = found.map(({ info, stats: of }) => [
        String(info.id),
        info.pool ?? '',
        String(info.replication),
        expiryText(info.expiration),
        info.path ?? '',
        ...(stats ? [of.bytesNeeded, of.bytesCached, of.filesNeeded, of.filesCached].map(String) : []),
      ]);
      world.out(`Found ${rows.length} entr${rows.length === 1 ? 'y' : 'ies'}`);
      if (rows.length > 0) world.out(tableListing(columns, rows).replace(/\n$/, ''));
      return 0;
    },
    async '-removeDirective'(words, world) {
      const typed = popWord(words);
      const wrong =
        typed === undefined
          ? 'You must specify a directive ID to remove.'
          : !/^[+-]?\d+$/.test(typed)
            ? `Invalid directive ID ${typed}: expected a numeric value.`
            : BigInt(typed) <= 0n
              ? `Invalid directive ID ${typed}: ids must be greater than 0.`
              : undefined;
      if (wrong !== undefined) world.err(wrong);
      if (wrong !== undefined || leftOver('-removeDirective', words, world)) return 1;
      await world.call('removeCacheDirective', { id: BigInt(typed!) });
      world.out(`Removed cached directive ${typed}`);
      return 0;
    },
    async '-removeDirectives'(words, world) {
      const path = popValue('-path', words);
      if (path === undefined) world.err('You must specify a path with -path.');
      if (path === undefined || leftOver('-removeDirectives', words, world)) return 1;
      let code = 0;
      for (const { info } of await directives({ path: world.pathOf(path) }, world)) {
        try {
          await world.call('removeCacheDirective', { id: info.id! });
          world.out(`Removed cache directive ${info.id}`);
        } catch (error) {
          world.err(pretty(error));
          code = 2;
        }
      }
      if (code === 0) world.out(`Removed every cache directive with path ${path}`);
      return code;
    },
    async '-addPool'(words, world) {
      const poolName = popWord(words);
      if (poolName === undefined) {
        world.err('You must specify a name when creating a cache pool.');
        return 1;
      }
      const parts = poolInfo(words, world);
      if (parts === undefined || leftOver('-addPool', words, world, true)) return 1;
      await world.call('addCachePool', { info: { poolName, ...parts.info } });
      world.out(`Successfully added cache pool ${poolName}.`);
      return 0;
    },
    async '-modifyPool'(words, world) {
      const parts = poolInfo(words, world);
      if (parts === undefined) return 1;
      const poolName = popWord(words);
      if (poolName === undefined) world.err('You must specify a name when creating a cache pool.');
      if (poolName === undefined || leftOver('-modifyPool', words, world, true)) return 1;
      if (parts.said.length === 0) {
        world.err('You must specify at least one attribute to change in the cache pool.');
        return 1;
      }
      await world.call('modifyCachePool', { info: { poolName, ...parts.info } });
      world.out(`Successfully modified cache pool ${poolName} to have ${parts.said.join(' and ')}`);
      return 0;
    },
    async '-removePool'(words, world) {
      const poolName = popWord(words);
      if (poolName === undefined) world.err('You must specify a name when deleting a cache pool.');
      if (poolName === undefined || leftOver('-removePool', words, world, true)) return 1;
      await world.call('removeCachePool', { poolName });
      world.out(`Successfully removed cache pool ${poolName}.`);
      return 0;
    },
    async '-listPools'(words, world) {
      const wanted = popWord(words);
      const stats = popFlag('-stats', words);
      if (leftOver('-listPools', words, world, true)) return 1;
      const rows: string[][] = [];
      for (let [prevPoolName, more] = ['', true]; more;) {
        const { entries, hasMore } = await world.call('listCachePools', { prevPoolName });
        for (const { info, stats: of } of entries) {
          if (wanted !== undefined && info.poolName !== wanted) continue;
          rows.push([
            info.poolName ?? '',
            info.ownerName ?? '',
            info.groupName ?? '',
            modeText(info.mode ?? 0),
            info.limit === UNLIMITED ? 'unlimited' : String(info.limit),
            info.maxRelativeExpiry === NEVER ? 'never' : durationText(info.maxRelativeExpiry ?? 0n),
            String(info.defaultReplication ?? 1),
            ...(stats
              ? [of.bytesNeeded, of.bytesCached, of.bytesOverlimit, of.filesNeeded, of.filesCached].map(String)
              : []),
          ]);
        }
        [prevPoolName, more] = [entries.at(-1)?.info.poolName ?? prevPoolName, hasMore && entries.length > 0];
      }
      const right = (title: string): TableColumn => ({ title, right: true });
      const columns = [
        ...['NAME', 'OWNER', 'GROUP', 'MODE'].map((title): TableColumn => ({ title })),
        ...['LIMIT', 'MAXTTL', 'DEFAULT_REPLICATION'].map(right),
        ...(stats
          ? ['BYTES_NEEDED', 'BYTES_CACHED', 'BYTES_OVERLIMIT', 'FILES_NEEDED', 'FILES_CACHED'].map(right)
          : []),
      ];
      world.out(`Found ${rows.length} result${rows.length === 1 ? '' : 's'}.`);
      if (rows.length > 0) world.out(tableListing(columns, rows).replace(/\n$/, ''));
      return 0;
    },
  },
};
