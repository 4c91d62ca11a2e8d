import { expect, test } from 'vitest';
import { HADOOP_NAMES } from '../../../src/config/hadoop/names.js';
import { storageKeyOf } from '../../../src/config/hadoop/storage-keys.js';

test.for([
  ['dfs.name.dir', 'dfs.namenode.name.dir'],
  ['dfs.namenode.name.dir.research.nn1', 'dfs.namenode.name.dir'],
  ['dfs.journalnode.edits.dir.permanent', 'dfs.journalnode.edits.dir'],
  ['dfs.namenode.edits.dir.required', 'dfs.namenode.edits.dir.required'],
])('%s is %s', ([key, name]) => expect(storageKeyOf(key)?.name).toBe(name));

test("of Hadoop's keys, the table has every directory of a daemon, and no setting about one", () => {
  const directories = /^(dfs\.(name|data|journal)|fs\.checkpoint|hadoop\.tmp).*\.(dir|dir\.required|checked\.volumes)$/;
  expect([...HADOOP_NAMES].filter((key) => directories.test(key) !== (storageKeyOf(key) !== undefined))).toEqual([]);
});
