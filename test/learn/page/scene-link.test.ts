/** Playground scenes as URL fragments, and the clusters that their settings describe. */
import { expect, onTestFinished, test } from 'vitest';
import { pictureOf } from '../../../src/dashboard/sim/picture.js';
import { SimSource } from '../../../src/dashboard/sim/source.js';
import { clusterTexts } from '../../../src/learn/page/page.js';
import { DEFAULT_SCENE, FragmentError, fragmentOf, sceneOf } from '../../../src/learn/page/scene-link.js';
import { DEFAULT_SETTINGS, SETTING_NAMES, SETTINGS } from '../../../src/learn/page/settings.js';
import { draftedOf } from '../../../src/learn/page/worker/cluster.js';
import { Playground } from '../../../src/learn/page/worker/playground.js';

test('a link of this release keeps its meaning', () => {
  const timers = 'tickTime=500&sessionTimeout=2000&checkInterval=200&checkTimeout=3000&dumpTimeout=0&fenceTimeout=900';
  const counts = 'zookeepers=5&journalNodes=1&nameNodes=3&dataNodes=0';
  expect(sceneOf(`#playground?seed=7&${counts}&${timers}&do=9000+net+delay+m1+*+200ms&at=12000`)).toEqual({
    settings: {
      seed: 7,
      zookeepers: 5,
      journalNodes: 1,
      nameNodes: 3,
      dataNodes: 0,
      tickTime: 500,
      sessionTimeout: 2000,
      checkInterval: 200,
      checkTimeout: 3000,
      dumpTimeout: 0,
      fenceTimeout: 900,
    },
    isWriting: false,
    actions: [{ atMs: 9000, command: ['net', 'delay', 'm1', '*', '200ms'] }],
    atMs: 12000,
  });
  expect(sceneOf('#playground')).toEqual(DEFAULT_SCENE);
});

test('a link is written with its version, and one without a version has version 1', () => {
  expect(fragmentOf(DEFAULT_SCENE)).toBe('#playground?version=2&seed=1');
  expect(sceneOf('#playground?version=1&seed=7&do=5+heal')).toEqual(sceneOf('#playground?seed=7&do=5+heal'));
  expect(sceneOf('#playground?do=5+hdfs+version').actions).toEqual([{ atMs: 5, command: ['hdfs', 'version'] }]);
});

test.each([
  ['version=1&seed=1&do=3000+kill+active&at=6000', false],
  ['version=1&seed=1&do=1500+writer+start&do=3000+kill+active&at=6000', false],
  ['version=2&seed=1&do=3000+kill+active&at=6000', true],
])('%s opens as its own run, and is shared unchanged', async (query, isWriting) => {
  const scene = sceneOf(`#playground?${query}`);
  expect(fragmentOf(scene)).toBe(`#playground?${query}`);
  const texts = await clusterTexts();
  const view = await new Promise((resolve, reject) => {
    const report = ({ view }) => view?.picture.time.atMs === scene.atMs && resolve(view);
    Playground.open({ type: 'open', scene, texts, size: { width: 80, height: 24 } }, report, reject).catch(reject);
  });
  const drafted = draftedOf(scene.settings, texts);
  const source = await SimSource.open({ drafted, seed: 1, actions: scene.actions, paused: true, isWriting });
  onTestFinished(() => source.stop());
  expect(pictureOf(source).writer?.contacts).toEqual(isWriting ? { nn1: 'acknowledged' } : undefined);
  await source.seek(scene.atMs);
  expect(view.digest).toBe(source.digest());
});

const refusalWith = (en: string, zh: string) =>
  expect.objectContaining({ text: { en: expect.stringContaining(en), zh: expect.stringContaining(zh) } });

test.each([
  'version=3&seed=1',
  'novelty=1&seed=x&version=3',
  'version=1&version=3',
  `version=3&${'do=5+heal&'.repeat(2000)}`,
])('a link of a newer version is refused as newer, whatever else it contains (%#)', (query) => {
  expect(() => sceneOf(`#playground?${query}`)).toThrow(
    refusalWith('newer release of halab (format version 3; this page reads up to 2)', '格式版本为 3，本页最高支持 2'),
  );
});

test.each(['', '=', '=0', '=-1', '=1.5', '=2x', '=1e3', `=${'9'.repeat(400)}`])(
  'a damaged version is refused as damaged (%#)',
  (value) => {
    expect(() => sceneOf(`#playground?version${value}&seed=1`)).toThrow(
      refusalWith(`is damaged: expected a number such as 2, but found "${value.slice(1, 61)}`, '版本号已损坏'),
    );
  },
);

test('a time between two milliseconds survives the address bar exactly', () => {
  const scene = { ...DEFAULT_SCENE, atMs: 73_000 + Math.PI };
  expect(sceneOf(fragmentOf(scene))).toEqual(scene);
});

test('any words survive the address bar', () => {
  const ascii = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code));
  const scene = { ...DEFAULT_SCENE, actions: [{ atMs: 5, command: ['kill', '', '%41', '节点😀', ...ascii] }] };
  expect(sceneOf(new URL(fragmentOf(scene), 'file:///course.html').hash)).toEqual(scene);
});

test.each([
  ['seed=x', 'seed must be a whole number from 0 to 2147483647, but is "x".'],
  ['nameNodes=1', 'nameNodes must be a whole number from 2 to 5'],
  ['tickTime=1e3', 'tickTime must be a whole number from 100 to 10000'],
  ['at=99999999999', 'at must be a number from 0 to 86399999'],
  ['at=1e3', 'at must be a number'],
  ['at=5.', 'at must be a number'],
  ['constructor=1', 'There is no setting "constructor".'],
  ['do=5', '"5" is not a time and a command'],
  ['do=5+kill+%E0', '"5+kill+%E0" is not a time and a command'],
  ['do=9+heal&do=5+heal', 'do must be a whole number from 9 to'],
  ['do=5+heal&'.repeat(2000), 'It has 20012 characters, and the limit is 16000.'],
])('a bad fragment is refused (%#)', (query, message) => {
  expect(() => sceneOf(`#playground?${query}`)).toThrow(FragmentError);
  expect(() => sceneOf(`#playground?${query}`)).toThrow(message);
});

test("each timer starts at the default cluster's value, and reaches the configuration", async () => {
  const texts = await clusterTexts();
  const valueIn = async (settings, name) => {
    const { cluster, zooConfig } = draftedOf(settings, texts);
    return name === 'tickTime' ? (await zooConfig('m1', 1)).tickTimeMs : cluster.conf.getInt(SETTINGS[name].key);
  };
  for (const name of SETTING_NAMES.filter((each) => SETTINGS[each].key !== undefined)) {
    expect(await valueIn(DEFAULT_SETTINGS, name), name).toBe(SETTINGS[name].initial);
    expect(await valueIn({ ...DEFAULT_SETTINGS, [name]: 1234 }, name), name).toBe(1234);
  }
});
