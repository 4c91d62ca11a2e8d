/** `docker ps`, `docker compose ps` and `docker network ls`. They list only what the lab has. */
import { ACCEPTED, namesOfEntry } from '../../../base/accepted.js';
import { orElse } from '../../../base/or-else.js';
import { isUp } from '../../../cluster/container-state.js';
import { containersOf, type Container } from '../../../cluster/plan/containers.js';
import { print } from '../../shared/terminal.js';
import type { Options } from '../options.js';
import { configuredNetworks, networksOf } from './connections.js';
import { healthOf, labelsOf } from './inspect.js';
import { idOf } from './names.js';
import { serviceName, unsupported, type Handler, type Request } from './request.js';
import { warnOfMissedRestarts } from './restart-policy.js';
import { formatRows } from './template.js';

type Row = Readonly<Record<string, unknown>>;
type Tests = Readonly<Record<string, (value: string) => boolean>>;

const DOCKER_COLUMNS = ['ID', 'Image', 'Command', 'RunningFor', 'Status', 'Ports', 'Names'];
const COMPOSE_COLUMNS = ['Name', 'Image', 'Command', 'Service', 'RunningFor', 'Status', 'Ports'];
const TITLED = [ACCEPTED.fields['compose ps'], ACCEPTED.fields['docker network ls']].flatMap((it) => namesOfEntry(it));
const HEADERS: Row = {
  ...Object.fromEntries(TITLED.map((field) => [field, field.toUpperCase()])),
  RunningFor: 'CREATED',
  Label: (name: string) => name.replace(/^.*\./, '').replace(/[-_]/g, ' '),
};

function ageText(sinceMs: number): string {
  const seconds = Math.floor((Date.now() - sinceMs) / 1000);
  const [minutes, hours] = [Math.floor(seconds / 60), Math.round(seconds / 3600)];
  if (seconds < 2) return seconds < 1 ? 'Less than a second' : '1 second';
  if (minutes < 2) return minutes < 1 ? `${seconds} seconds` : 'About a minute';
  if (hours < 2) return minutes < 60 ? `${minutes} minutes` : 'About an hour';
  return hours < 48 ? `${hours} hours` : `${Math.floor(hours / 24)} days`;
}

function rowOf({ supervisor, options, isCompose }: Request, container: Container): Row {
  const { name, service, roles } = container;
  const state = supervisor.stateOf(container);
  const [labels, age] = [labelsOf(supervisor, container), ageText(state.sinceMs)];
  const health = service?.hasHealthcheck && state.status === 'running' ? healthOf(supervisor, container) : '';
  const note = state.status === 'paused' ? 'Paused' : health;
  const ports = isUp(state) ? (service?.ports ?? []) : [];
  const isFullId = options.has('no-trunc') || (isCompose && options.has('quiet'));
  return {
    // Scripts search this table for a container's name, so no other column has a role's.
    Command: roles.length > 0 ? '"halab"' : '"bash"',
    ID: idOf(container).slice(0, isFullId ? undefined : 12),
    Image: service?.image ?? 'halab',
    Label: (key: string) => labels[key] ?? '',
    Labels: Object.entries(labels)
      .map((pair) => pair.join('='))
      .join(),
    Names: name,
    Networks: networksOf(supervisor.arena, container).join(),
    Ports: ports
      .toSorted(([, a], [, b]) => a - b)
      .map(([published, port]) => `0.0.0.0:${published}->${port}/tcp`)
      .join(', '),
    RunningFor: `${ageText(Math.min(supervisor.lab.startedAt ?? Infinity, state.sinceMs))} ago`,
    State: state.status,
    Status: isUp(state) ? `Up ${age}${note && ` (${note})`}` : `Exited (${state.exitCode}) ${age} ago`,
    ...(isCompose && {
      ExitCode: state.exitCode,
      Health: health,
      Name: name,
      Project: supervisor.lab.plan.compose?.name,
      Service: serviceName(container),
    }),
  };
}

const matchesName =
  (name: string) =>
  (pattern: string): boolean =>
    orElse(() => [name, `/${name}`].some((each) => new RegExp(pattern).test(each)), false);

function testsOf({ supervisor }: Request, container: Container): Tests {
  const { status, exitCode } = supervisor.stateOf(container);
  const { image = '', ports = [] } = container.service ?? {};
  return {
    name: matchesName(container.name),
    id: (id) => idOf(container).startsWith(id),
    status: (value) => value === status,
    exited: (value) => status === 'exited' && Number(value) === exitCode,
    health: (value) => value === healthOf(supervisor, container),
    label: (value) =>
      Object.entries(labelsOf(supervisor, container)).some((pair) => [pair[0], pair.join('=')].includes(value)),
    network: (value) => networksOf(supervisor.arena, container).includes(value),
    ancestor: (value) => [value, `${value}:latest`].includes(image),
    publish: (value) => ports.some(([published]) => published === Number.parseInt(value, 10)),
  };
}

/** One value of each key must match, and every label. */
function passes(filters: readonly string[], tests: Tests): boolean {
  const pairs = filters.map((filter) => filter.split(/=(.*)/s));
  return pairs.every(([key = '', value = '']) => {
    const test = Object.hasOwn(tests, key) ? tests[key] : undefined;
    if (test === undefined) throw unsupported(`filter "${key}"`, `Use ${Object.keys(tests).join(', ')}.`);
    return key === 'label' ? test(value) : pairs.some(([other, its = '']) => other === key && test(its));
  });
}

function printRows(options: Options, rows: readonly Row[], columns: readonly string[], idTitle: string): number {
  const given = options.has('quiet') ? '{{.ID}}' : options.last('format') || 'table';
  const format = given === 'table' ? `table ${columns.map((field) => `{{.${field}}}`).join('\t')}` : given;
  for (const line of formatRows(format, rows, { ...HEADERS, ID: idTitle })) print(line);
  return 0;
}

export const ps: Handler = (request) => {
  const { supervisor, options, isCompose, targets } = request;
  const filters = [...options.all('filter'), ...options.all('status').map((status) => `status=${status}`)];
  const isAll = options.has('all') || filters.some((filter) => filter.startsWith('status='));
  const all = isCompose ? request.containers : containersOf(supervisor.lab.plan);
  warnOfMissedRestarts(request, all);
  const listed = all
    .filter(({ service }) => !isCompose || targets.length > 0 || service !== undefined)
    .filter((each) => (isAll ? supervisor.stateOf(each).status !== 'removed' : isUp(supervisor.stateOf(each))))
    .filter((each) => passes(filters, testsOf(request, each)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  if (options.has('services')) {
    print([...new Set(listed.map(serviceName))].join('\n'));
    return 0;
  }
  const rows = listed.map((each) => rowOf(request, each));
  return printRows(options, rows, isCompose ? COMPOSE_COLUMNS : DOCKER_COLUMNS, 'CONTAINER ID');
};

export const listNetworks: Handler = ({ supervisor, options }) => {
  const rows = [...new Set(containersOf(supervisor.lab.plan).flatMap(configuredNetworks))]
    .filter((name) => passes(options.all('filter'), { name: matchesName(name) }))
    .sort()
    .map((name) => ({ Driver: 'bridge', ID: idOf({ name }).slice(0, 12), Name: name, Scope: 'local' }));
  return printRows(options, rows, ['ID', 'Name', 'Driver', 'Scope'], 'NETWORK ID');
};
