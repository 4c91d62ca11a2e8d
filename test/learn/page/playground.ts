/** The playground's tests. page.live.test.ts runs them, so that they share its browser and its HTML. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { SeededRandom } from '../../../src/base/prng.js';
import { pictureOf } from '../../../src/dashboard/sim/picture.js';
import { SimSource } from '../../../src/dashboard/sim/source.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { clusterTexts } from '../../../src/learn/page/page.js';
import { fragmentOf, sceneOf } from '../../../src/learn/page/scene-link.js';
import { DEFAULT_SETTINGS } from '../../../src/learn/page/settings.js';
import { draftedOf } from '../../../src/learn/page/worker/cluster.js';
import { consoleOf } from '../../browser.js';
import { choose, click, DESKTOP, go, PHONE, POLL, press, settled, shows, textOf } from './browsing.js';

const TALL = { viewport: { ...DESKTOP.viewport, height: 1400 } };
const PAUSED = '#playground?version=2&seed=1&at=2000';
const COMMANDS = [
  'kill active',
  'pause active',
  'net isolate active-host',
  'haadmin -failover nn1 nn2',
  'kill zk-leader',
  'heal',
  'kill m2 --power-loss',
  'net loss m1 * 30%',
  'net delay m2 m3 50ms --jitter 20ms',
  'expire zkfc1',
  'restart jn1',
  'disk full jn2',
  'clock step m1 +90s',
  'writer start',
  'restart nn2',
  'net cut zkfc1 m3 --for 3s',
].map((line) => line.split(' '));

/** The ten scenes use each command at least once. */
function seededScene(seed) {
  const random = new SeededRandom(seed);
  const pick = (items) => items[random.below(items.length)];
  const commands = [COMMANDS[seed - 1], pick(COMMANDS), COMMANDS.at(-seed), ['heal']];
  const actions = commands.map((command, index) => ({ atMs: 2000 + 4000 * index + random.below(4000), command }));
  const sizes = { zookeepers: pick([1, 3, 5]), nameNodes: pick([2, 3]), dataNodes: random.below(4) };
  const settings = { ...DEFAULT_SETTINGS, ...sizes, seed, sessionTimeout: 4000 };
  return { settings, isWriting: seed % 2 === 1, actions, atMs: 20_000 };
}

async function inNode({ settings, isWriting, actions, atMs }) {
  const drafted = draftedOf(settings, await clusterTexts());
  const source = await SimSource.open({ drafted, seed: settings.seed, isWriting, actions, paused: true });
  await source.seek(atMs);
  const outcome = { digest: source.digest(), lock: pictureOf(source).lock?.zkfc ?? null };
  await source.stop();
  return outcome;
}

const inPage = async (page) => ({
  digest: await textOf(page, '.digest'),
  lock: await page.evaluate(`document.querySelector('.locked')?.dataset.id ?? null`),
});
const focused = (page) =>
  page.evaluate(`(({ name, dataset, className }) => name ?? dataset.id ?? className)(document.activeElement)`);
const hashOf = (page) => expect.poll(() => page.evaluate('location.hash'), POLL);

/** Playwright's `click` considers a straight SVG line invisible, because its box has no area. */
async function clickMiddle(page, selector) {
  const { x, y, width, height } = await page.locator(selector).evaluate((each) => each.getBoundingClientRect());
  await page.mouse.click(x + width / 2, y + height / 2);
  await settled(page);
}

