/** Draws a machine and file commands for it. Every path is below $B, a temporary directory. */
import * as fc from 'fast-check';
import FAILED_CASES from './file-commands.json' with { type: 'json' };

const oneOf = fc.constantFrom;

/** $S is a storage directory, $P its parent, and $W the working directory. $W/link and $W/up lead to $S and $P. */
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
  'cd @1; rm -rf ./*',
  'cd @1 && mv nn nn.old',
  'cd @1 && mv $W/notes .',
  'cd @1 && find -type f -delete',
];

const lineOf = (forms) =>
  fc.tuple(oneOf(...forms), PATH, PATH, PATH).map((parts) => parts[0].replace(/@(\d)/g, (_, at) => parts[at]));
const LINE = lineOf(FORMS);
const REMOVAL = lineOf([...FORMS.filter((form) => form.includes('rm -r')), 'rm @1 -R', 'env rm --recursive -- @1']);
const inSh = (line) => `/bin/sh -c '${line}'`;

/** `plain` is what it does to the machine without a lab. */
const STEP = fc.oneof(
  { weight: 6, arbitrary: LINE.map((line) => ({ line, plain: line })) },
  { weight: 2, arbitrary: fc.oneof(LINE, LINE, REMOVAL).map((line) => ({ line: inSh(line), plain: line })) },
  { weight: 2, arbitrary: LINE.map((line) => ({ line: `ssh m2 "cd $W; ${line}"`, plain: '' })) },
  { weight: 1, arbitrary: fc.tuple(OWN, PATH).map(([from, to]) => ({ line: `scp -r ${from} m2:${to}`, plain: '' })) },
  {
    weight: 1,
    arbitrary: fc.oneof(STORAGE, oneOf('$P', '$W/up/')).map((to) => ({ line: `scp -r m2:$S ${to}`, plain: '' })),
  },
);

const PROGRAM = oneOf(
  'cat',
  'ls -l',
  `ls${' -d'.repeat(16)}`,
  'head -n 5',
  'grep -i',
  'grep -f',
  'sed -i',
  'chmod 644',
  'cp',
  'mkdir',
  'rm -f',
);
const NAME = fc.oneof(
  PATH,
  oneOf('nn', 'backup', 'new', '$S', '$S/current/edits', '$S/current/VERSION', '$W/up/backup'),
);
const CD = oneOf('cd $W;', 'cd $P;', 'cd $W/up;', 'cd $S;');
const FILE = oneOf('notes', '$W/notes', '$S/current/edits', '/etc/passwd', '/etc/group', '/usr/bin/env');
const TARGET = fc.oneof(NAME, oneOf('$W', '$W/tree', '$W/lab', '$W/lab/new', '$HALAB_ROOT', '$P', '-t $P'));
/** These lines run mocks that only print their arguments. */
const PLAIN_LINE = fc
  .oneof(
    { arbitrary: fc.tuple(CD, PROGRAM, NAME, NAME), weight: 4 },
    fc.tuple(CD, oneOf('cat', 'ls -l'), FILE, FILE),
    fc.tuple(CD, oneOf('mv', 'mv -f', 'mv -T'), oneOf('notes', '$W/notes', '$S/current/edits', '$P/backup'), TARGET),
  )
  .map((words) => words.join(' '));

const URIS = ['@', '@/', 'file://@', 'file:@/', '/halab-test-other,\n  @'];
const withSuffixes = (key) => [key, `${key}.hdfs-cluster`, `${key}.hdfs-cluster.nn2`];

/** Names of a key, and spellings of its value. These are Hadoop's and ZooKeeper's, not read from the product. */
const KEY = fc.oneof(
  ...[
    [[...withSuffixes('dfs.namenode.name.dir'), 'dfs.name.dir'], URIS],
    [[...withSuffixes('dfs.namenode.edits.dir'), 'dfs.name.edits.dir'], URIS],
    [[...withSuffixes('dfs.namenode.checkpoint.dir'), 'fs.checkpoint.dir', 'fs.checkpoint.edits.dir'], URIS],
    [
      ['dfs.datanode.data.dir', 'dfs.data.dir'],
      [...URIS, '[SSD]@', '[DISK]file://@'],
    ],
    [
      ['dfs.journalnode.edits.dir', 'dfs.journalnode.edits.dir.hdfs-cluster', 'dfs.namenode.legacy-oiv-image.dir'],
      ['@', '@/'],
    ],
    [
      ['dataDir', 'dataLogDir'],
      ['@', '@/'],
    ],
  ].map(([names, spellings]) => fc.record({ name: oneOf(...names), spelling: oneOf(...spellings) })),
);

/** Variables of the terminal that opens the shell. `@` is the directory of the machine, and `%` that of the lab. */
const CALLER = oneOf(
  {},
  { LC_ALL: 'C' },
  { POSIXLY_CORRECT: '1' },
  { HADOOP_CONF_DIR: '@/etc', ZOOCFGDIR: '@/etc' },
  { XDG_DATA_HOME: '@/share' },
  { XDG_DATA_HOME: '%/m1/share' },
);

const CASE = fc.record({
  parent: oneOf('home/alice', 'home/alice/hadoop', 'var/tmp', 'var/tmp/hadoop/dfs', 'srv/data', 'srv/data/1/dfs'),
  machineHas: oneOf('nothing', 'parent', 'empty storage', 'data', 'data', 'data behind a link'),
  hostsHaveData: fc.boolean(),
  key: KEY,
  source: oneOf('site file', 'include', 'another key', 'env.DISK', 'env.HADOOP_HOME', 'hadoop-env.sh', "a host's file"),
  caller: CALLER,
  secondTerminal: fc.record({
    beforeStep: fc.nat(6),
    has: oneOf('no variables', 'other values', 'another home', 'the original files'),
  }),
  removals: fc.array(fc.oneof(REMOVAL, REMOVAL.map(inSh)), { minLength: 8, maxLength: 8 }),
  steps: fc.array(STEP, { minLength: 16, maxLength: 16 }),
  plainLines: fc.array(PLAIN_LINE, { minLength: 60, maxLength: 60 }),
});

/** Cases that once failed are stored, because another release of fast-check draws others from their seeds. */
export const drawCase = async (seed) =>
  FAILED_CASES[seed] ?? (await fc.sample(CASE, { seed, numRuns: 1, unbiased: true }))[0];
