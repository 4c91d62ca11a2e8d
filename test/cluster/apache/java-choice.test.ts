/** Which Java runs each release. The JDKs are directories with a `release` file, and no process is started. */
import { mkdirSync, mkdtempSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DEFAULT_HADOOP, lineOf, releaseText, type Release } from '../../../src/cluster/plan/releases.js';
import { chooseJava, rangeOf } from '../../../src/cluster/runtime/apache/java-choice.js';
import { findJavas } from '../../../src/cluster/runtime/apache/java.js';
import { checkJavas } from '../../../src/cluster/runtime/apache/provide.js';
import { DISTRIBUTIONS } from '../../../src/cluster/runtime/apache/release.js';
import { put } from '../sandbox-fixture.js';
import { fakeJdk } from './fake-tools.js';

const hadoop = (version: string): Release => ({ product: 'hadoop', version });
const newRoot = (): string => mkdtempSync(join(tmpdir(), 'root-'));

function install(home: string, jdk: string): void {
  mkdirSync(dirname(home), { recursive: true });
  symlinkSync(jdk, home);
}

/** The choice on a machine with these versions in /usr/lib/jvm. */
async function choose(release: Release, env: NodeJS.ProcessEnv, installed: readonly string[] = [], root = newRoot()) {
  for (const version of installed) install(join(root, 'usr/lib/jvm', version), fakeJdk(version));
  const { java, reason } = chooseJava(await findJavas(env, root), rangeOf(release), releaseText(release));
  return { version: java.version, reason };
}

describe('the default Java', () => {
  test('is that of JAVA_HOME, or else of the PATH', async () => {
    const PATH = join(fakeJdk('21.0.1'), 'bin');
    expect(await choose(hadoop('3.3.6'), { PATH })).toEqual({ version: '21.0.1' });
    expect(await choose(hadoop('3.3.6'), { PATH, JAVA_HOME: fakeJdk('17.0.2') })).toEqual({ version: '17.0.2' });
  });

  test.each<[Release, string]>([
    [hadoop('3.5.0'), '25.0.3'],
    [hadoop('3.4.3'), '25'],
    [hadoop('3.4.10'), '27-ea'],
    [hadoop('3.4.2'), '22.0.2'],
    [{ product: 'zookeeper', version: '3.5.10' }, '25.0.3'],
    [{ product: 'kerby', version: '2.1.2' }, '25.0.3'],
  ])('runs %j if it is %s', async (release, version) => {
    expect(await choose(release, { JAVA_HOME: fakeJdk(version) }, ['17.0.15'])).toEqual({ version });
  });

  test.each(['17.0.1', '21', '23', '25.0.3', '26'])(
    '%s runs the default release, which is the newest',
    async (java) => {
      expect(await choose(hadoop(DEFAULT_HADOOP), { JAVA_HOME: fakeJdk(java) })).toEqual({ version: java });
      expect(lineOf(DEFAULT_HADOOP)).toBe(DISTRIBUTIONS.hadoop.lines.at(-1));
    },
  );

  test('is not replaced if JAVA_HOME is wrong', async () => {
    await expect(choose(hadoop('3.5.0'), { JAVA_HOME: '/nonexistent' }, ['17.0.15'])).rejects.toMatchObject({
      message: expect.stringContaining('JAVA_HOME is /nonexistent'),
      remedy: expect.stringContaining('unset it'),
    });
  });
});

const MISFITS: [string, NodeJS.ProcessEnv, string, string][] = [
  ['3.3.6', { JAVA_HOME: fakeJdk('25.0.3') }, 'the default Java, 25.0.3, is too new', '17 to 22'],
  ['3.4.2', { JAVA_HOME: fakeJdk('23.0.1') }, 'the default Java, 23.0.1, is too new', '17 to 22'],
  ['2.10.2', { JAVA_HOME: fakeJdk('1.8.0_392') }, 'the default Java, 1.8.0_392, is too old', '17 to 22'],
  ['3.5.0', { JAVA_HOME: fakeJdk('11.0.24') }, 'the default Java, 11.0.24, is too old', '17 or later'],
  ['3.5.0', { JAVA_HOME: fakeJdk('25', 'java.base') }, 'lacks the module jdk.compiler', '17 or later'],
  ['3.5.0', { PATH: '/nonexistent' }, 'there is no java on the PATH', '17 or later'],
];

