import { expect, test } from 'vitest';
import { dockerRequest } from '../../src/tools/hosts/docker-request.js';

function request(line) {
  const [program, ...words] = line.split(' ');
  return dockerRequest(program, words, (name) => ['m1', 'name-node'].includes(name));
}

test.for([
  ['docker stop m1', 'stop'],
  ['docker --context prod container stop m1 -t 5', 'stop'],
  ['docker stop --time=0 m1', 'kill'],
  ['podman kill m1', 'kill'],
  ['docker kill -s TERM m1', 'stop'],
  ['docker kill --signal=SIGSTOP m1', 'pause'],
  ['docker compose -f ha.yaml restart m1', 'restart'],
  ['docker-compose -p ha start m1', 'start'],
  ['docker unpause m1', 'resume'],
])('%s', ([line, action]) => expect(request(line)).toEqual({ type: 'act', action, hosts: ['m1'] }));

test("exec keeps the command's own options", () => {
  expect(request('docker exec -itu alice -w /data -e A=b m1 ls -w 9')).toEqual({
    type: 'exec',
    host: 'm1',
    prefix: 'export A=b\ncd /data || exit\n',
    words: ['sudo', '-u', 'alice', 'ls', '-w', '9'],
  });
});

test.for([
  'docker rm -f m1',
  'docker cp a m1:/a',
  'docker network disconnect ha m1',
  'docker ps -qf name=m1',
  'docker stop ha-name-node-1',
  'docker exec ha_m1_1 jps',
  'docker stop /m1',
  'docker stop m1 db',
  'docker kill -s HUP m1',
  'docker --unknown value stop m1',
  'docker compose down -v',
  'docker-compose stop',
  'podman stop --all',
])('refused: %s', (line) => expect(request(line).type).toBe('refused'));

test.for(['docker ps', 'docker stop m10', 'docker exec db ping m1', 'docker run client hdfs://m1:9000', 'docker'])(
  'passed on: %s',
  (line) => expect(request(line).type).toBe('machine'),
);
