/** The catalogue is complete, its commands are safe to paste, and no advice outside it changes a cluster's state. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'rolldown/parseAst';
import { describe, expect, test } from 'vitest';
import { findDrill, shippedDrills } from '../../src/api/drills.js';
import { citeRunbook } from '../../src/base/runbooks.js';
import { RUNBOOK_IDS } from '../../src/runbook/file.js';
import { commandsOf, SECTIONS } from '../../src/runbook/runbook.js';
import { inSimulatedCluster } from '../arena/sim-session.js';
import { root, src } from '../tidy/sources.js';
import { PROCEDURES, scriptOf } from './scripts.js';

const commands = [
  ...new Set(
    PROCEDURES.flatMap((runbook) => SECTIONS.flatMap((section) => runbook[section])).flatMap((step) => [
      ...commandsOf(step).flatMap(({ command, done }) => [command, done ?? []].flat()),
      ...(step.kind === 'conditional' ? [step.condition] : []),
    ]),
  ),
];

test('the catalogue and lab/runbooks have the same ids', () => {
  const files = readdirSync(join(root, 'lab/runbooks')).flatMap((name) => /^(.*)\.yaml$/.exec(name)?.[1] ?? []);
  expect(files.sort()).toEqual([...RUNBOOK_IDS].sort());
});

test('no script waits for a stop as long as for a start', () => {
  const waits = PROCEDURES.flatMap((runbook) => scriptOf(runbook).match(/--limit \S+ --ended/g) ?? []);
  expect(new Set(waits)).toEqual(new Set(['--limit "$WAIT" --ended']));
});

// The generated runs show for some runbooks that each of these checks stops them.
test.each([
  ['no-missing-blocks', 'add-namenode change-rpc-address move-journalnode resume-checkpoints rolling-restart'],
  ['zkfc-runs', 'add-namenode hand-over move-journalnode rebuild-standby rolling-restart'],
  [
    'active-is-active',
    'add-namenode change-rpc-address hand-over move-journalnode rebuild-standby repair-corrupt-segment ' +
      'repair-edits-gap resume-checkpoints rolling-restart',
  ],
])('%s is a precondition of %s', (fact, ids) => {
  const having = PROCEDURES.filter(({ preconditions }) => preconditions.some((step) => step.fact === fact));
  expect(having.map(({ id }) => id)).toEqual(expect.arrayContaining(ids.split(' ')));
});

test('a citation is a sentence with the command that prints the runbook', () => {
  expect(citeRunbook('add-namenode')).toBe('To add a NameNode to a nameservice, follow `halab runbook add-namenode`.');
  expect(citeRunbook('add-namenode', 'If so')).toBe(
    'If so, follow `halab runbook add-namenode` to add a NameNode to a nameservice.',
  );
});

test('every cited runbook exists', () => {
  const pages = ['lab/drills', 'lab/runbooks', 'lab/guide', 'lab/lessons'].flatMap((folder) =>
    readdirSync(join(root, folder))
      .filter((name) => /\.(md|yaml)$/.test(name))
      .map((name) => readFileSync(join(root, folder, name), 'utf8')),
  );
  const cited = [...pages, ...src.map(({ text }) => text)].flatMap((text) =>
    [...text.matchAll(/halab\s+runbook\s+([a-z]+-[a-z-]+)/g)].map(([, id]) => id),
  );
  expect(cited.length).toBeGreaterThan(10);
  expect(cited.filter((id) => !RUNBOOK_IDS.includes(id))).toEqual([]);
});

describe('printed commands', () => {
  const unquoted = (command) => command.replace(/'[^']*'|"(\$\([^)]*\)|[^"])*"/g, '""');

  test('quote their variables, and get every path from one', () => {
    // The last two are paths in ZooKeeper and in HDFS.
    const allowed = /(2?> |-o )\/dev\/null|2>&1|-d \/ |ls \/zookeeper| \/ -list-corrupt/g;
    const withoutPaths = (command) => unquoted(command).replace(allowed, '');
    expect(commands.filter((command) => /\$\{?[A-Z]|(^|\s)[/~]|\.\.|>/.test(withoutPaths(command)))).toEqual([]);
    expect(commands.filter((command) => /(^|\s)"[/~]/.test(command))).toEqual([]);
  });
});

describe('advice outside the catalogue', () => {
  const OPTION =
    '-(format(ZK)?|bootstrapStandby|initializeSharedEdits|recover|importCheckpoint|failover|transitionTo\\w+|' +
    'safemode (enter|leave|forceExit)|saveNamespace|rollEdits|restoreFailedStorage|refresh\\w+|-daemon (start|stop))';
  /** An instruction to run such a command. A text may still name the command that failed, or warn against one. */
  const INSTRUCTION = new RegExp(
    `(?<!(not|never) )\\b(run|rerun|use|execute|try|type|then|with):? [\`"']?` +
      `(hdfs |namenode |zkfc |dfsadmin |haadmin )[^.;]*?${OPTION}\\b|` +
      '\\b(rm -\\w+|deleteall|rmr|kill -9) [/$]',
    'i',
  );
  const COMMAND = new RegExp(`\\b(hdfs|haadmin|dfsadmin)\\b[^.;]*? ${OPTION}\\b|\\bdeleteall\\b|\\b(rm|mv) [-/]`);

  /** The strings of a file, with concatenations joined. `isAdvice` is true below a key or constant for remedies. */
  function textsOf(source) {
    const found = [];
    const join = (node) => {
      if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
      if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.raw).join('X');
      if (node.type === 'BinaryExpression' && node.operator === '+')
        return `${join(node.left) ?? 'X'}${join(node.right) ?? 'X'}`;
    };
    const visit = (node, isAdvice) => {
      if (typeof node !== 'object' || node === null) return;
      const text = join(node);
      if (text !== undefined) found.push({ text, isAdvice });
      const name = node.key?.name ?? node.id?.name ?? '';
      for (const child of Object.values(node)) visit(child, isAdvice || /remed|advice|nextStep/i.test(name));
    };
    visit(parseAst(source, { lang: 'ts' }), false);
    return found;
  }

  const violations = (source) =>
    textsOf(source)
      .filter(({ text, isAdvice }) => INSTRUCTION.test(text) || (isAdvice && COMMAND.test(text)))
      .map(({ text }) => text);

  test('is recognized in remedies and in instructions', () => {
    expect(violations("a = { remedy: 'Try this: hdfs zkfc ' + '-formatZK' }")).toHaveLength(1);
    expect(violations("act('Stop it, and run `hdfs namenode -bootstrapStandby`.')")).toHaveLength(1);
    expect(violations("a = { summary: 'hdfs namenode -format failed.', remedy: 'Run hdfs fsck /.' }")).toEqual([]);
  });

  test('has no state-changing command in explain, predict, check and the errors of the roles', () => {
    const advising = /^src\/(conditions|explain|predict|readiness|journal|namenode|datanode|zkfc|zookeeper|wire)\//;
    // Only a lab's own roles print these, during `-upgrade` or its rollback, for which there is no runbook.
    const ofUpgrades = /upgrad|roll(ed)? back/i;
    const found = src
      // Its messages are Apache's, word for word.
      .filter(({ path }) => path !== 'src/namenode/safe-mode.ts')
      .filter(({ path, text }) => advising.test(path) && new RegExp(`${OPTION}|deleteall|\\b(rm|mv) `).test(text))
      .flatMap(({ path, text }) => violations(text).map((each) => `${path}: ${each}`))
      .filter((line) => !(/^src\/(journal|namenode)\//.test(line) && ofUpgrades.test(line)));
    expect(found).toEqual([]);
  });

  test('has none in the lessons of the drills', () => {
    const lessons = shippedDrills().map((name) => findDrill(name).lesson.replace(/\s+/g, ' '));
    expect(lessons.filter((lesson) => INSTRUCTION.test(lesson))).toEqual([]);
  });
});

test("reset-election starts the active's ZKFC first, because the active aborts otherwise", async () => {
  await inSimulatedCluster(async (lab) => {
    const { arena } = lab;
    await arena.stop(await arena.resolve(['zkfc']));
    expect((await lab.hdfs('zkfc -formatZK -force', 'm1')).exitCode).toBe(0);
    await lab.start('zkfc2');
    await lab.pass(5000);
    expect(arena.isRunning('nn1')).toBe(true);
    await lab.start('zkfc1');
    await lab.pass(5000);
    expect(arena.isRunning('nn1')).toBe(false);
  });
});
