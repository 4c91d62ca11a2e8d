/** The NameNode's page in Chromium. */
import { expect, onTestFinished, test } from 'vitest';
import { chromium, launch, openUrl } from '../../browser.js';
import { startCluster } from '../cluster-fixture.js';

test.skipIf(chromium === undefined)(
  'a browser shows the state, the journals and the files (needs a Chromium on the PATH)',
  async () => {
    const cluster = await startCluster();
    onTestFinished(() => cluster.end());
    await cluster.mkdirs(0, '/a <b>&amp;/within');
    const browser = await launch();
    onTestFinished(() => browser.close());

    /** Waits until the page's text, as one line, matches. */
    async function shows(nameNode: 0 | 1, path: string, expected: RegExp): Promise<void> {
      const page = await openUrl(browser, `http://${cluster.nn[nameNode].config.http.host}:50070/${path}`);
      await expect.poll(() => page.evaluate(`document.body.innerText.replace(/\\s+/g, ' ')`)).toMatch(expected);
      await page.close();
    }
    await shows(0, '', /active Overview .*Capacity .*Files and directories 3 .*QJM to \S+ in sync/i);
    await shows(0, '#browse', /hdfs supergroup/);
    await shows(0, 'explorer.html#/', /hdfs supergroup/);
    await shows(0, `#browse/${encodeURIComponent('a <b>&amp;')}`, /<b>&amp; .*within\//);
    await shows(1, '#browse/a', /A standby serves no files\. Ask the active NameNode: nn1/);

    // The old active has written nothing since, so only the JournalNodes know that it was replaced.
    await cluster.transition(1, 'ACTIVE');
    await shows(0, '', /replaced Overview .*has taken over.*(QJM to \S+ newer writer .*){3}/);
    for (const node of cluster.journalNodes.splice(1)) await node?.stop();
    await shows(1, '#datanodes', /active, no quorum Overview .*cannot write to a majority/);
  },
);
