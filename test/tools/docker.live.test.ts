/** The lab's docker in a running Compose project. The messages are those of Docker 28 and Compose 5. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { readFaults } from '../../src/cluster/faults/faults.js';
import { openLab } from '../../src/cluster/lab.js';
import { copyExample, override } from '../cluster/compose-fixture.js';
import { Tmux } from '../tmux.js';
import { mockMachine } from './mock-machine.js';

const files = {
  ...override(
    'tools: {volumes: ["./input:/halab-input"], networks: [default, front]}',
    `namenode1: {volumes: ["\${NAME_DIR:-./data}:/hadoop/dfs/name"], networks: [default, front]}`,
    'hive: {depends_on: [namenode1]}',
  ),
  '.env': 'HADOOP_VERSION=3.5.0\n',
  'input/a.txt': 'mounted\n',
  'input/job.sh': '#!/bin/bash\nhostname\n',
  'data/current/VERSION': 'real\n',
};
const { lab, conf, home, env, shell, shellCommand, halab, calls } = mockMachine({
  writeFiles: (dir) => copyExample(dir, files),
  host: 'namenode2',
});
const typed = async (line) => (await shell(`cd '${conf}'; exec 2>&1; ${line}`)).out.replace(/[0-9a-f]{64}/g, 'ID');
const active = async () => (await lab.status()).active;
const makeActive = async (id) => {
  const other = id === 'nn1' ? 'nn2' : 'nn1';
  if ((await active()) !== id) expect(await typed(`hdfs haadmin -failover ${other} ${id}`)).toContain('successful');
};
const WAIT = { timeout: 60_000 };
let started = '';

beforeAll(async () => {
  started = (await halab('up', conf, '--profile', 'fast')).out;
});
afterEach(() => expect(calls()).toEqual([]));

test("up reports the project, and the example's own test passes", async () => {
  expect(started).toMatch(/Compose +\S+compose.yaml, \S+override.yaml\n +Clients +tools\n +Not in lab grafana, hive\n/);
  expect(started).toContain('To change  --compose FILE, or --no-compose\n');
  await makeActive('nn1');
  expect(await typed('./test-failover.sh')).toMatch(/hdfs-namenode1-1 +Exited \(137\).*PASSED\n$/s);
  expect(await active()).toBe('nn2');
});

test("hdfs has the client defaults of the image's release, and the roles keep their own", async () => {
  expect(started).toMatch(/Image +Hadoop 3\.5: /);
  const lines = `key=ipc.client.rpc-timeout.ms
    docker exec tools hdfs getconf -confKey $key; hdfs getconf -D $key=7 -confKey $key
    curl -s "localhost:9871/conf?name=$key" | grep -o '<value>[0-9]*'`;
  expect(await typed(lines)).toBe('120000\n7\n<value>0\n');
});

test('kill sends its signal', async () => {
  const lines = `docker kill -s INT journal3; docker logs journal3 | grep -o 'RECEIVED SIGNAL.*'
    docker inspect -f '{{.State.ExitCode}}' journal3; docker start journal3`;
  expect(await typed(lines)).toBe('journal3\nRECEIVED SIGNAL 2: SIGINT\n130\njournal3\n');
});

test('a stopped container runs nothing, and up also starts what a service depends on', async () => {
  const lines = `docker stop hdfs-journal3-1; docker exec journal3 true || docker compose exec journal3 true ||
    docker kill journal3 || ssh journal3 true 2> /dev/null || docker compose ps --status exited --services
    state() { docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' journal3; }
    export COMPOSE_PROGRESS=quiet
    docker compose up -d --no-deps namenode1; state; docker compose up -d namenode1; state`;
  expect((await typed(lines)).trim().split('\n')).toEqual([
    'hdfs-journal3-1',
    'Error response from daemon: container ID is not running',
    'service "journal3" is not running',
    'Error response from daemon: cannot kill container: journal3: container ID is not running',
    'journal3',
    'exited 143',
    'running 0',
  ]);
});

test('a container outlives a daemon that is not its command, and follows what halab does', async () => {
  const state = (name) => `docker ps -af name=${name} --format {{.State}}`;
  const lines = `docker pause datanode1 && ! docker exec datanode1 true; docker unpause datanode1
    docker pause journal3; halab kill jn3 > /dev/null; ${state('journal3')}
    docker stop -t 0 namenode1; halab heal > /dev/null; halab stop namenode1 > /dev/null; ${state('namenode1')}
    docker restart namenode1`;
  expect(await typed(lines)).toMatch(
    /datanode1 is paused, unpause.*\ndatanode1\njournal3\nexited\nnamenode1\nrunning\nnamenode1\n$/,
  );
});

test("redirections, mounts and copies use the host's files, and change none of the user's", async () => {
  const lines = `docker exec -e F=~/note tools sh -euc 'echo a > $F; echo $(cat < $F)b >> "$F"
      hdfs dfs -put $F /halab-input/a.txt /'
    docker compose exec tools bash -c 'cd /halab-input; rm -f job.sh; echo x > a.txt; echo new > /halab-input/b.txt'
    docker exec -w /halab-input tools ./job.sh; docker exec -w /halab-input tools tail -n 1 job.sh
    echo ignored | docker exec tools cat
    docker cp input tools:/tmp/in && docker compose cp tools:/tmp/in/a.txt ~/back
    docker exec -u alice tools hdfs dfs -cat /note /a.txt 2> /dev/null
    docker exec tools cat /halab-input/a.txt /halab-input/b.txt`;
  expect(await typed(lines)).toBe('tools\nhostname\na\nab\nmounted\nx\nnew\n');
  expect([existsSync(join(home, 'note')), readdirSync(join(conf, 'input'))]).toEqual([false, ['a.txt', 'job.sh']]);
  expect(readFileSync(join(home, 'back'), 'utf8')).toBe('mounted\n');
});

test('exec reads an env file, also from a pipe', async () =>
  expect(await typed(`docker exec --env-file <(echo APP_HOME=/a) tools sh -c 'echo $APP_HOME'`)).toBe('/a\n'));

test('an interactive shell has its user, directory, variables and mounts', async () => {
  const tmux = new Tmux(lab.home);
  await tmux.start(120, 40);
  onTestFinished(() => tmux.end());
  const line = 'docker exec -it -w /halab-input -e APP_HOME=/app -u alice tools /bin/bash -l';
  await tmux.open(
    [...shellCommand, '-c', line],
    Object.entries(env).map((pair) => pair.join('=')),
  );
  await tmux.shows('@tools');
  await tmux.press(
    'echo $HADOOP_USER_NAME $APP_HOME $(tail -n 1 job.sh) $(tail -n 1 /halab-input/job.sh); exit',
    'Enter',
  );
  await tmux.shows(/alice \/app hostname hostname\n.*exit code 0/s);
});

test('a published port is on localhost in the shell, and not in a container', async () => {
  const url = (port) => `curl -s localhost:${port} -o /dev/null -w '%{remote_ip}:%{remote_port} '`;
  const [first, second] = (await lab.status()).hosts
    .flatMap(({ roles }) => roles.filter(({ kind }) => kind === 'namenode'))
    .map(({ address, httpPort }) => `${address}:${httpPort} `);
  const lines = `${url(9871)}; nc -z localhost 9871 2> /dev/null && docker exec namenode2 ${url(9870)}
    docker exec namenode2 sh -c 'grep -c :9871: "$CURL_HOME/.curlrc"'`;
  expect(await typed(lines)).toBe(`${first}${second}0\n`);
});

test('logs', async () => {
  await makeActive('nn2');
  const files = '/var/log/hadoop/*zkfc*.out /var/log/hadoop-hdfs/*zkfc*.log /var/log/hadoop/hdfs/*zkfc*';
  expect(await typed(`docker exec namenode2 sh -c 'grep -hom1 "Trying to make" ${files}'`)).toBe(
    'Trying to make\n'.repeat(3),
  );
  expect(await typed('docker compose logs --tail 1 namenode2; docker logs --since 2999-01-01 namenode2')).toMatch(
    /^namenode2-1 {2}\| .*\n$/,
  );
});

test('leaving a network cuts a container from those that share no other', async () => {
  await makeActive('nn2');
  const cuts = () => readFaults(openLab({ dir: lab.dir })).map(({ fault }) => fault.to.join());
  expect(
    await typed('docker network disconnect default namenode2 || docker network disconnect hdfs_default namenode2'),
  ).toContain('network default not found');
  expect(cuts()).toEqual(['*']);
  await expect.poll(active, WAIT).toBe('nn1');
  expect(
    await typed('docker network connect hdfs_default namenode2; docker network disconnect hdfs_default tools'),
  ).toBe('');
  expect(cuts()).toEqual(['datanode1,journal1,journal2,journal3,namenode2,zookeeper']);
  const ask = (host) => `docker exec tools ssh -o ConnectTimeout=0 ${host} hostname`;
  expect(await typed(`${ask('namenode1')}; ${ask('namenode2')}`)).toMatch(/^namenode1\n.*timed out/);
  expect(await typed('halab heal > /dev/null; docker network connect hdfs_default tools')).toContain('already exists');
});

test('other commands and services', async () => {
  expect(
    await typed(
      `docker compose build && ! docker compose rm namenode1 &&
      docker compose up -d hive && docker compose stop grafana && docker compose logs grafana`,
    ),
  ).toMatch(/build does nothing.*refused.*docker kill NAME.*stubbed, not run: docker compose up -d hive/s);
  expect(calls()).toEqual(['docker compose logs grafana']);
});

test('the advice for a refused command works while a JournalNode is down', async () => {
  const advice = async (line) =>
    (await typed(line))
      .match(/(?<=`)(docker|halab) [^`]+|halab net isolate \S+/g)
      .map((each) => each.replace('NAME', 'datanode1').replace('FILE', 'compose.yaml --compose compose.override.yaml'));
  const state = 'docker inspect -f {{.State.Status}} datanode1';
  await makeActive('nn1');
  await typed('docker kill journal3');
  const [stop, kill, start] = await advice('docker compose rm datanode1');
  const steps = [stop, start, kill, start].map((each) => `${each} > /dev/null && ${state}`);
  expect(await typed(steps.join('; '))).toBe('exited\nrunning\n'.repeat(2));
  const [list] = await advice('docker top datanode1');
  expect(await typed(list)).toContain('DataNode');
  const [isolate] = await advice('docker exec datanode1 systemctl stop network');
  expect(await typed(`${isolate}; ssh -o ConnectTimeout=0 datanode1 true`)).toContain('timed out');
  await typed('halab heal; docker kill journal3');
  const [up] = await advice('cd; docker compose stop');
  expect(await typed(up)).toContain('is up: nn1 is active');
});

const cycle = (option) =>
  typed(`docker exec tools hdfs dfs -touchz /marker && docker compose --progress quiet down ${option}
    { docker ps -aq; docker compose up -d
    docker exec tools hdfs dfs -test -e /marker; echo $?; docker exec tools hdfs dfs -ls -C -d /; } 2> /dev/null`);

async function storeNamesIn(volume) {
  const volumes = (text) => `${text}\nvolumes: {names: {}, shared: {external: true}}`;
  copyExample(conf, { '.env': `NAME_DIR=${volume}`, 'compose.yaml': volumes });
  await halab('up', conf);
}

test('down -v keeps the data if it is on a bind mount or an external volume', async () => {
  await storeNamesIn('./data');
  expect(await cycle('-v')).toMatch(/^halab: no data was deleted.*nn1.*\/data\b.*\n0\n\/\n$/);
  expect(readFileSync(join(conf, 'data/current/VERSION'), 'utf8')).toBe('real\n');
  await storeNamesIn('shared');
  expect(await typed('docker compose down -v namenode1')).toMatch(/no data was deleted.*nn1.*shared/);
});

test("down keeps the data on a volume, and down -v deletes only the lab's", async () => {
  await storeNamesIn('names');
  expect(await cycle('')).toBe('0\n/\n');
  expect(await cycle('-v')).toMatch(/^halab: deleted the lab's data of .*\n1\n\/\n$/);
  expect([await active(), readFileSync(join(conf, 'data/current/VERSION'), 'utf8')]).toEqual(['nn1', 'real\n']);
});

test('up takes a project name and more DataNodes', async () => {
  const lines = `docker stop journal3; ! docker stop ci-journal3-1 && docker compose -p ci up -d --scale datanode1=2
    docker compose up -d --scale datanode1=1 ||
      docker ps -f name=datanode -f name=journal3 --format '{{.Names}} {{.Networks}}'`;
  expect(await typed(lines)).toMatch(
    /renames the project.*refused.*\n(ci-datanode1-\d ci_default\n){2}ci-journal3-1 ci_default\n$/s,
  );
  await expect.poll(() => typed('docker exec ci-tools-1 hdfs dfsadmin -report'), WAIT).toContain('Live datanodes (2)');
});

test('a command ends with its container, even if that has been renamed', async () => {
  const lines = `docker exec tools sleep 60 & until docker exec tools pgrep -x sleep > /dev/null; do :; done
    docker compose -p other --progress quiet up -d tools; docker kill other-tools-1; wait $!; echo $?
    docker start tools; docker exec tools true`;
  expect(await typed(lines)).toBe('other-tools-1\n137\ntools\n');
});
