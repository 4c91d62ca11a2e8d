/** Reads a bounded part of the znode tree, level by level. It sets no watches. */
import { assert, hasCode } from '../../base/errors.js';
import type { ZooKeeperClient } from '../../zookeeper/client/client.js';
import type { Znode } from './inspection.js';

export const MAX_ZNODES = 400;
export const MAX_CHILDREN = 50;
/** The names of more children than this are too costly to fetch every second. */
const MAX_LISTED_CHILDREN = 10_000;
export const MAX_DATA_BYTES = 4096;

interface Visited extends Znode {
  readonly children: Znode[];
  readonly childPaths: readonly string[];
}

/**
 * Returns the root, with `budget` znodes at most besides those in `wanted` and their ancestors, which are always read.
 * Rejects with the client's error if the connection is lost.
 */
export async function readTree(client: ZooKeeperClient, wanted: readonly string[], budget: number): Promise<Znode> {
  const needed = new Set(wanted.flatMap(withAncestors));
  const root = await visit(client, '/', budget > 0);
  assert(root !== undefined, 'the root znode exists');
  let left = budget;
  for (let level = [root]; level.length > 0;) {
    const reads = level.map(async (parent) => {
      const extra = parent.childPaths.filter((path) => !needed.has(path)).slice(0, Math.min(MAX_CHILDREN, left));
      left -= extra.length;
      const paths = [...[...needed].filter((path) => parentOf(path) === parent.path), ...extra].sort();
      const visited = await Promise.all(paths.map((path) => visit(client, path, budget > 0)));
      const children = visited.filter((child) => child !== undefined);
      parent.children.push(...children);
      return children;
    });
    level = (await Promise.all(reads)).flat();
  }
  return root;
}

export function deniesAccess(znode: Znode): boolean {
  return znode.stat === undefined || znode.children.some(deniesAccess);
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

const withAncestors = (path: string): readonly string[] =>
  path === '/' ? [] : [path, ...withAncestors(parentOf(path))];

/** Undefined if the znode does not exist, or is deleted meanwhile. */
async function visit(client: ZooKeeperClient, path: string, list: boolean): Promise<Visited | undefined> {
  try {
    const stat = await client.exists(path);
    if (stat === undefined) return undefined;
    const isListed = list && stat.numChildren > 0 && stat.numChildren <= MAX_LISTED_CHILDREN;
    const [content, listing] = await Promise.all([
      stat.dataLength > MAX_DATA_BYTES ? undefined : client.getData(path),
      isListed ? client.getChildren(path) : undefined,
    ]);
    return {
      path,
      stat: content?.stat ?? stat,
      data: content && (content.data ?? Buffer.alloc(0)),
      children: [],
      childPaths: (listing?.children ?? []).map((name) => `${path === '/' ? '' : path}/${name}`).sort(),
    };
  } catch (error) {
    if (hasCode(error, 'NoNode')) return undefined;
    if (!hasCode(error, 'NoAuth')) throw error;
    return { path, stat: undefined, data: undefined, children: [], childPaths: [] };
  }
}
