import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { defaultFiles } from '../../src/config/compose/find.js';
import { readCompose } from '../config/compose/strict.js';
import { chooseCluster } from '../../src/config/repository/choose.js';
import { parseCommandLine } from '../../src/tools/hosts/docker/command-line.js';
import { idOf } from '../../src/tools/hosts/docker/names.js';
import { onlyReads } from '../../src/tools/hosts/docker/only-reads.js';
import { ownershipOf } from '../../src/tools/hosts/docker/ownership.js';
import { routeOf } from '../../src/tools/hosts/docker/route.js';
import { copyExample, override } from '../cluster/compose-fixture.js';

const dir = copyExample(mkdtempSync(join(tmpdir(), 'halab-route-')), {
  ...override('hive: {depends_on: [namenode1]}', 'datanode1: {scale: 2, volumes: ["blocks:/data"]}'),
  'app/compose.yaml': 'services: {db: {}}',
  'old.yaml': 'services: {namenode1: {}}',
});
afterAll(() => rmSync(dir, { recursive: true }));

async function route(text, plan) {
  const [program, ...words] = text.split(' ');
  const line = parseCommandLine(program, words);
  const found = routeOf(line, plan, await ownershipOf(line, plan, dir, {}));
  if (found.type !== 'lab') return found.type;
  const hosts = found.containers.map(({ host }) => host);
  return [found.command, ...(hosts.length === plan.hosts.length ? ['all'] : hosts)].join(' ');
}

const all = (outcome, lines) => lines.map((line) => [line, outcome]);

test.for([
  ...all(true, ['ps -a', 'logs db', '-H tcp://a inspect db', 'image ls', 'volume inspect a', 'service ps a']),
  ...all(true, ['pull a', 'buildx build -t a .', 'compose build', 'compose -p a logs', 'compose config']),
  ...all(false, ['kill a', 'exec db ps', 'run ls', 'push a', 'volume rm ls', 'config rm a', 'compose up', 'login']),
  ...all(false, ['build --push .', 'build -o type=registry .', 'compose build --push', '--unknown ps rm a']),
])('docker %s only reads, builds or pulls: %s', ([line, reads]) =>
  expect(onlyReads(parseCommandLine('docker', line.split(' ')))).toBe(reads),
);

describe('without a Compose file', () => {
  const plan = { hosts: ['m1', 'name-node'].map((name) => ({ name, roles: [] })) };
  test.for([
    ['docker --context prod container stop m1 -t 5', 'stop m1'],
    ['docker stop --time=0 /m1', 'stop m1'],
    ['podman kill -s HUP m1', 'kill m1'],
    ['docker compose -f ha.yaml restart m1', 'restart m1'],
    ['docker-compose -p ha start m1', 'start m1'],
    ['docker exec -itu alice -w /data -e A=b m1 ls -w 9', 'exec m1'],
    ['docker cp a m1:/a', 'cp m1'],
    ['docker network disconnect ha m1', 'network disconnect m1'],
    ['docker ps -qf name=m1', 'ps'],
    ['docker rm -f m1', 'rm m1'],
    ...all('refused', [
      'docker rm -fv m1',
      'docker --unknown value compose stop m1',
      'docker stop ha-name-node-1',
      'docker exec ha_m1_1 jps',
      'docker stop m1 db',
      'docker --unknown value stop m1',
      'docker exec --unknown value m1 jps',
      'docker compose down -v',
      'docker compose down -v m1',
      'docker-compose stop',
      'podman stop --all',
    ]),
    ...all('machine', [
      'docker ps',
      'docker stop m10',
      'docker exec db ping m1',
      'docker run client hdfs://m1:9000',
      'docker compose run app m1',
      'docker build -t m1 .',
      'docker compose up -d',
      'docker',
    ]),
  ])('%s: %s', async ([line, outcome]) => expect(await route(line, plan)).toBe(outcome));
});

test.for([
  ['docker compose -f old.yaml up -d', 'machine'],
  ['docker compose up --build', 'machine'],
  ['docker compose up -d grafana', 'machine'],
  ['docker compose -f app/compose.yaml up -d', 'machine'],
])("without one, but with a file that has the lab's hosts, %s: %s", async ([line, outcome]) =>
  expect(await route(line, (await draftPlan(dir)).draft)).toBe(outcome),
);

