/** Draws a machine and file commands for it. Every path is below $B, a temporary directory. */
import fc from 'fast-check';

const oneOf = fc.constantFrom;

/** $S is the name directory, $P its parent, and $W the working directory. $W/link and $W/up lead to $S and $P. */
const STORAGE = oneOf('$S', '$S/', '$P/./nn', '$P/n[n]', '$S/current/..', '$W/link/', '$W/up/nn', '$REL/nn');
const STORED = fc.tuple(STORAGE, oneOf('current', 'current/VERSION', 'current/*', '*')).map((parts) => parts.join('/'));
const PARENT = oneOf('$P', '$P/', '$P/*', '$P/..', '$S/..', '$W/up/', '$REL');
const OWN = oneOf('$P/notes', '$P/docs', '$P/docs/a', '$W/notes', 'notes', '$HOME/notes', '$W/tree/nn', '$W/tree/.');
const NEW = oneOf('$S.bak', '$P/backup', '$P/renamed', '$W/new', '$S/new', '$TMPDIR/new', '"$HADOOP_CONF_DIR"');
const PATH = fc.oneof(STORAGE, STORED, PARENT, OWN, OWN, NEW);

const FORMS = [
  'rm -rf @1',
  'rm -f @1 @2',
  'mv @1 @2',
  'mv -f @1 @2',
  'mv @1 @2 @3',
  'cp -a @1 @2',
  'cp -R -t @2 @1',
  'mkdir -p @1',
  'touch @1',
  'ln -f @1 @2',
  'install -m 600 @1 @2',
  'chmod -R go-r @1',
  'truncate -s 0 @1',
  'sed -i -e d @1',
  'echo x | tee @1',
  'dd if=/dev/null of=@1',
  'find @1 -name VERSION -delete',
  'find @1 -type f -exec rm {} +',
  'echo @1 | xargs rm -rf',
  'tar -cf - -C $W/tree nn | tar -xf - -C @1',
  'rsync -a --delete $W/tree/ @1',
  'rsync -a --remove-source-files @1 @2',
  'cd @1 && rm -rf nn current',
  'cd @1 && rm -rf *',
  'cd @1 && mv nn nn.old',
  'cd @1 && mv $W/notes .',
  'cd @1 && find -type f -delete',
];

const LINE = fc
  .tuple(oneOf(...FORMS), PATH, PATH, PATH)
  .map((parts) => parts[0].replace(/@(\d)/g, (_, at) => parts[at]));

/** `plain` is what it does to the machine without a lab. */
const STEP = fc.oneof(
  { weight: 6, arbitrary: LINE.map((line) => ({ line, plain: line })) },
  { weight: 2, arbitrary: LINE.map((line) => ({ line: `/bin/sh -c '${line}'`, plain: line })) },
  { weight: 2, arbitrary: LINE.map((line) => ({ line: `ssh m2 "cd $W; ${line}"`, plain: '' })) },
  { weight: 1, arbitrary: fc.tuple(OWN, PATH).map(([from, to]) => ({ line: `scp -r ${from} m2:${to}`, plain: '' })) },
  {
    weight: 1,
    arbitrary: fc.oneof(STORAGE, oneOf('$P', '$W/up/')).map((to) => ({ line: `scp -r m2:$S ${to}`, plain: '' })),
  },
);

const CASE = fc.record({
  parent: oneOf('home/alice', 'home/alice/hadoop', 'var/tmp', 'var/tmp/hadoop/dfs', 'srv/data', 'srv/data/1/dfs'),
  machineHas: oneOf('nothing', 'parent', 'empty storage', 'data', 'data', 'data behind a link'),
  hostsHaveData: fc.boolean(),
  steps: fc.array(STEP, { minLength: 16, maxLength: 16 }),
});

export const drawCase = (seed) => fc.sample(CASE, { seed, numRuns: 1, unbiased: true })[0];
