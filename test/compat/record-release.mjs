/**
 * Records a release for the compatibility tests, by running it:
 *
 *     node test/compat/record-release.mjs BUILT_CHECKOUT VERSION [ARCHIVE...]
 *
 * It writes to releases/VERSION. texts.json has the drill keywords and the playground links. files.json.gz holds files
 * that the release wrote or shipped, and expected.json, which is what the release itself read from them. Each lab of
 * shell-labs.mjs and apache-labs.mjs has an archive of the same form. The latter need Java and Maven. Record a release
 * once, and never edit the result. After an interruption, name the archives that are missing.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { APACHE_LABS } from './apache-labs.mjs';
import { pack } from './archive.mjs';
import { keywordsOf } from './keywords.mjs';
import { linksOf } from './links.mjs';
import { recordRunbookRun } from './runbook-run.mjs';
import { COMPOSE_LABS, CONSENT_LABS } from './shell-labs.mjs';
import { runLine } from './run-line.mjs';

const [checkout, name, ...only] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+$/.test(name ?? '')) throw new Error('usage: node record-release.mjs BUILT_CHECKOUT VERSION');
const root = fs.realpathSync(resolve(checkout));
const target = fileURLToPath(new URL(`releases/${name}`, import.meta.url));

const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'halab');

const TOPOLOGIES = {
  'addresses.yaml': `name: my_lab.1
hadoop: book
zookeeper: book/zoo.cfg
hosts:
  m1: {address: 127.61.7.1, roles: [zookeeper, journalnode, namenode, zkfc]}
  m2: {roles: [zookeeper, journalnode, namenode, zkfc]}
  m3: [zookeeper, journalnode]
`,
  'many-datanodes.yaml': `hadoop: book
zookeeper: {m1: book/zoo.cfg, m2: book/zoo.cfg, m3: book/zoo.cfg}
datanodes: 7
hosts:
  m1: [zookeeper, journalnode, namenode, zkfc]
  m2: [zookeeper, journalnode, namenode, zkfc]
  m3: [zookeeper, journalnode]
`,
};

/** One fault of each type. */
const FAULTS = [
  'net cut dn1 dn2 --one-way',
  'net delay dn1 dn3 5ms --jitter 2ms',
  'net loss dn2 dn3 10%',
  'net bandwidth dn2 dn3 1m',
  'net refuse dn3 --from dn1 --port 9866',
  'net half-open dn1 dn2',
  'net unresolve dn3 --from dn1',
  'disk slow dn1 1ms',
  'disk full dn2',
  'disk readonly dn3',
  'disk fail-sync dn3',
  'disk lose-unsynced dn1',
  'clock step dn3 +1s',
  'hold safe-mode',
];

const STORM = `drill: storm
title: Random faults
lesson: Their replay is a stored file.
steps:
  - {storm: {every: 1s, longest: 1s}, for: 20s}
expect:
  - acknowledged: {atLeast: 1}
`;

/** Calls `work` with a new directory that has the release's configs/, and a function that runs a line there. */
async function inScratch(work) {
  const cwd = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'halab-release-')));
  fs.cpSync(join(root, 'configs'), join(cwd, 'configs'), { recursive: true });
  try {
    return await work(cwd, (line) => runLine(root, cwd, line));
  } finally {
    await runLine(root, cwd, 'halab down --dir lab');
    fs.rmSync(cwd, { recursive: true });
  }
}

/** A lab that was told not to run its scripts. Without that record, a command without a terminal runs them. */
async function recordScriptChoice(cwd, must, expected) {
  fs.cpSync(join(cwd, 'configs/book'), join(cwd, 'configs/scripted'), { recursive: true });
  fs.writeFileSync(join(cwd, 'configs/scripted/hadoop-env.sh'), `touch '${cwd}/script-ran'\n`);
  await must('halab shell --topology configs/scripted --scripts stub --dir scripted -c true');
  const line = 'halab shell --dir scripted -c "hdfs getconf -namenodes"';
  await must(`${line} && test ! -e script-ran`);
  expected.scripts = { line, record: 'scripted/scripts.json', marker: 'script-ran' };
}

/** m2 has a changed and an added file, and its ZKFC has read them. Its other files follow the originals. */
async function recordOwnFiles(must, expected) {
  const onM2 = (line) => `halab shell m2 --dir lab -c '${line}'`;
  const property = '<property><name>fs.trash.interval</name><value>77</value></property>';
  await must(onM2(`cd "$HADOOP_CONF_DIR" && sed -i "s|</configuration>|${property}&|" core-site.xml`));
  await must(onM2('echo "export MINE=1" > "$HADOOP_CONF_DIR/hadoop-env.sh"'));
  await must('halab restart zkfc2 --dir lab');
  expected.reads[onM2('hdfs getconf -confKey fs.trash.interval')] = '77';
  const { differingHosts } = JSON.parse(await must('halab status --dir lab --timeout 60000 --json'));
  expected.differingHosts = differingHosts.map(({ host, keys, files }) => ({ host, keys, files }));
}

