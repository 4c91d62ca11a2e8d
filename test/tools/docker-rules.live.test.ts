/** What the lab's docker and service managers ask of the roles. The rules are those of Docker 28 and Compose 5. */
import { describe, expect, test } from 'vitest';
import { recordedLab } from './recorded-lab.js';

const IMAGE = 'image: "apache/hadoop:3.3.6"';
const traceOf = await recordedLab(
  [
    'zkfc-a: {network_mode: "service:namenode1"}',
    'namenode2: {container_name: second}',
    'zkfc-b: {network_mode: "container:second"}',
    `sidecar: {${IMAGE}, network_mode: "service:datanode1"}`,
    'journal2: {networks: [default, front]}',
    'journal3: {networks: [default, front]}',
    `debug: {${IMAGE}, profiles: [debug]}`,
  ],
  {
    'compose.yaml': (text) => text.replace('datanode1:', `datanode1:\n    stop_signal: \${STOP:-TERM}`),
    'ci.env': 'COMPOSE_PROJECT_NAME=ci\nPASSWORD=x',
    'ci.yaml': 'name: ci',
    'elsewhere/.env': 'COMPOSE_PROJECT_NAME=ci',
    'app/compose.yaml': 'services: {journal1: {image: a}}',
    'stop.env': 'STOP=INT',
    'vars.env': '# a comment\n A=b c\r\n\nB\nC=1',
  },
);

const last = async (steps, options) => (await traceOf(steps, options)).at(-1);
const effectsOf = async (steps, options) => (await traceOf(steps, options)).map(({ effects }) => effects.join('; '));
const outputOf = async (steps, options) => (await last(steps, options)).output;

/** Removes what release 0.8.0 did not store. */
const NEW_FIELDS = 'networkMode restartsWith isJob restart stopSignal stopGraceMs labels variables unapplied';
const editPlan = (text) =>
  JSON.stringify(JSON.parse(text), (key, value) => (NEW_FIELDS.split(' ').includes(key) ? undefined : value));

describe('a shared network', () => {
  test.for([
    ['docker kill namenode1', 'cut zkfc1 from *; kill nn1'],
    ['docker stop second', 'cut zkfc2 from *; stop nn2'],
    ['docker rm -f datanode1', 'cut sidecar from *; kill dn1'],
    ['docker restart namenode1', 'cut zkfc1 from *; stop nn1; start nn1'],
    ['docker network disconnect hdfs_default datanode1', 'cut datanode1,sidecar from *'],
    ['docker pause namenode1', 'pause nn1'],
    ['docker stop namenode1 zkfc-a', 'stop nn1,zkfc1'],
    ['docker compose restart namenode1', 'stop nn1,zkfc1; start nn1,zkfc1'],
    ['docker compose restart --no-deps namenode1', 'cut zkfc1 from *; stop nn1; start nn1'],
  ])('%s: %s', async ([line, effects]) => expect(await effectsOf([line])).toEqual([effects]));

  test('returns only with the restart that the warning names', async () => {
    const before = ['docker kill namenode1', 'docker compose up -d'];
    const { output, effects } = await last(before);
    expect(effects).toEqual(['start nn1']);
    const [advice] = output.match(/(?<=`)docker [^`]+/);
    expect((await last([...before, advice])).effects).toEqual(['stop zkfc1', 'heal zkfc1', 'start zkfc1']);
  });

  test('is lost at the latest when its crashed owner starts', async () => {
    const crash = (world) => world.states.set('dn1', 'stale');
    expect(await effectsOf([crash, 'docker start datanode1'])).toEqual(['cut sidecar from *; start dn1']);
  });

  test('returns with its healed fault', async () => {
    const heal = (world) => Object.assign(world, { faults: [] });
    expect(await outputOf(['docker kill namenode1', heal, 'docker start namenode1'])).toBe('namenode1\n');
  });

  test.for(['docker start zkfc-a', 'docker restart zkfc-a', 'docker compose up -d --no-deps zkfc-a'])(
    'cannot be joined while its owner is stopped: %s',
    async (line) =>
      expect(await last(['docker stop namenode1 zkfc-a', line])).toEqual({
        output: expect.stringContaining('cannot join network namespace of a non running container'),
        code: 1,
        effects: [],
      }),
  );

  test('is also lost in a lab of release 0.8.0, which does not know its restart policies', async () => {
    const steps = [
      'docker kill namenode1',
      'docker compose restart datanode1',
      'docker inspect -f {{.HostConfig.RestartPolicy}} tools',
    ];
    const [killed, restarted, inspected] = await traceOf(steps, { editPlan });
    expect([killed.effects, restarted.effects]).toEqual([
      ['cut zkfc1 from *', 'kill nn1'],
      ['stop dn1', 'start dn1'],
    ]);
    expect(inspected.output).toContain('refused');
  });
});