describe.each(MISFITS)('Hadoop %s without a default Java that fits (%#)', (version, env, reason, needed) => {
  test('runs on an installed JDK', async () => {
    expect(await choose(hadoop(version), env, ['11.0.2', '17.0.15'])).toEqual({
      version: '17.0.15',
      reason: expect.stringContaining(reason),
    });
  });

  test('is refused if no other fits', async () => {
    const error = await choose(hadoop(version), env, ['11.0.2']).catch((caught) => caught);
    expect(error.message).toContain(`Hadoop ${version} needs a JDK ${needed}, and none was found`);
    expect(error.message).toContain(reason);
    expect(error.remedy).toContain('set JAVA_HOME');
    expect(error.remedy.includes('use Hadoop 3.4.3 or later')).toBe(reason.includes('too new'));
  });
});

describe('the installed JDKs', () => {
  test.each([
    ['3.3.6', ['17.0.9', '17.0.15', '21.0.4', '25.0.3'], '17.0.15'],
    ['3.3.6', ['19.0.2', '21.0.4', '24'], '21.0.4'],
    ['3.5.0', ['17.0.15', '25.0.3', '26'], '25.0.3'],
  ])('for Hadoop %s, a tested version of %j comes first, and then the newest', async (release, installed, version) => {
    expect(await choose(hadoop(release), {}, installed)).toMatchObject({ version });
  });

  test.each([
    'usr/java/jdk-17',
    'opt/java/openjdk',
    'Library/Java/JavaVirtualMachines/temurin-17.jdk/Contents/Home',
    'opt/homebrew/opt/openjdk@17/libexec/openjdk.jdk/Contents/Home',
    'my home/.sdkman/candidates/java/17.0.9-tem',
    'my home/.local/share/mise/installs/java/17',
    'sdk/candidates/java/17.0.9-tem',
    'on-path',
    'tool-cache/x64',
  ])('include the one in %s', async (home) => {
    const root = newRoot();
    install(join(root, home), fakeJdk('17.0.9'));
    const env = {
      HOME: join(root, 'my home'),
      SDKMAN_DIR: join(root, 'sdk'),
      PATH: `${fakeJdk('25')}/bin:${root}/on-path/bin`,
      JAVA_HOME_17_X64: join(root, 'tool-cache/x64'),
    };
    expect(await choose(hadoop('3.3.6'), env, [], root)).toMatchObject({ version: '17.0.9' });
  });

  test('exclude what is left of a removed one, and one without a compiler', async () => {
    const root = newRoot();
    const jvm = join(root, 'usr/lib/jvm');
    put(join(jvm, 'without-program/release'), 'JAVA_VERSION="17.0.20"\n');
    put(join(jvm, 'without-release/bin/java'), '', 0o755);
    put(join(jvm, 'unreadable/bin/java'), '', 0o755);
    mkdirSync(join(jvm, 'unreadable/release'));
    put(join(jvm, 'a-file'));
    install(join(jvm, 'dangling'), '/nonexistent');
    install(join(jvm, 'jre'), fakeJdk('17.0.21', 'java.base'));
    expect(await choose(hadoop('3.3.6'), {}, ['21.0.4'], root)).toMatchObject({ version: '21.0.4' });
  });
});

test('only a release that does not run on the default Java is reported, and only once', async () => {
  const older = fakeJdk('17.0.999');
  const roles = [
    { kind: 'namenode', runtime: { version: '3.3.6' } },
    { kind: 'zkfc', runtime: { version: '3.3.6' } },
    { kind: 'namenode', runtime: { version: '3.5.0' } },
    { kind: 'zookeeper', runtime: { version: '3.8.4' } },
  ];
  const notices: string[] = [];
  const env = { JAVA_HOME: fakeJdk('25.0.3'), PATH: join(older, 'bin') };
  await checkJavas({ env }, roles, { notice: (text) => notices.push(text) });
  expect(notices).toEqual([
    `Hadoop 3.3.6 runs on Java 17.0.999 (${older}/bin/java), because the default Java, 25.0.3, is too new`,
  ]);
});