/** The bundled lesson files, and the progress of a learner who finished one lesson and began another. */
async function recordLessons(cwd, must, expected) {
  fs.cpSync(join(root, 'lab/lessons'), join(cwd, 'lessons'), { recursive: true });
  expected.lessons = JSON.parse(await must('halab learn check lessons/*.yaml --json'));
  const play = (lesson, keys) => {
    const typed = keys.map((key) => `printf '${key}'; sleep 1`).join('; ');
    return must(
      `{ sleep 10; ${typed}; } | TERM=xterm script -qec 'stty rows 40 cols 120; halab learn ${lesson}' /dev/null`,
    );
  };
  await play('znodes', [']', 'q']);
  await play('quorum', ['\\033[C', '\\033[C', 'q']);
  const listed = JSON.parse(await must('halab learn --json'));
  expected.progress = listed.map(({ id, completed, step }) => ({ id, completed, step }));
  if (!listed.some(({ completed }) => completed) || !listed.some(({ step }) => step > 1))
    throw new Error(`the lessons were not played: ${JSON.stringify(expected.progress)}`);
  await must('mkdir -p learner/halab && cp state/halab/.learn.json learner/halab');
}

/** The end record of a zip file without entries. */
const EMPTY_JAR = Buffer.concat([Buffer.from('PK\x05\x06'), Buffer.alloc(18)]);

/**
 * Labs with Apache's daemons (lab.json version 2): one with a runtime of each kind, and one with the options for a
 * cluster's shape. The jars are empty and `java` always fails, so `up` stops after it has stored the lab.
 */
async function recordPlans(cwd, run, expected) {
  const put = (path, content, mode) => {
    fs.mkdirSync(dirname(join(cwd, path)), { recursive: true });
    fs.writeFileSync(join(cwd, path), content, { mode });
  };
  put('stand-ins/jdk/release', 'JAVA_VERSION="17.0.9"\n');
  put('stand-ins/jdk/bin/java', '#!/bin/sh\nexit 1\n', 0o755);
  for (const release of ['hadoop-3.3.6', 'zookeeper-3.8.4']) put(`stand-ins/halab/apache/${release}/a.jar`, EMPTY_JAR);
  for (const name of ['common', 'hdfs', 'hdfs-client']) put(`installation/hadoop-${name}-3.3.5.jar`, EMPTY_JAR);
  put(
    'configs/runtimes.yaml',
    `${TOPOLOGIES['many-datanodes.yaml']}runtimes: {datanode: halab, nn2: ../installation}\n`,
  );
  const standIns = 'JAVA_HOME=$PWD/stand-ins/jdk XDG_CACHE_HOME=$PWD/stand-ins';
  const shape = '--namenodes 3 --observers 1 --datanodes 1 --set dfs.replication=1';
  const lines = {
    apache: 'configs/runtimes.yaml --hadoop 3.3.6 --zookeeper 3.8.4',
    'apache-shaped': `--profile fast ${shape} --zookeeper 3.8.4`,
  };
  expected.plans = {};
  for (const [dir, options] of Object.entries(lines)) {
    const { err } = await run(`${standIns} halab up ${options} --dir ${dir}; halab down --dir ${dir}`);
    if (!fs.existsSync(join(cwd, dir, 'lab.json'))) throw new Error(`halab up ${options} stored no lab:\n${err}`);
    const { hosts } = JSON.parse((await run(`halab status --dir ${dir} --json`)).out);
    expected.plans[dir] = hosts.flatMap(({ roles }) => roles.map(({ id, runtime }) => ({ id, runtime })));
  }
  fs.rmSync(join(cwd, 'stand-ins'), { recursive: true });
}

/** Returns a function that runs a line and returns its output, or throws if the line fails. */
const strictly = (run) => async (line) => {
  const { code, out, err } = await run(line);
  if (code !== 0) throw new Error(`${line}: exit ${code}\n${err}`);
  return out;
};

/** Logs describe the machine, so they are emptied. */
function writeArchive(cwd, archive, expected) {
  for (const log of fs.readdirSync(join(cwd, 'lab/logs'))) fs.truncateSync(join(cwd, 'lab/logs', log));
  fs.rmSync(join(cwd, 'state'), { recursive: true, force: true });
  fs.writeFileSync(join(cwd, 'expected.json'), JSON.stringify(expected));
  pack(cwd, join(target, `${archive}.json.gz`), { '@WORK@': cwd, '@RELEASE@': root, '@CACHE@': cache });
}