test('containers reach each other while they are on one network', async () => {
  const steps = ['disconnect hdfs_front journal2', 'disconnect hdfs_default journal3', 'connect hdfs_front journal2'];
  const [first, second, third] = await effectsOf(steps.map((each) => `docker network ${each}`));
  expect(first).toBe('');
  expect(second).toMatch(/cut journal3 from \S*journal2/);
  expect(third).toMatch(/heal journal2; cut journal3 from \S+; heal journal3/);
  expect(third).not.toMatch(/from \S*journal2/);
});

const freeze = (world) => world.states.set('jn1', 'paused');

test.for([
  ['stop_signal: SIGKILL', ['docker compose stop journal1'], 'kill jn1', 137],
  ['stop_signal: SIGKILL', ['docker stop -s TERM journal1'], 'stop jn1', 143],
  ['stop_signal: INT', ['docker stop journal1'], 'SIGINT jn1; stop jn1', 130],
  ['stop_signal: SIGRTMIN+3', ['docker stop journal1'], 'stop jn1', 143],
  ['stop_signal: QUIT', ['docker stop journal1'], 'SIGQUIT jn1; kill jn1 after 10 s', 137],
  ['stop_signal: QUIT, stop_grace_period: 0m20s', ['docker stop journal1'], 'SIGQUIT jn1; kill jn1 after 20 s', 137],
  ['stop_grace_period: 20s', [freeze, 'docker stop -t 1 journal1'], 'SIGTERM jn1; kill jn1 after 0 s', 137],
  ['stop_grace_period: soon', ['docker pause journal1', 'docker stop journal1'], 'stop jn1', 143],
])('with %s, %j: %s', async ([keys, steps, effects, code]) => {
  const query = 'docker inspect -f {{.State.ExitCode}} journal1';
  const [stop, state] = (await traceOf([...steps, query], { service: `journal1: {${keys}}` })).slice(-2);
  expect([stop.effects.join('; '), state.output]).toEqual([effects, `${code}\n`]);
});

test.for([
  [['docker compose up -d'], ''],
  [['docker compose up -d debug'], 'running\n'],
  [['docker compose --profile debug up -d', 'docker compose down'], 'running\n'],
  [['COMPOSE_PROFILES=a,debug docker compose up -d', 'docker compose --profile "*" stop'], 'exited\n'],
  [['COMPOSE_PROFILES=debug docker compose --profile other up -d'], ''],
  [['docker compose -p ci up -d'], ''],
])('after %j, a service with a profile is %j', async ([steps, state]) =>
  expect(await outputOf([...steps, 'docker ps -af name=debug --format {{.State}}'])).toBe(state),
);

test.for([
  ['tools: {command: hdfs namenode -format}', 'exited'],
  [`tools: {command: "bash -c 'sleep 9; hdfs dfs -mkdir /a'"}`, 'exited'],
  ['grafana: {depends_on: {tools: {condition: service_completed_successfully}}}', 'exited'],
  [`tools: {command: "bash -c 'hdfs dfs -mkdir /a; sleep infinity'"}`, 'running'],
])('with %s, the client is %s', async ([service, state]) => {
  const query = 'docker inspect -f {{.State.Status}} tools';
  const [first, up, second] = await traceOf([query, 'docker compose up -d', query], { service });
  expect([first.output, second.output]).toEqual([`${state}\n`, `${state}\n`]);
  expect(up.output.includes('no one-shot jobs')).toBe(state === 'exited');
});

