import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadZooConfig } from '../../src/config/zoo.js';

test('an authentication provider that cannot be loaded is skipped with a warning', () => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-zoo-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'zoo.cfg');
  const providers = ['com.example.SiteProvider', 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider'];
  const lines = providers.map((name, index) => `authProvider.${index + 1}=${name}`);
  writeFileSync(file, [...lines, `dataDir=${directory}`, 'clientPort=2181'].join('\n'));
  const { config, warnings } = loadZooConfig(file);
  expect(config.authentication.schemes).toEqual(['ip', 'digest', 'sasl']);
  expect(warnings).toEqual([
    expect.stringMatching(/zoo\.cfg.* line 1: authProvider\.1: Problems loading com\.example\.SiteProvider/),
  ]);
});
