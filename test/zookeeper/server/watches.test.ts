import { expect, test } from 'vitest';
import { writeAddWatchRequest } from '../../../src/wire/zookeeper/client/add-watch.js';
import { AddWatchMode, WatcherType } from '../../../src/wire/zookeeper/client/modes.js';
import { writeRemoveWatchesRequest } from '../../../src/wire/zookeeper/client/remove-watches.js';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { create, del, exists, get, set } from './requests.js';
import { TestClient } from './test-client.js';
import { testServer } from './test-server.js';

// ZOOKEEPER-4466: there it does.
test('a one-shot watch does not end a lasting one on the same path', async () => {
  const host = await testServer();
  const [watcher, writer] = [new TestClient(host), new TestClient(host)];
  await watcher.connect();
  await writer.connect();
  await writer.call(...create('/a'));
  const add = (mode: AddWatchMode) => watcher.call(Op.addWatch, (w) => writeAddWatchRequest(w, { path: '/a', mode }));
  const remove = (type: WatcherType) =>
    watcher.call(Op.removeWatches, (w) => writeRemoveWatchesRequest(w, { path: '/a', type }));

  await add(AddWatchMode.PERSISTENT);
  await add(AddWatchMode.PERSISTENT_RECURSIVE);
  await watcher.call(...get('/a', true));
  for (const data of ['1', '2']) await writer.call(...set('/a', data));
  expect(await watcher.events()).toEqual(['3 /a', '3 /a']);
  await writer.call(...create('/a/b'));
  await writer.call(...set('/a/b', 'x'));
  expect(await watcher.events()).toEqual(['1 /a/b', '3 /a/b']);

  await watcher.call(...exists('/a', true));
  expect((await remove(WatcherType.Data)).err).toBe(0);
  await writer.call(...set('/a', '3'));
  expect(await watcher.events()).toEqual(['3 /a']);
  // ZOOKEEPER-4471, 4472: a lasting one goes as such.
  for (const type of [WatcherType.Data, WatcherType.Children])
    expect((await remove(type)).err).toBe(ErrorCode.NOWATCHER);
  // ZooKeeper 3.8.4 does not know the watcher types of 3.9.
  for (const type of [WatcherType.Persistent, WatcherType.PersistentRecursive])
    expect((await remove(type)).err).toBe(ErrorCode.MARSHALLINGERROR);
  await writer.call(...set('/a', '4'));
  expect(await watcher.events()).toEqual(['3 /a']);
  expect((await remove(WatcherType.Any)).err).toBe(0);
  await writer.call(...del('/a/b'));
  expect(await watcher.events()).toEqual([]);
});
