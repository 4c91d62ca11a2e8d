/** `halab up [TOPOLOGY]` */
import { timeLimitMs } from '../../base/duration.js';
import { shellWord } from '../../base/shell-word.js';
import type { ComposeOption } from '../../cluster/lab-choice.js';
import type { Lab } from '../../cluster/lab.js';
import { clientReleaseOf } from '../../cluster/plan/client-release.js';
import { hadoopVersionOf } from '../../cluster/plan/releases.js';
import { containersOf, otherServices } from '../../cluster/plan/containers.js';
import { CLIENT_PRINCIPAL } from '../../cluster/plan/kerberos.js';
import { productName } from '../../dashboard/releases.js';
import { rolesOf, servicesOf } from '../../observe/cluster-state.js';
import { allowsOtherUsers } from '../../cluster/state/other-users.js';
import { placeOf, stateDir } from '../../cluster/state/state-dir.js';
import { bringUp } from '../../cluster/up.js';
import { upInPlace, type Started } from '../../cluster/up-in-place.js';
import type { Profile } from '../../config/profile.js';
import { variantText } from '../../config/repository/variant-text.js';
import { interruptible } from '../interrupt.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { safeModeNotes, safeModeText } from '../safe-mode-notes.js';
import { shapeOf, type ShapeOptions } from '../shape-options.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { consentOf, type ScriptOptions } from '../../tools/shared/script-consent.js';
import { notice, print, printJson } from '../../tools/shared/terminal.js';
import { replacedKeys, replacedLines } from '../../base/replaced-keys.js';
import { replacedInLab } from '../../cluster/replaced-by-profile.js';

export interface UpCommandOptions extends PlaceOptions, ScriptOptions, ShapeOptions {
  readonly wait: 'active' | 'started';
  readonly profile?: Profile;
  readonly reset?: boolean;
  readonly compose?: ComposeOption;
  readonly timeout?: string;
  readonly oneAddress?: boolean;
  readonly allowOtherUsers?: boolean;
  readonly foreground?: boolean;
  readonly blank?: boolean;
  readonly hosts?: readonly string[];
  readonly json?: boolean;
}

export async function up(topology: string | undefined, options: UpCommandOptions): Promise<void> {
  const limitMs = options.timeout === undefined ? undefined : secondsOf(options.timeout);
  if (options.blank === true || options.hosts) return (await import('./up-blank.js')).upBlank(topology, options);
  if (options.foreground === true) return (await import('./up-foreground.js')).upForeground(topology, options, limitMs);
  const begun = performance.now();
  const started = await startLab(topology, options, limitMs);
  const { lab, described, status, variant } = started;
  const { fields, line } = await (await import('../../predict/not-rehearsed.js')).reviewFiles(lab, described);
  const replaced = replacedInLab(lab.plan);
  const details = { safeMode: safeModeNotes(status), compose: composeOf(lab.plan), variant, ...replacedKeys(replaced) };
  if (options.json === true) printJson({ ...status, ...details, ...fields });
  else
    print([upText(started, performance.now() - begun, options), ...replacedLines(status.profile, replaced)].join('\n'));
  if (options.json !== true && line !== undefined) print(line);
}

export function startLab(
  topology: string | undefined,
  options: PlaceOptions & Partial<UpCommandOptions>,
  limitMs: number | undefined,
): Promise<Started> {
  const report = (text: string): void => notice(`halab: ${text}`);
  const how = { wait: options.wait ?? 'active', limitMs, notice: report, onProgress: report };
  return upInPlace(placeOf(options, commandEnv()), {
    topology,
    compose: options.compose ?? true,
    profile: options.profile,
    oneAddress: options.oneAddress,
    allowOtherUsers: options.allowOtherUsers,
    shape: shapeOf(options),
    reset: options.reset,
    endpoints: options,
    runtimes: options,
    onProgress: report,
    consent: { ...consentOf(options), repeats: true },
    waitMs: limitMs,
    notice: report,
    start: ({ lab, described }) => interruptible((signal) => bringUp(lab, described, { ...how, signal })),
  });
}

export function secondsOf(text: string, option = '--timeout'): number {
  return timeLimitMs(text, option, 's');
}