describe('with ZooKeeper in a second file', async () => {
  const split = copyExample(join(dir, 'deep/down/split'), {
    'compose.yaml': (text) => text.replace('  zookeeper:\n    image: zookeeper:3.8.4\n', ''),
    'zk/stack.yml': 'services: {zookeeper: {image: zookeeper}}',
  });
  const { draft } = await draftPlan(split, { projects: chooseCluster(split).projects });
  test.for([
    ['-f zk/stack.yml down -v', 'down zookeeper'],
    ['-f compose.yaml stop', 'stop datanode1 journal1 journal2 journal3 namenode1 namenode2 tools'],
    ['-f compose.yaml -f zk/stack.yml up -d', 'up all'],
  ])('%s: %s', async ([words, outcome]) =>
    expect(await route(`docker compose ${words.replaceAll('-f ', '-f deep/down/split/')}`, draft)).toBe(outcome),
  );
});

describe('with one', async () => {
  const { draft } = await draftPlan(dir, { projects: [readCompose(defaultFiles(dir, {}), {})] });
  test.for([
    ['docker compose down -v', 'down all'],
    ['docker compose --project-directory conf ps', 'ps all'],
    ['docker-compose -f conf/../compose.yaml -f old.yaml up -d', 'up all'],
    ['docker compose --project-directory / -p hdfs stop', 'stop all'],
    ['docker compose up -d namenode1 hive', 'up namenode1'],
    ['docker compose stop datanode1', 'stop datanode1-1 datanode1-2'],
    ['docker compose exec --index 2 datanode1 jps', 'exec datanode1-2'],
    ['docker compose run --rm -T --no-deps --entrypoint hdfs tools dfs -ls', 'run tools'],
    ['docker run --rm --network hdfs_default apache/hadoop:3.3.6 hdfs', 'run tools'],
    [`docker kill ${idOf({ name: 'hdfs-namenode2-1' }).slice(0, 12)}`, 'kill namenode2'],
    ['docker container ls -a', 'ps'],
    ['docker compose build --no-cache', 'build'],
    ['docker build --no-cache -t apache/hadoop:3.3.6 .', 'build'],
    ['docker image pull --platform linux/amd64 docker.io/library/zookeeper:3.8.4', 'pull'],
    ['docker compose pull namenode1 grafana', 'pull'],
    ['docker update --restart=no hdfs-namenode1-1', 'update namenode1'],
    ['docker info', 'info'],
    ...all('refused', [
      'docker compose -f app/compose.yaml down -v',
      'docker compose -f old.yaml down -v',
      'docker compose -f old.yaml up -d',
      'docker compose -f missing.yaml up',
      'docker compose --project-directory / down -v',
      'docker compose --dry-run down -v',
      'docker compose down -v typo',
      'docker compose down -v --help',
      'docker compose rm -fsv',
      'docker compose up --exit-code-from grafana',
      'docker compose up --attach hive --attach grafana',
      'docker compose scale namenode1=0',
      'docker compose exec --index 3 datanode1 jps',
      'docker service scale stack_namenode1=0',
      'docker system prune -f',
      'docker volume rm hdfs_blocks',
      'docker network rm hdfs_default',
      'docker rmi zookeeper:3.8.4',
      'docker run --net=hdfs_default busybox',
      'docker run --network container:hdfs-namenode1-1 busybox',
      'docker run --volumes-from hdfs-namenode1-1 busybox',
      'docker update --memory=1g hdfs-namenode1-1',
      'docker --unknown compose down',
    ]),
    ...all('machine', [
      'docker compose restart grafana',
      'docker logs hdfs-grafana-1',
      'docker ps -f name=grafana',
      'docker compose -f app/compose.yaml up',
      'docker run busybox',
      'docker build -t app --build-arg BASE=apache/hadoop:3.3.6 .',
      'docker buildx build .',
      'docker pull busybox',
      'docker compose build grafana',
    ]),
    ['docker compose up -d hive', 'machine'],
  ])('%s: %s', async ([line, outcome]) => expect(await route(line, draft)).toBe(outcome));
});
