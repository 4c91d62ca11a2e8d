/** Walks the table of what docker and the service managers accept. Each entry must do what its group states. */
import { describe, expect, test } from 'vitest';
import { ACCEPTED, namesOfEntry } from '../../src/base/accepted.js';
import { serviceRequest } from '../../src/tools/hosts/services/request.js';
import { recordedLab } from './recorded-lab.js';

const traceOf = await recordedLab(
  [
    'datanode1: {scale: 2}',
    'journal2: {depends_on: {journal1: {condition: service_started, restart: true}}}',
    'journal3: {healthcheck: {test: "true"}, restart: always, networks: [default, front]}',
    'tools: {depends_on: [journal1]}',
    'debug: {image: "apache/hadoop:3.3.6", profiles: [debug]}',
  ],
  {
    'vars.env': 'A=b\nCOMPOSE_PROFILES=debug\n',
    'app/compose.yaml': 'services: {db: {}}',
    'compose.yaml': (text) => `${text}configs: {site: {file: site/core-site.xml}}`,
    'Dockerfile': 'HEALTHCHECK CMD true',
    'site/core-site.xml': '<configuration/>',
  },
);

const STOPPED = 'docker stop journal1';
const LEFT = 'docker network disconnect hdfs_default journal1';
const failsToStart = (world) => Object.assign(world, { failsToStart: true });

/** The steps in which an option is tried, by its command or by its command and name. `%` is its place. */
const STEPS = {
  'docker': ['docker % ps'],
  'docker version': ['docker version %'],
  'docker --version': ['docker %'],
  'docker start': [STOPPED, 'docker start % journal1'],
  'docker exec': ['docker exec % tools cat'],
  'docker run': ['docker run % apache/hadoop:3.3.6 cat'],
  'docker run --rm': ['docker run --name x % apache/hadoop:3.3.6 cat'],
  'docker cp': ['docker cp % a tools:/a'],
  'docker ps': [STOPPED, 'docker ps %'],
  'docker network connect': [LEFT, 'docker network connect % hdfs_default journal1'],
  'docker network disconnect': ['docker network disconnect % hdfs_default journal1'],
  'docker network ls': ['docker network ls %'],
  'docker info': ['docker info %'],
  'docker build': ['docker build % .'],
  'compose': ['docker compose % config --services', 'docker compose % stop'],
  'compose --version': ['docker compose %'],
  'compose --file': ['docker compose --project-directory app % ps'],
  'compose --project-directory': ['docker compose --project-directory app % ps'],
  'compose up': [STOPPED, 'docker compose up -d % journal2'],
  'compose up --detach': ['docker compose up % journal1'],
  'compose up --timeout': ['docker compose up -d --force-recreate % journal2'],
  'compose up --scale': ['docker compose up -d % datanode1'],
  'compose up --wait': [failsToStart, 'docker compose up -d % journal1'],
  'compose up --wait-timeout': ['docker compose up --wait % journal1'],
  'compose start --wait': [failsToStart, 'docker compose start % journal1'],
  'compose start --wait-timeout': ['docker compose start --wait % journal1'],
  'compose exec': ['docker compose exec % datanode1 cat'],
  'compose run': [STOPPED, 'docker compose run % tools cat'],
  'compose run --rm': ['docker compose run --name x % tools cat'],
  'compose cp': ['docker compose cp % a datanode1:/a'],
  'compose logs': ['docker compose logs % datanode1'],
  'compose ps': [STOPPED, 'docker compose ps %'],
  'compose ps --no-trunc': ['docker compose ps --format json %'],
  'compose config': ['docker compose config %'],
  'compose version': ['docker compose version %'],
  'systemctl': ['show', 'is-active', 'kill', 'poweroff'].map(
    (verb) => `systemctl % ${verb} ${verb === 'poweroff' ? '' : 'journalnode'}`,
  ),
  'supervisorctl': ['supervisorctl % restart journalnode'],
  'systemd-run': ['systemd-run -M tools % cat'],
};

/** The value of an option, by its command and name or by its name. Any other that takes one gets `x`. */
const VALUES = {
  ...{ 'timeout': 0, 'time': 0, 'signal': 'INT', 'restart': 'no', 'wait-timeout': 1, 'scale': 'datanode1=3' },
  ...{ 'env': 'A=b', 'env-file': 'vars.env', 'index': 2, 'volume': 'a:/a', 'since': '2029-01-01', 'tail': 1 },
  ...{ 'format': 'json', 'filter': 'name=front', 'status': 'exited', 'tag': 'apache/hadoop:3.3.6' },
  ...{ 'file': 'compose.yaml', 'project-directory': '.', 'profile': 'debug', 'progress': 'quiet' },
  ...{ 'machine': 'journal2', 'property': 'Id', 'P': 'Id', 'systemctl --host': 'journal2' },
  ...{ 'compose exec --interactive': 'false', 'compose run --interactive': 'false' },
};

const WARNING = /^docker: not applied: .*\n/gm;
const isRefused = ({ output }) => /^\w+: refused/m.test(output);
const withoutWarnings = (traces) => traces.map((each) => ({ ...each, output: each.output.replace(WARNING, '') }));

/** What became of a request, compared with the same request without the entry. */
function outcome(plain, changed) {
  if (changed.some((each, at) => isRefused(each) && !isRefused(plain[at]))) return 'refusal';
  if (JSON.stringify(withoutWarnings(plain)) !== JSON.stringify(withoutWarnings(changed))) return 'effect';
  return JSON.stringify(plain) === JSON.stringify(changed) ? 'nothing' : 'warning';
}

const OUTCOMES = { honoured: ['effect'], checked: ['refusal', 'warning'], warned: ['warning'] };
const walk = (entry) =>
  Object.keys(entry).flatMap((group) =>
    namesOfEntry(entry, group).map((name) => [name, group, OUTCOMES[group] ?? ['nothing']]),
  );