test.for([
  ['tools: {}', 'none'],
  ['tools: {healthcheck: {test: [NONE]}}', 'none'],
  ['tools: {healthcheck: {test: "true"}}', 'healthy'],
  ['grafana: {depends_on: {tools: {condition: service_healthy}}}', 'healthy'],
])('with %s, its health is %s', async ([service, health]) => {
  const [guarded, plain, listed] = await traceOf(
    [
      'docker inspect -f "{{if .State.Health}}{{.State.Health.Status}}{{else}}none{{end}}" tools',
      'docker inspect -f {{.State.Health.Status}} tools',
      `docker ps -f name=tools -f health=${health} --format {{.State}}`,
    ],
    { service },
  );
  expect([guarded.output, plain.code, listed.output]).toEqual([`${health}\n`, health === 'none' ? 1 : 0, 'running\n']);
});

describe("another project's name", () => {
  const NAMED = [
    'docker compose -p ci',
    'docker compose --project-name=ci',
    'COMPOSE_PROJECT_NAME=ci docker compose',
    'docker compose --env-file ci.env',
    'docker compose -f compose.yaml -f ci.yaml',
    'docker compose -f compose.yaml --project-directory elsewhere',
  ];
  test.for(NAMED)('%s does not act on the lab until its up', async (compose) => {
    const idle = ['down -v', 'down -v journal1', 'kill journal1', 'stop', 'restart', 'pause', 'ps -q'];
    const failing = ['start', 'exec journal1 jps', 'cp a journal1:/a'];
    const before = await traceOf([...idle, ...failing].map((each) => `${compose} ${each}`));
    expect(before.flatMap(({ effects }) => effects)).toEqual([]);
    expect(before.map(({ code }) => code)).toEqual([...idle.map(() => 0), ...failing.map(() => 1)]);
    for (const { output } of before) expect(output).toMatch(/^docker: \w+ does nothing for the project ci[^\n]*\n$/);
    const [advice] = before[0].output.match(/(?<=`)docker [^`]+/);
    for (const up of [advice, `${compose} up -d`, `${compose} run tools`])
      expect(await effectsOf([up, 'docker compose -p hdfs down -v', `${compose} down -v journal1`])).toEqual([
        expect.any(String),
        '',
        'stop jn1; wipe jn1',
      ]);
  });

  test("after a rename, the files' own name is another project's", async () =>
    expect(await effectsOf(['docker compose -p ci up -d', 'docker compose down -v'])).toEqual(['', '']));

  test('another project with a service of the same name neither stops nor renames the lab', async () => {
    const other = ['stop journal1', 'up -d journal1'].map((each) => `docker compose -f app/compose.yaml ${each}`);
    expect(await effectsOf([...other, 'docker compose stop journal1'])).toEqual(['', '', 'stop jn1']);
  });
});

test('each of two files keeps the name under which it was started', async () => {
  const second = '/missing/zk.yaml';
  const inSecondFile = (text) =>
    JSON.stringify(JSON.parse(text), (key, value) => {
      if (key === 'files') return [...value, second];
      return value?.name === 'zookeeper' && value.containers ? { ...value, file: second } : value;
    });
  const steps = ['-p main up -d', `-f ${second} -p zk up -d`, '-p main stop journal1', `-f ${second} -p zk stop`];
  const effects = await effectsOf(
    steps.map((each) => `docker compose ${each}`),
    { editPlan: inSecondFile },
  );
  expect(effects).toEqual(['', '', 'stop jn1', 'stop zk1']);
});

test('an env file that changes a service is refused until its variables are exported', async () => {
  const up = 'docker compose --env-file stop.env up -d';
  const traces = await traceOf([up, `STOP=INT ${up}`, 'docker compose --env-file missing ps']);
  expect(traces.map(({ code }) => code)).toEqual([1, 0, 1]);
  expect(traces[0].output).toContain('changes the service datanode1');
});

