import { test } from 'vitest';
import { LIMIT_MS } from './clusters.js';
import { expectBreadcrumbIsRead, expectOlderStateIsHeld, expectRepairByHandIsKept, labWithFile } from './outdated.js';

test('an older state of the namespace is held in safe mode, and no block is lost', { timeout: LIMIT_MS }, async () =>
  expectOlderStateIsHeld(await labWithFile()),
);

test("ZooKeeper's breadcrumb shows a later active NameNode", { timeout: LIMIT_MS }, async () =>
  expectBreadcrumbIsRead(await labWithFile()),
);

test('a cluster that was repaired by hand during a question keeps its data', { timeout: LIMIT_MS }, async () =>
  expectRepairByHandIsKept(await labWithFile()),
);
