/** The text of `halab status`. */
import { serves } from '../base/cluster-map.js';
import { faultLine } from '../base/fault-text.js';
import type { LabStatus } from '../cluster/status.js';
import { rolesOf, servicesOf, type ServiceState } from '../observe/cluster-state.js';
import { groupFindings } from '../readiness/groups.js';
import { causeBehind } from '../readiness/causes.js';
import { normalLagText, normallyLagging } from '../readiness/normal-lag.js';
import { statementsText } from '../readiness/problem.js';
import type { FindingId, Readiness } from '../readiness/readiness.js';
import { typedLines } from '../readiness/setup.js';
import { readinessLine } from '../readiness/text.js';
import { PLAIN_STYLE, TextPage } from '../report/text-page.js';
import { roleTable } from './lines.js';
import { timersText } from './protocol/format.js';
import { upgradeLine } from './releases.js';

/** The causes that no row of the table shows. */
const UNSEEN: readonly FindingId[] = ['not-formatted', 'storage-mismatch', 'client-config'];

interface StatusOptions {
  readonly logsDir?: string;
  readonly nowMs?: number;
  /** The rows of the terminal. What matters least is left out if the text then fits above the prompt. */
  readonly height?: number | undefined;
  /** Turns the arguments of `halab` into the line that the user types. Without it, there is no next step. */
  readonly commandLine?: (words: string) => string;
}

/** The root cause, unless the table already shows it, and the step that repairs it. */
function adviceLines({ findings, next }: Readiness, width: number, commandLine: (words: string) => string): string[] {
  const page = new TextPage({ ...PLAIN_STYLE, width });
  const root = groupFindings(findings).find((group) => group.findings.some(({ id }) => UNSEEN.includes(id)));
  if (root !== undefined) page.paragraph('Cause   ', root.why);
  if (next !== undefined) page.paragraph('Next    ', next.nextStep);
  for (const text of typedLines(next?.typed)) page.line(' '.repeat(8), text);
  if (next?.command !== undefined && !next.typed) page.line(' '.repeat(8), commandLine(next.command));
  if (next?.needsDecision) page.line(' '.repeat(8), `${commandLine('check')} has the details.`);
  return page.toString().split('\n').filter(Boolean);
}

function lagLines(lagging: readonly string[], width: number): string[] {
  const page = new TextPage({ ...PLAIN_STYLE, width });
  if (lagging.length > 0) page.paragraph('Note    ', normalLagText(lagging));
  return page.toString().split('\n').filter(Boolean);
}

/** A simulated cluster has no `logsDir` and no web UI to open, and its last probe may be older than `nowMs`. */
export function statusText(
  found: LabStatus,
  readiness: Readiness,
  width: number,
  { logsDir, nowMs = found.probedAt, height = Infinity, commandLine }: StatusOptions = {},
): string {
  const services = servicesOf(found);
  const memory = found.pssKb === undefined ? '' : `   memory ${Math.round(found.pssKb / 1024)} MB`;
  const names = services.map(({ nameservice }) => nameservice).join(', ');
  const named = names === '' ? 'no nameservice' : `nameservice${services.length > 1 ? 's' : ''} ${names}`;
  const controllers = rolesOf(found).filter(({ kind }) => kind === 'zkfc');
  const head = [
    `lab ${found.name} (${timersText(found.profile)}), ${named}${services.length > 1 ? memory : ''}`,
    ...services.map((service) =>
      controllers.some((role) => serves(role, service.nameservice))
        ? electionText(found, service)
        : `active ${activeText(found, service)}`,
    ),
  ];
  if (services.length === 1) head[`${head[1]}${memory}`.length > width ? 0 : 1] += memory;
  const web = rolesOf(found).flatMap(({ kind, id, address, httpPort }) =>
    kind === 'namenode' && httpPort !== undefined ? [`Web UI  http://${address}:${httpPort}/ (${id})`] : [],
  );
  const verdict = [
    `Failover ${readinessLine(readiness)}`,
    ...(commandLine === undefined ? [] : adviceLines(readiness, width, commandLine)),
    ...(found.upgrades ?? []).map(upgradeLine),
  ];
  const places = logsDir ? [...web, `Logs    ${logsDir}`] : [];
  const lag = lagLines(normallyLagging(found, readiness), width);
  const faults = faultLines(found, nowMs);
  const brief = roleTable(found, width, true);
  const joined = (gap: string, ...blocks: readonly (readonly string[])[]): string =>
    blocks.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join(`\n${gap}`);
  const full = joined('\n', head, roleTable(found, width), [...verdict, ...lag, ...places], faults);
  const forms = [
    full,
    joined('\n', head, brief, [...verdict, ...lag, ...places], faults),
    joined('\n', head, brief, [...verdict, ...places], faults),
    joined('\n', head, brief, verdict, faults),
    joined('', head, brief, verdict, faults),
  ];
  const rowsOf = (text: string): number =>
    text.split('\n').reduce((rows, { length }) => rows + Math.max(1, Math.ceil(length / width)), 0);
  return forms.find((text) => rowsOf(text) < height) ?? full;
}

/** The faults with which a live lab cuts a host's power share a line. */
function faultLines(found: LabStatus, nowMs: number): readonly string[] {
  const { faults } = found;
  const named = faults.map((fault) => ({ fault, ...causeBehind({ roles: rolesOf(found), faults }, fault) }));
  const lines = named.map(({ fault, type, target, phrase, role }) => {
    if (type !== 'host' || fault.untilMs !== undefined) return faultLine(fault, nowMs);
    const ids = named.flatMap((each) => (each.target === target ? each.fault.id : []));
    return `${ids.join(', ')}  ${statementsText([{ phrase, role }])} (until it is healed)`;
  });
  return lines.length === 0 ? [] : ['Faults in force (halab heal ends them):', ...new Set(lines)];
}

/** A NameNode that is alive but does not answer may be active. */
export function activeText(found: LabStatus, { nameservice }: ServiceState): string {
  const nameNodes = rolesOf(found).filter((role) => role.kind === 'namenode' && serves(role, nameservice));
  const claims = nameNodes.filter(({ haState }) => haState === 'ACTIVE').map(({ id }) => id);
  const isUnknown = nameNodes.some(({ answers, state }) => !answers && (state === 'running' || state === 'paused'));
  return claims.join(' and ') || (isUnknown ? 'unknown' : 'none');
}

export function electionText(found: LabStatus, service: ServiceState): string {
  const { breadcrumb, electionUnreadable } = service;
  const crumb = electionUnreadable === undefined ? (breadcrumb ?? 'none') : 'not readable';
  return `active ${activeText(found, service)}   lock ${lockText(service)}   breadcrumb ${crumb}`;
}

function lockText({ lockHolder, electionUnreadable }: ServiceState): string {
  if (electionUnreadable !== undefined) return `not readable (${electionUnreadable.why})`;
  return lockHolder === undefined ? 'free' : `${lockHolder.id}, session ${lockHolder.session}`;
}