test('exec passes every variable that it can, and names the others', async () => {
  const options = '--env-file vars.env -e C=2 -e APP_HOME=/a -e HADOOP_HOME=/b -e a.b=c -e UNSET';
  const { output, effects } = await last([`B=inherited docker exec ${options} tools true`]);
  expect(effects[0].match(/(?<=export ).*/g).map((each) => each.replaceAll("'", ''))).toEqual([
    'A=b c',
    'B=inherited',
    'C=2',
    'APP_HOME=/a',
  ]);
  expect(output).toMatch(/^docker: not applied: HADOOP_HOME, .*\ndocker: not applied: a\.b, .*\n$/);
});

test('rm needs -f for a running container, and up makes a new one', async () => {
  const steps = ['rm', 'rm -f', 'rm -f', 'rm', 'start', 'compose up -d', 'stop', 'rm'];
  const traces = await traceOf(steps.map((each) => `docker ${each} journal1`));
  expect(traces.map(({ code, effects }) => `${code} ${effects}`.trim())).toEqual(
    '1,0 kill jn1,0,1,1,0 start jn1,0 stop jn1,0'.split(','),
  );
  expect(traces[0].output).toContain('container is running: stop the container before removing or force remove');
});

test('a restart policy is shown, and a restart that Docker would make is reported as missing', async () => {
  const query = 'docker inspect -f {{.HostConfig.RestartPolicy}} journal1';
  const dies = (world) => world.states.set('jn1', 'stale');
  const steps = [query, dies, 'docker ps -qf name=none', 'docker update --restart=no journal1', query];
  const recreate = ['docker compose up -d --force-recreate journal1', 'docker kill journal1', query];
  const traces = await traceOf([...steps, ...recreate], { service: 'journal1: {restart: "on-failure:3"}' });
  const configured = 'map[MaximumRetryCount:3 Name:on-failure]\n';
  expect(traces.map(({ output }) => output)).toEqual([
    configured,
    expect.stringContaining('not applied: the restart policy of hdfs-journal1-1'),
    'journal1\n',
    'map[MaximumRetryCount:0 Name:no]\n',
    expect.stringContaining('not applied: restart,'),
    'journal1\n',
    configured,
  ]);
});

test.for([
  ['docker info -f {{.ServerVersion}}', 0, /^28[.\d]+\n$/],
  ['docker info -f {{.Swarm.LocalNodeState}}', 1, /refused/],
  ['docker update --restart=sometimes journal1', 1, /invalid restart policy/],
  ['docker stop -t soon journal1', 1, /invalid number/],
  ['docker run -v ./job:/job apache/hadoop:3.3.6 cat /job/a', 1, /refused/],
  ['systemctl daemon-reload', 0, /^$/],
  ['systemctl is-enabled journalnode', 0, /^enabled\n$/],
  ['systemctl is-enabled namenode', 1, /^Failed to get unit file state for namenode.service/],
  ['systemctl show -p Result journalnode', 0, /^Result=success\n$/],
  ['systemctl show -p Restart journalnode', 1, /no value for Restart/],
  ['systemctl show -p Restart,SubState journalnode', 0, /no value for Restart.*\nSubState=running\n$/],
  ['systemctl show -P Restart,SubState journalnode', 1, /no value for Restart.*\n$/],
])('%s exits with %i and changes nothing', async ([line, code, output]) =>
  expect(await last([line])).toEqual({ code, output: expect.stringMatching(output), effects: [] }),
);

test.for(['ps', 'ps --format "{{.Label \\"a\\"}}"', 'inspect tools', 'inspect -f {{.Config}} tools'])(
  'docker %s prints no control character from a Compose file',
  async (words) => {
    const text = String.raw`"a\e[2J\x9b\nforged"`;
    const service = `tools: {image: ${text}, labels: {a: ${text}}}`;
    const output = await outputOf([`docker ${words}`], { service });
    expect(output).toContain('forged');
    expect(output).not.toMatch(/^forged|[^\P{Cc}\n]/mu);
  },
);
