/**
 * A session that does not wait for its answers. It works on a node of its own, so every answer is known beforehand: a
 * read sees all that the session asked for before it, and nothing that it asked for behind it. A watch is told of
 * the next change, once, and before that change is answered.
 */
import type { LabError } from '../../src/base/errors.js';
import { sleep, type Host } from '../../src/host/host.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { READ_ACL_UNSAFE } from '../../src/wire/zookeeper/data/acl.js';
import { Op } from '../../src/wire/zookeeper/op.js';
import type { ZooKeeperClient } from '../../src/zookeeper/client/client.js';

/** What is right of a session's node once all that was asked for is done. */
interface Model {
  readonly path: string;
  version: number;
  children: number;
  isWatched: boolean;
  /** How often the watcher is told; `told`: how often it has been so far. */
  toTell: number;
  told: number;
  readonly watcher: () => void;
}

/** The node is set so often. */
function changed<T>(model: Model, times: number, answer: Promise<T>): Promise<T | string> {
  model.version += times;
  if (model.isWatched) model.toTell++;
  model.isWatched = false;
  const { toTell } = model;
  return answer.then((value) => (model.told < toTell ? 'answered before its watch' : value));
}

/** Asks, and says what the answer has to be. */
type Ask = (client: ZooKeeperClient, model: Model) => readonly [answer: Promise<unknown>, right: unknown];

const ASKS: Record<string, Ask> = {
  sync: (client, { path }) => [client.sync(path), undefined],
  set: (client, model) => {
    const version = client.setData(model.path, null, model.version).then((stat) => stat.version);
    return [changed(model, 1, version), model.version];
  },
  watch: (client, model) => {
    model.isWatched = true;
    return [client.exists(model.path, model.watcher).then((stat) => stat?.version), model.version];
  },
  get: (client, { path, version }) => [client.getData(path).then(({ stat }) => stat.version), version],
  list: (client, { path, children }) => [client.getChildren(path).then((all) => all.children.length), children],
  'stale set': (client, { path, version }) => [client.setData(path, null, version + 1), 'BadVersion'],
  'forbidden set': (client, { path }) => [client.setData(`${path}-closed`, null), 'NoAuth'],
  ephemeral: (client, model) => {
    const path = `${model.path}/${model.children++}`;
    return [client.create(path, null, { mode: CreateMode.EPHEMERAL }), path];
  },
  multi: (client, model) => {
    const set = { op: Op.setData, request: { path: model.path, data: null, version: -1 } } as const;
    const parts = client.multi([set, set]).then(({ length }) => length);
    return [changed(model, 2, parts), 2];
  },
};

/** Makes `path`, works on it, and closes the session. Gives back what was answered wrongly. */
export async function pipelined({ random, clock }: Host, client: ZooKeeperClient, path: string): Promise<string[]> {
  await client.create(path, null);
  await client.create(`${path}-closed`, null, { acl: READ_ACL_UNSAFE });
  const watcher = (): void => void model.told++;
  const model: Model = { path, version: 0, children: 0, isWatched: false, toTell: 0, told: 0, watcher };
  const asks = Object.entries(ASKS);
  const wrong: string[] = [];
  const answers: Promise<void>[] = [];
  for (let n = 0; n < 120; n++) {
    const [name, ask] = asks[random.below(asks.length)]!;
    const [answer, right] = ask(client, model);
    const judge = (got: unknown): void => {
      if (got !== right) wrong.push(`${path}, request ${n} (${name}): ${String(got)}, not ${String(right)}`);
    };
    answers.push(answer.then(judge, (error: LabError) => judge(error.code)));
    if (random.below(6) === 0) await sleep(clock, 4 * random.unit());
    if (random.below(20) === 0) await answers[n];
  }
  await Promise.all([...answers, client.close()]);
  if (model.told !== model.toTell) wrong.push(`${path}: its watcher was told ${model.told} times, not ${model.toTell}`);
  return wrong;
}