async function tryOption(command, name, word) {
  // A reboot would start a process.
  if (command === 'poweroff')
    return ['poweroff', 'reboot'].map((program) => {
      const { type, reboots, isForced } = serviceRequest(program, word ? [word] : []);
      return { output: `${program}: ${type}`, reboots, isForced };
    });
  const usual = [`${command.replace(/^compose/, 'docker compose')} % journal1`];
  const steps = STEPS[`${command} --${name}`] ?? STEPS[command] ?? usual;
  return traceOf(steps.map((step) => step.replace?.('%', word) ?? step));
}

describe.for(Object.entries(ACCEPTED.options).filter(([, entry]) => walk(entry).length > 0))(
  '%s',
  ([command, entry]) => {
    test.for(walk(entry))('option %s: %s', async ([name, , expected]) => {
      const takesValue = new RegExp(`(^|\\s)${name}(,\\w)?=`).test(Object.values(entry).join(' '));
      const value = VALUES[`${command} --${name}`] ?? (takesValue ? (VALUES[name] ?? 'x') : undefined);
      const word = `${name.length > 1 ? '--' : '-'}${name}${value === undefined ? '' : `=${value}`}`;
      expect(expected).toContain(outcome(await tryOption(command, name, ''), await tryOption(command, name, word)));
    });
  },
);

/** A value for each key that has an effect. Any other key gets `x`. */
const KEYS = {
  build: '.',
  command: 'hdfs version',
  container_name: 'box',
  depends_on: '[journal2]',
  deploy: '{replicas: 2}',
  domainname: 'example, hostname: tools',
  entrypoint: 'hdfs',
  environment: '[SECRET=x]',
  env_file: 'vars.env',
  extends: '{file: compose.yaml, service: namenode1}',
  healthcheck: '{test: "true"}',
  image: 'zookeeper:3.8.4',
  labels: '[role=client]',
  links: '[journal2]',
  network_mode: 'service:journal2',
  networks: '[front]',
  ports: '["81:80"]',
  profiles: '[debug]',
  restart: 'always',
  scale: '2',
  stop_grace_period: '0s',
  stop_signal: 'SIGINT',
  volumes: '["./a:/a"]',
};
const PROBE = [
  'docker stop journal2',
  'docker compose ps --format json',
  'docker compose up -d tools',
  'docker inspect -f {{.NetworkSettings.Networks}} tools',
  'docker compose exec tools printenv SECRET A',
  'docker compose run tools',
  'docker compose run -v ./a:/a tools cat /a',
  'docker compose stop tools',
  'docker compose ps -a --format {{.Status}} tools',
];

describe('a Compose service', async () => {
  const plain = await traceOf(PROBE, { service: 'tools: {}' });
  // It only decides which files the lab reads, and so which services are clients.
  const makesClient = async (key) => {
    const service = `other: {${key}: [{source: site, target: /core-site.xml}]}`;
    return outcome(await traceOf(['docker ps']), await traceOf(['docker ps'], { service }));
  };
  test.for([...walk(ACCEPTED.serviceKeys), ['unknown', 'warned', ['warning']], ['x-own', 'an extension', ['nothing']]])(
    'key %s: %s',
    async ([key, , expected]) => {
      const service = `tools: {${key}: ${KEYS[key] ?? 'x'}}`;
      const changed = async () => outcome(plain, await traceOf(PROBE, { service }));
      expect(expected).toContain(await (key === 'configs' ? makesClient(key) : changed()));
    },
  );
});

const jsonLines = (text) => text.match(/^[[{].*/gm).flatMap((line) => JSON.parse(line));
const assignments = (text) => [Object.fromEntries(text.match(/.+/g).map((line) => line.split('=')))];

const FIELDS = {
  'docker inspect': ['docker inspect -f json journal1 journal2 journal3 namenode1 zookeeper'],
  'docker ps': ['docker ps -a --format json'],
  'compose ps': ['docker compose ps -a --format json'],
  'docker network ls': ['docker network ls --format json'],
  'docker version': ['docker version --format json'],
  'docker info': ['docker info --format json'],
  'systemctl show': ['systemctl show journalnode', 'systemctl show namenode'],
};

test.for(Object.entries(ACCEPTED.fields))('the fields of %s are these, and vary as stated', async ([name, entry]) => {
  const queries = FIELDS[name];
  const changes = ['docker kill journal1', 'docker pause journal2', 'docker compose -p ci up -d --no-deps tools'];
  const service = 'journal2: {networks: [front]}';
  const renamed = queries.map((query) => query.replace('compose', 'compose -p ci'));
  const traces = await traceOf([...queries, ...changes, ...renamed], { service });
  const rows = traces
    .toSpliced(queries.length, changes.length)
    .flatMap(({ output }) => (name === 'systemctl show' ? assignments : jsonLines)(output));
  // `Label` is a function.
  const fields = namesOfEntry(entry).filter((field) => field !== 'Label');
  const pathsIn = (row, prefix = '') =>
    Object.entries(row).flatMap(([key, value]) =>
      fields.includes(prefix + key) || typeof value !== 'object' ? prefix + key : pathsIn(value, `${prefix}${key}.`),
    );
  expect(new Set(rows.flatMap((row) => pathsIn(row)))).toEqual(new Set(fields));
  const valuesOf = (field) =>
    new Set(rows.map((row) => JSON.stringify(field.split('.').reduce((at, key) => at[key], row))));
  expect(fields.filter((field) => valuesOf(field).size > 1)).toEqual(
    namesOfEntry(entry, 'honoured').filter((field) => fields.includes(field)),
  );
});
