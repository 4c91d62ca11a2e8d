/** The compiler rejects a descriptor that is incomplete, or that claims a runtime which lacks its effect. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { kindOf } from '../../src/base/fault-kinds/kinds.js';
import { root } from '../tidy/sources.js';

test('only the complete descriptor compiles', () => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-kinds-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const from = (file) => JSON.stringify(join(root, 'src/base', file));
  const head = [
    `import type { FaultKind, KindsOf } from ${from('fault-kinds/kind.js')};`,
    `import type { DiskFault, FaultOf } from ${from('fault.js')};`,
    `type Kind = FaultKind<FaultOf<'fullDisk'>>; declare const disk: Extract<Kind, { effect: 'disk' }>;`,
    `export const complete: Kind = { ...disk };`,
  ];
  const wrong = [
    ...Object.keys(kindOf({ type: 'fullDisk' })).map((field) => `Kind = disk as Omit<typeof disk, '${field}'>`),
    'Kind = { ...disk, support: { ...disk.support, apache: true } }',
    'Kind = { ...disk, support: { halab: true, simulator: true } }',
    "Kind = { ...disk, effect: 'silence' }",
    "KindsOf<DiskFault> = {} as Omit<KindsOf<DiskFault>, 'fullDisk'>",
  ];
  writeFileSync(join(dir, 'kinds.mts'), [...head, ...wrong.map((it, n) => `export const k${n}: ${it};`)].join('\n'));
  const compilerOptions = { noEmit: true, rootDir: '/', typeRoots: [join(root, 'node_modules/@types')] };
  const project = { extends: join(root, 'tsconfig.json'), compilerOptions, include: ['kinds.mts'] };
  writeFileSync(join(dir, 'tsconfig.json'), JSON.stringify(project));
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [tsc, '-p', dir], { encoding: 'utf8' });
  const rejected = new Set(
    [...stdout.matchAll(/kinds\.mts\((\d+),/g)].map(([, line]) => wrong[line - head.length - 1]),
  );
  expect([...rejected], stdout).toEqual(wrong);
});
