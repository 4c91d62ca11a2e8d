/** Files that earlier releases wrote or shipped are read as those releases read them. Labs: labs.live.test.ts. */
import { createHash } from 'node:crypto';
import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { readDrill } from '../../src/drill/file/read.js';
import { halab } from '../tools/said.js';
import { filesOf, missingFrom, releases, root, sampledReleases, since } from './releases.js';
import { runLine } from './run-line.mjs';

async function jsonOf(...words) {
  const { code, out, err } = await halab(...words, '--json');
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

describe.each(sampledReleases)('files of release $name', (release) => {
  const { dir, expected } = filesOf(release);
  const lab = join(dir, 'lab');

  test.each(Object.entries(expected.topologies))('topology %s', async (file, { name, profile, roles }) => {
    const { draft } = await draftPlan(join(dir, file));
    expect(draft).toMatchObject({ name, profile });
    const planned = draft.hosts.flatMap((host) => host.roles.map(({ id }) => `${id} on ${host.name}`));
    expect(missingFrom(planned, roles)).toEqual([]);
  });

  test.each(Object.entries(expected.drills))('drill %s', (file, recorded) => {
    const { name, title, lesson, profile, steps, expectations } = readDrill(join(dir, file));
    expect({ name, title, lesson, profile, steps: steps.length, expectations: expectations.length }).toEqual(recorded);
  });

  test.each(Object.entries(expected.recordings))('recording %s', async (id, { result, entriesDigest }) => {
    expect(await jsonOf('show', id, '--dir', lab)).toMatchObject(result);
    const { out } = await halab('show', id, '--dir', lab, '--entries');
    expect(createHash('sha256').update(out).digest('hex')).toBe(entriesDigest);
    const page = await halab('show', id, '--dir', lab, '--html', '-');
    expect(page).toMatchObject({ code: 0, out: expect.stringContaining(id), err: '' });
    const text = await halab('show', id, '--dir', lab);
    expect(text).toMatchObject({ out: expect.stringContaining(id), err: '' });
    expect(text.out).not.toMatch(/undefined|NaN/);
  });

  test.each(Object.entries(expected.plans ?? {}))(
    "lab %s keeps its plan and Apache's runtimes",
    async (name, roles) => {
      const file = join(dir, name, 'lab.json');
      const stored = JSON.parse(readFileSync(file, 'utf8'));
      expect(stored.version).toBe(2);
      // `shell` reads the topology again and stores the plan. It needs Java only if a runtime changes.
      const { code, err } = await runLine(root, dir, `JAVA_HOME=$PWD/no-java halab shell --dir ${name} -c true`);
      expect(code, err).toBe(0);
      expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject(stored);
      const { hosts } = JSON.parse((await halab('status', '--dir', join(dir, name), '--json')).out);
      expect(hosts.flatMap((host) => host.roles.map(({ id, runtime }) => ({ id, runtime })))).toEqual(roles);
    },
  );

  test('conf replaces the files that this release wrote', async () => {
    const copy = join(dir, 'conf-copy');
    cpSync(join(dir, 'conf'), copy, { recursive: true });
    const { files } = await jsonOf('conf', copy, '--dir', lab);
    expect(files.map((file) => readFileSync(file, 'utf8').includes('written by halab conf'))).toEqual(
      Array(6).fill(true),
    );
  });
});

test.each(sampledReleases.filter(since('0.2.0')))(
  'shard results of release $name, alone and together with a shard of this release',
  async (release) => {
    const { dir, expected } = filesOf(release);
    const [first, second] = expected.shards.map((file) => join(dir, file));
    expect(await jsonOf('sim', 'merge', first, second)).toMatchObject(expected.merged);
    const { out } = await halab(...'sim --runs 4 --shard 1/2 --scenario qjm --jobs 1 --json'.split(' '));
    expect(JSON.parse(out.split('\n')[0]).format).toBe(1);
    writeFileSync(second, out);
    expect(await jsonOf('sim', 'merge', first, second)).toMatchObject({ runs: 4, missingRuns: 0 });
  },
);

describe.each(sampledReleases.filter(since('0.3.0')))('records of release $name', (release) => {
  /** Returns the unpacked files, and a function that runs a line among them and returns its output. */
  function unpacked() {
    const { dir, expected } = filesOf(release);
    const must = async (line) => {
      const { code, out, err } = await runLine(root, dir, line);
      expect(code, `${line}\n${err}`).toBe(0);
      return out;
    };
    return { dir, expected, must };
  }

  test('a wipe deletes what the lab owns, and nothing else', async () => {
    const { dir, expected, must } = unpacked();
    // Only the record shows that this directory is the lab's with everything in it.
    expect(expected.owned).toContain('m1');
    for (const file of ['lab/m1/added.txt', 'lab/mine.txt']) writeFileSync(join(dir, file), '');
    await must('halab down --wipe --dir lab');
    expect(expected.owned.filter((path) => existsSync(join(dir, 'lab', path)))).toEqual([]);
    expect(existsSync(join(dir, 'lab/mine.txt'))).toBe(true);
  });

  test('the decision not to run scripts applies', async () => {
    const { dir, expected, must } = unpacked();
    const { line, record, marker } = expected.scripts;
    const stored = JSON.parse(readFileSync(join(dir, record), 'utf8'));
    await must(line);
    expect(existsSync(join(dir, marker))).toBe(false);
    expect(JSON.parse(readFileSync(join(dir, record), 'utf8'))).toMatchObject(stored);
    await must(line.replace('halab shell', '$& --scripts run'));
    expect(existsSync(join(dir, marker))).toBe(true);
  });

  test('the faults in force are listed', async () => {
    const { expected, must } = unpacked();
    const status = await must('cp in-force.json lab/faults && { halab status --dir lab --json || true; }');
    expect(expected.faults.length).toBeGreaterThan(10);
    expect(JSON.parse(status).faults).toMatchObject(expected.faults);
  });

  test("the learner's progress is shown", async () => {
    const { expected, must } = unpacked();
    const listed = JSON.parse(await must('XDG_STATE_HOME=$PWD/learner halab learn --json'));
    expect(listed).toEqual(expect.arrayContaining(expected.progress.map((each) => expect.objectContaining(each))));
  });
});

test.each(releases.filter(since('0.7.0')))(
  'a host keeps its own files of release $name, and its other files follow the originals',
  async (release) => {
    const { dir, expected } = filesOf(release);
    const out = async (line) => (await runLine(root, dir, line)).out;
    const on = (host, line) => out(`halab shell ${host} --dir lab -c '${line}'`);
    const { differingHosts } = JSON.parse(await out('halab status --dir lab --json'));
    expect(expected.differingHosts).toEqual([{ host: 'm2', keys: ['fs.trash.interval'], files: ['hadoop-env.sh'] }]);
    expect(differingHosts).toMatchObject(expected.differingHosts);

    const edited = ['core-site.xml', 'hdfs-site.xml'];
    for (const name of edited) appendFileSync(join(dir, 'configs/book', name), '<!-- edited -->\n');
    const following = 'cd "$HADOOP_CONF_DIR" && grep -l "!-- edited" *.xml';
    expect(await on('m1', following)).toBe('core-site.xml\nhdfs-site.xml\n');
    expect(await on('m2', following)).toBe('hdfs-site.xml\n');
    expect(await on('m2', 'cat "$HADOOP_CONF_DIR/hadoop-env.sh"')).toBe('export MINE=1\n');
  },
);

test.each(['core-site.xml', 'hdfs-site.xml', 'zoo.cfg', 'log4j.properties'])(
  "conf refuses the user's %s among the unmarked files of the first release",
  async (name) => {
    const { dir } = filesOf({ name: '0.1.0' });
    const file = join(dir, 'conf', name);
    appendFileSync(file, name.endsWith('.xml') ? '<!-- mine -->\n' : '# mine\n');
    const before = readFileSync(file, 'utf8');
    expect((await halab('conf', join(dir, 'conf'), '--dir', join(dir, 'lab'))).code).toBe(1);
    expect(readFileSync(file, 'utf8')).toBe(before);
  },
);
