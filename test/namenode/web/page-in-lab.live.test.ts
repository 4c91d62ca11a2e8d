/** The Web UI of a lab in Chromium, while its daemons are frozen and killed. */
import { readFileSync } from 'node:fs';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type RunningLab, startLab } from '../../../src/index.js';
import { chromium, launch, openUrl } from '../../browser.js';

const NAMES = ['100%.txt', 'ts=06%3A00', '%2F%25', 'a#b?c=d&e', ' two  spaces ', 'a+b;c\\d', '数据.txt'];
const PHONE = { viewport: { width: 390, height: 844 } };

describe.skipIf(chromium === undefined)('in Chromium (skipped where it is not installed)', () => {
  let browser: Browser;
  let lab: RunningLab;
  let active: string;

  const urlOf = (id: string): string => lab.endpoints.nameNodes.find((node) => node.id === id)?.webhdfs ?? '';
  const encoded = (path: string): string => path.split('/').map(encodeURIComponent).join('/');

  async function create(path: string, query = ''): Promise<void> {
    const url = `${urlOf(active)}/webhdfs/v1${encoded(path)}?op=CREATE&user.name=owner${query}`;
    expect((await fetch(url, { method: 'PUT', body: `in ${path}` })).status).toBe(201);
  }

  beforeAll(async () => {
    // Without automatic failover, a frozen active stays the active, so the tests can share the lab.
    const config = { 'dfs.ha.automatic-failover.enabled': false, 'dfs.ls.limit': 8 };
    lab = await startLab({ config, env: { PATH: process.env.PATH, HADOOP_USER_NAME: 'owner' }, timeout: '4m' });
    active = await lab.waitForActive();
    browser = await launch();
    return async () => {
      await browser.close();
      await lab.stop();
    };
  });

  async function open(fragment: string, options: BrowserContextOptions = {}, id = active): Promise<Page> {
    const page = await openUrl(browser, `${urlOf(id)}/${fragment}`, options);
    onTestFinished(() => page.close());
    return page;
  }
  const textOf = (page: Page, selector: string) =>
    expect.poll(async () => (await page.locator(selector).allInnerTexts()).join('|').replace(/\s+/g, ' '));
  const tableOf = (title: string): string => `section:has(> h2:text-is("${title}")) tbody`;

  async function download(page: Page): Promise<string> {
    const [saved] = await Promise.all([page.waitForEvent('download'), page.click('text=Download')]);
    return readFileSync(await saved.path(), 'utf8');
  }

  test('every name opens from its link and from the form, and downloads', async () => {
    for (const name of NAMES) await create(`/odd %41/${name}`);
    const page = await open(`#browse${encoded('/odd %41')}`);
    await textOf(page, 'tbody').toContain('100%.txt');
    for (const name of NAMES) {
      const path = `/odd %41/${name}`;
      await page.click(`tbody a[href="#browse${encoded(path)}"]`);
      await textOf(page, 'main').toContain('Replicas on');
      expect(await page.inputValue('[name=path]')).toBe(path);
      expect(await download(page)).toBe(`in ${path}`);
      await page.click('[name=path]');
      await page.fill('[name=path]', '/odd %41');
      await page.keyboard.press('Enter');
      await textOf(page, 'tbody').toContain('100%.txt');
    }
    await page.fill('[name=path]', '/odd %41/ two  spaces ');
    await page.keyboard.press('Enter');
    await textOf(page, 'main').toContain('Replicas on');
  });

  test('a percent sign that was typed into the address bar is part of the name', async () => {
    await create('/typed/100% ü.txt');
    await textOf(await open('explorer.html#/typed/100% ü.txt'), 'main').toContain('Replicas on');
  });

  test('a refresh keeps the selection, the focus and what was typed', async () => {
    await create('/kept/m-selected');
    const selection = (page: Page) => page.evaluate('getSelection().toString()');
    const overview = await open('');
    await overview.focus('main a');
    await overview.locator('dd', { hasText: /^BP-/ }).selectText();
    const selected = await selection(overview);
    const files = await open('#browse/kept');
    await files.locator('tbody a').selectText();
    const form = await open('#browse/kept');
    await form.fill('[name=path]', '/half typed');
    const count = 'dt:text-is("Files and directories") + dd';
    const before = await overview.innerText(count);

    await create('/kept/a-earlier');
    await textOf(overview, count).not.toBe(before);
    expect([await selection(overview), await overview.locator('main a:focus').count()]).toEqual([selected, 1]);
    await textOf(files, 'tbody a').toBe('a-earlier|m-selected');
    expect(await selection(files)).toBe('m-selected');
    await textOf(form, 'tbody a').toBe('a-earlier|m-selected');
    expect(await form.inputValue('[name=path]:focus')).toBe('/half typed');
  });

  test('a long directory is shown in parts', async () => {
    const names = Array.from({ length: 9 }, (_, index) => `f${index}`);
    for (const name of names) await create(`/long/${name}`);
    const page = await open('#browse/long');
    await textOf(page, 'main').toContain('1 more entry');
    await page.click('text=Show more');
    await textOf(page, 'tbody a').toBe(names.join('|'));
  });

  test('a phone shows names and states without scrolling sideways', async () => {
    await create(`/phone/part-${'0123456789'.repeat(8)}.parquet`);
    for (const [fragment, selector] of [
      ['#browse/phone', 'tbody a'],
      ['#overview', 'tbody .good'],
      ['#datanodes', 'tbody .good'],
    ] as const) {
      const page = await open(fragment, PHONE);
      const box = await page.locator(selector).first().boundingBox();
      expect((box?.x ?? Infinity) + (box?.width ?? 0), fragment).toBeLessThan(390);
      expect(await page.evaluate('document.documentElement.scrollWidth'), fragment).toBe(390);
    }
  });

  test('a download that the NameNode refuses says why', async () => {
    await create('/refused');
    const page = await open('#browse/refused');
    await textOf(page, 'main').toContain('Replicas on');
    await page.route(/op=OPEN/, async (route) => {
      await fetch(`${urlOf(active)}/webhdfs/v1/refused?op=SETPERMISSION&permission=600&user.name=owner`, {
        method: 'PUT',
      });
      await route.continue();
    });
    await page.click('text=Download');
    await textOf(page, '[role=alert]').toMatch(/^The download failed\. .*Permission denied/);
  });

  describe.each([
    ['pause', 'resume'],
    ['kill', 'start'],
  ] as const)('after %s', (fault, repair) => {
    /** Returns the repair, which also runs if the test fails. */
    async function inject(target: string): Promise<() => Promise<unknown>> {
      await lab[fault](target);
      let repaired: Promise<unknown> | undefined;
      const undo = () => (repaired ??= lab[repair](target));
      onTestFinished(async () => void (await undo()));
      return undo;
    }

    test('of a NameNode, no tab shows its state, until it answers again', async () => {
      const standby = active === 'nn1' ? 'nn2' : 'nn1';
      const tabs = ['#overview', '#datanodes', '#startup', '#browse/'];
      const pages = await Promise.all(tabs.map((tab) => open(tab, {}, standby)));
      for (const page of pages) await textOf(page, '#state').toBe('standby');
      const undo = await inject(standby);
      for (const page of pages) {
        await textOf(page, '#state').toBe('no answer');
        await textOf(page, 'main').toContain('The NameNode does not answer');
        expect(await page.locator('.good, table, dl').count()).toBe(0);
      }
      await undo();
      for (const page of pages) await textOf(page, '#state').toBe('standby');
    });

    test('of a DataNode, it is not in service, and a download avoids it or fails visibly', async () => {
      await lab.waitForActive();
      await create(`/${fault}/three`);
      await create(`/${fault}/one`, '&replication=1');
      const [nodes, overview] = [await open('#datanodes'), await open('#overview')];
      const [one, three] = [await open(`#browse/${fault}/one`), await open(`#browse/${fault}/three`)];
      await textOf(nodes, 'tbody .good').toBe('In Service|In Service|In Service');
      const [holder = ''] = (await one.innerText('tbody td:last-child')).split(' ');
      const undo = await inject(`dn${/\d/.exec(holder)?.[0]}`);
      await textOf(nodes, 'tbody .bad').toBe('no answer');
      await textOf(nodes, 'tbody .good').toBe('In Service|In Service');
      await textOf(overview, 'main').toContain('2 DataNodes live, 1 not answering, 0 dead');
      await textOf(three, 'tbody .bad').toBe(`${holder} (no answer)`);
      expect(await download(three)).toBe(`in /${fault}/three`);
      await textOf(one, 'tbody .bad').toBe(`${holder} (no answer)`);
      await one.click('text=Download');
      await textOf(one, '[role=alert]').toMatch(/^The download failed\. /);
      await undo();
      await textOf(nodes, 'tbody .good').toBe('In Service|In Service|In Service');
    });

    test('of a JournalNode, it is not in sync, with or without a write', async () => {
      const page = await open('');
      const target = fault === 'pause' ? 2 : 3;
      const state = `${tableOf('Journal')} tr:nth-child(${target}) td:nth-child(2)`;
      await textOf(page, state).toBe('in sync');
      const undo = await inject(`jn${target}`);
      await textOf(page, state).toBe('no answer');
      await create(`/without-jn${target}`);
      await textOf(page, tableOf('Journal')).toMatch(/txns\/\d+ms behind/);
      await textOf(page, state).toBe('no answer');
      await undo();
      // A JournalNode that has failed a write is left out until the next segment.
      await textOf(page, state).toBe(fault === 'pause' ? 'in sync' : 'out of sync');
    });
  });

  test('a download that breaks off is reported, and saves nothing', async () => {
    await create('/broken');
    const page = await open('#browse/broken');
    const saved: unknown[] = [];
    page.on('download', (each) => saved.push(each));
    await page.route(/namenoderpcaddress/, (route) => route.abort('connectionreset'));
    await page.click('text=Download');
    await textOf(page, '[role=alert]').toMatch(/^The download failed\. The DataNode at [\d.:]+ /);
    expect(saved).toEqual([]);
  });

  test('a page that returns from the background shows no state before it has polled', async () => {
    const page = await open('');
    await textOf(page, '#state').toBe('active');
    const badge = await page.evaluate(`
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
      document.getElementById('state').textContent`);
    expect(badge).toBe('checking');
    await textOf(page, '#state').toBe('active');
  });
});