/** `show(look, fragment)` opens the whole course until the test ends. */
export function playgroundTests(show) {
  async function open(fragment, look = TALL) {
    const page = await show(look, fragment);
    await settled(page);
    return page;
  }

  test.each([
    ['freeze', /nn1 is active, but frozen/, /Failover nn1 → nn2 +7\d(\.\d)? s/],
    ['isolate', /nn1 is active, but unreachable/, /Failover nn1 → nn2 +\d\d(\.\d)? s/],
    ['failover', /nn1 is the active/, /Failover nn1 → nn2 .*graceful/],
  ])('%s, skipped through', async (name, meanwhile, failover) => {
    const page = await open(PAUSED);
    await click(page, `[name=${name}]`);
    await shows(page, '.status', meanwhile);
    await click(page, '[name=skip]', '[name=toggle]');
    await shows(page, '.status', /^nn2 is the active NameNode/);
    await shows(page, '.screen', failover);
    expect(await textOf(page, '[data-id=nn1]')).toContain(name === 'failover' ? 'standby' : 'epoch 1');
  });

  test('the picture fills a projector, and the role that waits shows its timer in both languages', async () => {
    const projector = { viewport: { width: 1920, height: 1080 } };
    const page = await open('#playground?version=2&do=2000+pause+active&at=12500', projector);
    const { y, width, height } = await page.locator('.hosts').boundingBox();
    expect(y + height).toBeLessThan(1080);
    expect(width * height).toBeGreaterThan((1920 * 1080) / 2);
    await shows(page, '.countdown[data-role=zkfc1]', /^Health check: 3\d s leftha.health-monitor.rpc-timeout.ms$/);
    await page.keyboard.press('l');
    await shows(page, '.countdown[data-role=zkfc1]', /^健康检查：还剩 3\d s/);
    await shows(page, '.call[data-to=nn1]', '无应答');
  });

  test('ten seeded scenes have the same events in Node and in Chromium', { timeout: 600_000 }, async () => {
    const page = await open(PAUSED);
    const digests = new Set();
    for (let seed = 1; seed <= 10; seed++) {
      const scene = seededScene(seed);
      await go(page, fragmentOf(scene));
      const expected = await inNode(scene);
      await settled(page);
      expect(await inPage(page), fragmentOf(scene)).toEqual(expected);
      digests.add(expected.digest);
    }
    expect(digests.size).toBe(10);
    expect(await consoleOf(page)).toEqual([]);
  });

  test('rewinding restores the same screen, and the address reproduces the run', async () => {
    const page = await open(PAUSED);
    const screen = async () => [await textOf(page, '.picture'), await textOf(page, '.screen'), await inPage(page)];
    const at = async (atMs) => {
      await choose(page, 'time', atMs);
      await settled(page);
      return screen();
    };
    await click(page, '[name=kill]', '[name=skip]', '[name=heal]', '[name=forward]');
    const [during, before] = [await at(2500), await at(1500)];
    expect(before).not.toEqual(during);
    expect(await at(2500)).toEqual(during);
    await at(3000);
    expect(await at(2500)).toEqual(during);
    await hashOf(page).toMatch(/kill\+active&do=\d+\+heal\+--wait\+30&at=2500$/);
    expect(await inNode(sceneOf(await page.evaluate('location.hash')))).toEqual(during[2]);
    await click(page, '[name=undo]');
    await shows(page, '.status', /^nn1 is the active NameNode/);
    await hashOf(page).toBe(PAUSED);
  });

  test('a click breaks a role, a link or a host, and a second one repairs it', async () => {
    const page = await open('#playground?seed=1');
    for (const [id, target, tool, broken] of [
      ['jn3', '', 'kill', 'down'],
      ['zk1', '', 'pause', 'frozen'],
      ['dn1', '', 'isolate', 'isolated'],
      ['zkfc2-nn2', '', 'kill', 'link between zkfc2 and nn2, cut'],
      ['m3', ' .target', 'kill', 'host m3, isolated'],
    ]) {
      await click(page, `[value=${tool}]`);
      await clickMiddle(page, `[data-id=${id}]${target}`);
      await shows(page, `[data-id=${id}]`, broken);
      await clickMiddle(page, `[data-id=${id}]${target}`);
      await expect.poll(() => textOf(page, `[data-id=${id}]`), POLL).not.toContain(broken);
    }
    expect(await page.locator('.picture :is(.link, .host, .role).bad').count()).toBe(0);
  });

  test('the keyboard reaches the picture and the dashboard, and leaves them again', async () => {
    const page = await open('', { ...TALL, reducedMotion: 'reduce' });
    const tabTo = async (name) => {
      for (let count = 0; (await focused(page)) !== name; count++) {
        expect(count, name).toBeLessThan(30);
        await page.keyboard.press('Tab');
      }
    };
    await tabTo('nn1');
    await press(page, 'ArrowRight', 'Enter');
    await shows(page, '[data-id=nn2]', 'down');
    await press(page, 'l', 'l');
    expect(await focused(page)).toBe('nn2');
    await tabTo('terminal');
    await press(page, 'q', 'Escape', ...':sta', 'r', 'Tab');
    await shows(page, '.screen', /:start /);
    await press(page, ...'nn2', 'Enter');
    await shows(page, '[data-id=nn2]', 'standby');
    const keyframes = `document.getAnimations()
      .map(({ effect }) => effect.getKeyframes().map((each) => each.transform))`;
    expect((await page.evaluate(keyframes)).filter((places) => new Set(places).size > 1)).toEqual([]);
    await page.keyboard.press('4');
    await shows(page, '.screen', /SERVICE_HEALTHY|healthy/i);
    await page.keyboard.press('Tab');
    expect(await focused(page)).toBe('command');
    await page.keyboard.press('Enter');
    await shows(page, '.screen', /m1:9000 +active/);
    const unnamed = `[...document.querySelectorAll('.playground :is(button, input, select, [role=button])')]
      .filter((each) => !(each.ariaLabel || each.textContent || each.labels?.[0]?.textContent)).length`;
    expect(await page.evaluate(unnamed)).toBe(0);
  });

  test('nodes and timers can be changed, and the scene is downloaded as a drill of that cluster', async () => {
    const page = await open(PAUSED);
    await click(page, '[name=drill]');
    await shows(page, '.result', 'There is no action to save yet.');
    await page.click('.playground summary');
    for (const setting of Object.entries({ nameNodes: 3, checkTimeout: 2000, dumpTimeout: 0 }))
      await choose(page, ...setting);
    await click(page, '[name=apply]');
    await shows(page, '[data-id=nn3]', 'standby');
    await hashOf(page).toBe('#playground?version=2&seed=1&nameNodes=3&checkTimeout=2000&dumpTimeout=0');
    await click(page, '[name=freeze]', '[name=skip]');
    await shows(page, '.screen', /Failover nn1 → nn[23] +[789](\.\d+)? s/);
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, '[name=drill]')]);
    await shows(page, '.result', 'halab drill run playground.yaml');
    expect(parseDrill(readFileSync(await download.path(), 'utf8'), download.suggestedFilename())).toMatchObject({
      profile: 'production',
      topology: { zookeepers: 3, journalNodes: 3, nameNodes: 3, dataNodes: 3 },
      overrides: { hadoop: expect.arrayContaining([['ha.health-monitor.rpc-timeout.ms', '2000']]) },
    });
  });

  test('a bad fragment gets a message as text, and the playground still works', async () => {
    const markup = '<img src=x onerror=alert(1)>';
    const page = await open(`#playground?${'do=5000+heal&'.repeat(50_000)}`);
    await shows(page, '.alert', 'This link cannot be opened. It has 650012 characters, and the limit is 16000.');
    for (const [fragment, message] of [
      ['#playground?seed=-1', 'seed must be a whole number from 0 to'],
      ['#no-such-lesson/3', 'The page has no lesson or scene "no-such-lesson/3".'],
      [`#playground?${'do=5+heal&'.repeat(1001)}`, 'at most 1000 actions'],
      [`#playground?do=5000+${encodeURIComponent(markup)}`, `A simulation has no command ${markup}.`],
    ]) {
      await go(page, fragment);
      await shows(page, '.alert', message);
      await shows(page, '.status', /^nn1 is the active NameNode/);
    }
    await go(page, `#playground?do=2000+kill+${encodeURIComponent(markup)}&at=86000000`);
    await shows(page, '.status', /^Going to 86000/);
    await click(page, '[name=toggle]');
    expect(await textOf(page, '.actions')).toContain(markup);
    await go(page, '#playground?do=2000+kill+%1B%5B31m&at=3000');
    await shows(page, '.actions', "kill $'\\033[31m'");
    expect(await page.evaluate('document.images.length')).toBe(0);
    expect(await consoleOf(page)).toEqual([]);
  });

  test('the largest cluster fits a phone, in both languages', async () => {
    const page = await open(
      '#playground?version=2&zookeepers=5&journalNodes=5&nameNodes=5&do=2000+kill+nn1&at=9000',
      PHONE,
    );
    const outside = `[...document.querySelectorAll('.playground :is(svg text, button, input, p, .screen)')]
      .filter((each) => (({ left, right }) => left < 0 || right > innerWidth)(each.getBoundingClientRect()))
      .map((each) => each.textContent)`;
    for (const text of ['Kill the active NameNode', '杀死活动 NameNode']) {
      expect(await textOf(page, '[name=kill]')).toBe(text);
      expect(await page.evaluate(outside)).toEqual([]);
      await page.keyboard.press('l');
    }
  });

  test('its policy lets neither the page nor a worker make a request', async () => {
    const requests = [];
    const server = createServer(({ url }, response) => response.end(String(requests.push(url))));
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const attempt = (path) =>
      `fetch('http://127.0.0.1:${server.address().port}/${path}', { mode: 'no-cors' })
        .then(() => 'sent', () => 'refused')`;
    const script = JSON.stringify(`${attempt('worker')}.then((outcome) => postMessage(outcome))`);
    const inWorker = `new Promise((resolve) => {
      new Worker(URL.createObjectURL(new Blob([${script}]))).onmessage = ({ data }) => resolve(data);
    })`;
    const both = `Promise.all([${attempt('page')}, ${inWorker}])`;
    expect(await (await open(PAUSED)).evaluate(both)).toEqual(['refused', 'refused']);
    expect(requests).toEqual([]);
    expect(await (await show(DESKTOP, '', '<p>A page without a policy')).evaluate(both)).toEqual(['sent', 'sent']);
  });
}
