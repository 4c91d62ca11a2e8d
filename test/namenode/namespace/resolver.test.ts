/** What is remembered of directories is never another tree than that of now. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { deletePath } from '../../../src/namenode/namespace/delete.js';
import { HadoopError } from '../../../src/namenode/namespace/errors.js';
import { mkdirs } from '../../../src/namenode/namespace/mkdirs.js';
import { resolve, type ResolvedPath } from '../../../src/namenode/namespace/path.js';
import { rename } from '../../../src/namenode/namespace/rename.js';
import { allowSnapshot, createSnapshot } from '../../../src/namenode/namespace/snapshots.js';
import { NO_RPC_IDS } from '../../../src/wire/edits/ops/writable.js';
import { createFile } from './new-file.js';
import { hdfs, newNamespace } from './new-namespace.js';

const [A, B] = ['a'.repeat(40), 'b'.repeat(40)];
const pathOf = (names: readonly string[]): string => `/${names.join('/')}`;
const plain = fc.array(fc.constantFrom(A, B), { minLength: 1, maxLength: 3 }).map(pathOf);
const any = fc.array(fc.constantFrom(A, B, A, B, '', '.snapshot', 's'), { maxLength: 4 }).map(pathOf);
const step = fc.tuple(fc.constantFrom('mkdirs', 'mkdirs', 'create', 'rename', 'delete', 'snapshot'), plain, plain);

const told = ({ inodes, ...rest }: ResolvedPath) => ({ ...rest, ids: inodes.map((inode) => inode?.id) });

test('whatever is made, moved and deleted between two looks', () => {
  fc.assert(
    fc.property(fc.array(step, { size: '+1' }), fc.array(fc.oneof(plain, any), { minLength: 8 }), (steps, looks) => {
      const { ns } = newNamespace();
      for (const [what, path, other] of steps) {
        try {
          if (what === 'mkdirs') mkdirs(ns, hdfs, path, 0o755, true);
          else if (what === 'create') createFile(ns, hdfs, path, 'c', 1);
          else if (what === 'rename') rename(ns, hdfs, path, other, NO_RPC_IDS);
          else if (what === 'delete') deletePath(ns, hdfs, path, true, NO_RPC_IDS);
          else {
            allowSnapshot(ns, hdfs, path);
            createSnapshot(ns, hdfs, path, 's', NO_RPC_IDS);
          }
        } catch (error) {
          if (!(error instanceof HadoopError)) throw error;
        }
        const anew = looks.map((look) => told(resolve(ns.root, look, (id) => ns.inode(id))));
        expect(looks.map((look) => told(ns.resolveUnchecked(look)))).toEqual(anew);
      }
    }),
    { numRuns: 40 },
  );
});