async function recordFiles(cwd, run) {
  const must = strictly(run);
  const expected = { topologies: {}, drills: {}, recordings: {}, shards: [], reads: {} };

  for (const [file, text] of Object.entries(TOPOLOGIES)) fs.writeFileSync(join(cwd, 'configs', file), text);
  for (const file of ['book/topology.yaml', 'fast/topology.yaml', ...Object.keys(TOPOLOGIES)]) {
    if ((await run(`halab shell --topology configs/${file} --dir plan -c true`)).code !== 0) continue;
    const plan = JSON.parse(fs.readFileSync(join(cwd, 'plan/lab.json'), 'utf8'));
    const roles = plan.hosts.flatMap((host) => host.roles.map(({ id }) => `${id} on ${host.name}`));
    expected.topologies[`configs/${file}`] = { name: plan.name, profile: plan.profile, roles };
    fs.rmSync(join(cwd, 'plan'), { recursive: true });
  }

  await must('halab up configs/fast --dir lab');
  const onM1 = (line) => `halab shell m1 --dir lab -c '${line}'`;
  await must(onM1('hdfs dfs -mkdir -p /kept/directory && zkCli.sh create /kept znode-data'));
  const reads = { 'hdfs dfs -ls /kept': '/kept/directory', 'zkCli.sh get /kept': 'znode-data' };
  // The first release has no DataNodes.
  if ((await run(onM1('echo file-data | hdfs dfs -put - /kept/file'))).code === 0)
    reads['hdfs dfs -cat /kept/file'] = 'file-data';
  for (const [line, text] of Object.entries(reads)) {
    if (!(await must(onM1(line))).includes(text)) throw new Error(`${line} does not print ${text}`);
    expected.reads[onM1(line)] = text;
  }
  await must('halab kill-active --dir lab');
  await must("halab kill-active --with 'halab net delay dn1 dn2 1ms; halab kill $HALAB_ACTIVE' --dir lab");
  await recordOwnFiles(must, expected);
  for (const fault of FAULTS) await must(`halab ${fault} --dir lab`);
  expected.faults = JSON.parse(await must('halab status --dir lab --json')).faults;
  // `down` removes this file. It remains when a lab is upgraded while it runs.
  await must('cp lab/faults/in-force.json . && halab heal --dir lab');
  await must('halab conf conf --dir lab && halab down --dir lab');
  if (fs.existsSync(join(cwd, 'lab/owned.json')))
    expected.owned = JSON.parse(fs.readFileSync(join(cwd, 'lab/owned.json'), 'utf8')).paths;

  fs.cpSync(join(root, 'lab/drills'), join(cwd, 'drills'), { recursive: true });
  fs.rmSync(join(cwd, 'drills/schema.json'));
  await must('halab drill new drills/template.yaml');
  // Its first line is the relative path of the release's schema.
  const template = join(cwd, 'drills/template.yaml');
  fs.writeFileSync(template, fs.readFileSync(template, 'utf8').replace(/=.*/, '=schema.json'));
  fs.writeFileSync(join(cwd, 'storm.yaml'), STORM);
  await must('halab drill run storm.yaml --sim --seed 1 --record --dir lab');
  await must('halab show latest --dir lab --drill drills/replay-of-a-storm.yaml');
  const files = fs.readdirSync(join(cwd, 'drills'), { recursive: true });
  for (const file of files.filter((path) => path.endsWith('.yaml'))) {
    const { steps, expectations, ...drill } = JSON.parse(await must(`halab drill show drills/${file} --json`));
    const { name, title, lesson, profile } = drill;
    const counts = { steps: steps.length, expectations: expectations.length };
    expected.drills[`drills/${file}`] = { name, title, lesson, profile, ...counts };
  }
  await must('halab drill run drills/kill-active.yaml --sim --record --dir lab');
  for (const { id } of JSON.parse(await must('halab runs --dir lab --json'))) {
    const entries = await must(`halab show ${id} --dir lab --entries`);
    expected.recordings[id] = {
      result: JSON.parse(await must(`halab show ${id} --dir lab --json`)),
      entriesDigest: createHash('sha256').update(entries).digest('hex'),
    };
  }
  await recordScriptChoice(cwd, must, expected);
  await recordPlans(cwd, run, expected);
  await recordLessons(cwd, must, expected);
  expected.runbookRun = recordRunbookRun(root, cwd);
  expected.shards = ['shard-0.ndjson', 'shard-1.ndjson'];
  for (const [index, file] of expected.shards.entries())
    await must(`halab sim --runs 4 --shard ${index}/2 --scenario qjm --json > ${file}`);
  expected.merged = JSON.parse(await must(`halab sim merge ${expected.shards.join(' ')} --json`));
  writeArchive(cwd, 'files', expected);
}

fs.mkdirSync(target, { recursive: true });
const keywords = keywordsOf(JSON.parse(fs.readFileSync(join(root, 'lab/drills/schema.json'), 'utf8')));
fs.writeFileSync(join(target, 'texts.json'), `${JSON.stringify({ keywords, links: await linksOf(root) }, null, 1)}\n`);
const isWanted = (archive) => only.length === 0 || only.includes(archive);
if (isWanted('files')) await inScratch(recordFiles);
for (const [archive, record] of Object.entries({ ...COMPOSE_LABS, ...CONSENT_LABS, ...APACHE_LABS }))
  if (isWanted(archive))
    await inScratch(async (cwd, run) => writeArchive(cwd, archive, await record(strictly(run), cwd, root)));