interface ComposeSummary {
  readonly project: string;
  readonly files: readonly string[];
  /** The names of services. */
  readonly clients: readonly string[];
  readonly notInLab: readonly string[];
}

function composeOf(plan: Lab['plan']): ComposeSummary | undefined {
  if (plan.compose === undefined) return undefined;
  const clients = containersOf(plan).flatMap(({ service, roles }) =>
    service && roles.length === 0 ? service.name : [],
  );
  const notInLab = otherServices(plan).map(({ name }) => name);
  return { project: plan.compose.name, files: plan.compose.files, clients: [...new Set(clients)], notInLab };
}

function composeLines(plan: Lab['plan']): readonly string[] {
  const { files = [], clients = [], notInLab = [] } = composeOf(plan) ?? {};
  const line = hadoopVersionOf(plan) === undefined ? clientReleaseOf(plan) : undefined;
  const image = line === undefined ? [] : [`Hadoop ${line}: hdfs uses its RPC defaults, and the roles follow 3.3.6`];
  const options = plan.compose?.isFound ? ['--compose FILE', 'or --no-compose'] : [];
  const lines = { Compose: files, Clients: clients, 'Not in lab': notInLab, Image: image, 'To change': options };
  return Object.entries(lines).flatMap(([label, names]) =>
    names.length === 0 ? [] : `  ${label.padEnd(10)} ${names.join(', ')}`,
  );
}

function upText({ lab: { plan }, status, variant }: Started, tookMs: number, place: PlaceOptions): string {
  const isShared = status.hosts.length > 1 && new Set(status.hosts.map(({ address }) => address)).size === 1;
  const addresses = isShared
    ? `${status.hosts.map(({ name }) => name).join(', ')} share 127.0.0.1, with shifted ports`
    : status.hosts.map((host) => `${host.name} ${host.address}`).join(', ');
  const active = servicesOf(status).flatMap((service) => service.active ?? []);
  const who = active.length === 0 ? 'no NameNode is' : `${active.join(' and ')} ${active.length > 1 ? 'are' : 'is'}`;
  const memory = status.pssKb === undefined ? '' : `, ${Math.round(status.pssKb / 1024)} MB`;
  const took = `${(tookMs / 1000).toFixed(1)} s${memory}`;
  const web = rolesOf(status)
    .filter(({ id, httpPort }) => active.includes(id) && httpPort !== undefined)
    .map(({ address, httpPort }) => `http://${address}:${httpPort}/`);
  const releases = new Set(
    rolesOf(status).flatMap((role) => (role.runtime ? `${productName(role)} ${role.runtime.version}` : [])),
  );
  const isKerberized = rolesOf(status).some(({ kind }) => kind === 'kdc');
  const overridden = Object.keys({ ...plan.shape?.config, ...plan.shape?.zoo });
  const hasStandby = rolesOf(status).some(({ haState }) => haState === 'STANDBY');
  const selection = (['dir', 'name'] as const).flatMap((option) => {
    const value = place[option];
    return value === undefined ? [] : [`--${option}`, shellWord(value)];
  });
  const next = [
    'halab',
    hasStandby && status.lockHolder !== undefined && active.length === 1 ? 'kill-active' : 'status',
    ...selection,
  ];
  return [
    `lab ${status.name} is up: ${who} active (${took})`,
    ...safeModeNotes(status).map((note) => `  Safe mode  ${safeModeText(note)}`),
    `  Hosts      ${addresses}`,
    ...(variant === undefined ? [] : [`  Variant    ${variantText(variant)}`]),
    ...composeLines(plan),
    `  Profile    ${status.profile}${overridden.length === 0 ? '' : `, with --set ${overridden.join(', ')}`}`,
    ...(releases.size === 0 ? [] : [`  Apache     ${[...releases].sort().join(', ')}`]),
    ...(isKerberized ? [`  Kerberos   ${CLIENT_PRINCIPAL}; \`halab conf DIR\` writes its keytab and ticket`] : []),
    ...(allowsOtherUsers(status.dir) ? ['  Access     all users of this machine, until --no-allow-other-users'] : []),
    ...web.map((url) => `  Web UI     ${url}`),
    `  Directory  ${status.dir}`,
    `  Logs       ${stateDir(status.dir).logsDir}`,
    `  Try        ${next.join(' ')}`,
  ].join('\n');
}
