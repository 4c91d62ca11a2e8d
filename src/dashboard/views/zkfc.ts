/** The ZKFC view: each controller's health monitor, elector and session, the HA znodes, and fencing attempts. */
import { methodText } from '../../base/event-text.js';
import type { HealthState } from '../../base/events.js';
import { zxidText } from '../../base/zxid.js';
import type { RoleStatus } from '../../cluster/status.js';
import { servicesOf, type ServiceState } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
import { ageText, agoText, clockText, whenText } from '../protocol/format.js';
import { detailPage, heading, note, notPolled, sections, table } from '../protocol/layout.js';
import { localId, partnerOf, rolesOfKind, stateOf } from '../protocol/roles.js';
import { sessionsOf, timeLeft, type Session } from '../protocol/sessions.js';
import { timerRows } from '../protocol/timers.js';
import type { ViewInput } from '../protocol/view-input.js';
import type { ControllerFacts, ElectorStep, FencingAttempt } from '../protocol/zkfc-facts.js';
import { span, type Line, type Span, type Style } from '../text.js';
import type { ViewRow } from './view.js';
import { haZnodeRows } from './znodes-ha.js';

export function zkfcView(input: ViewInput): readonly ViewRow[] {
  const { status, width } = input;
  const parts = servicesOf(status).flatMap((service) => {
    const zkfcs = rolesOfKind(status, 'zkfc', service.nameservice);
    if (zkfcs.length === 0) {
      const text = `${service.nameservice} has no ZKFCs: automatic failover is off`;
      return [note(width, `${text} (dfs.ha.automatic-failover.enabled). Use hdfs haadmin -failover.`)];
    }
    return [
      [...controllerRows(input, service, zkfcs), ...timerRows(input, zkfcs)],
      [heading(width, 'Lock and breadcrumb'), ...haZnodeRows(input, service)],
      input.isPolled ? notPolled(width, 'Health checks and fencing attempts') : fencingRows(input, zkfcs),
    ];
  });
  return sections(...parts);
}

const STEPS: Readonly<Record<ElectorStep, readonly [text: string, style: Style, meaning: string]>> = {
  out: ['not in election', 'wait', 'it joins when its NameNode is healthy'],
  joining: ['joining', 'wait', 'it is trying to create the lock'],
  standby: ['○ STANDBY', 'plain', 'it watches the lock, which another ZKFC holds'],
  locked: ['◆ won the lock', 'wait', 'it is reading the breadcrumb'],
  fencing: ['◆ fencing', 'wait', 'it holds the lock and must stop the old active first'],
  activating: ['◆ activating', 'wait', 'it has asked its NameNode to become active'],
  active: ['◆ ACTIVE', 'good', 'it holds the lock, and has made its NameNode active'],
  neutral: ['NEUTRAL', 'wait', 'it has lost ZooKeeper or the lock, and leaves its NameNode as it is'],
  retrying: ['✕ will retry', 'bad', 'it could not make its NameNode active, and gave up the lock'],
};

interface Controller {
  readonly role: RoleStatus;
  readonly nameNode: RoleStatus | undefined;
  readonly facts: ControllerFacts;
  readonly step: ElectorStep | undefined;
  readonly session: Session | undefined;
}

/** A recording may start after the election, and an older one does not show the end of an activation. */
function stepOf(
  facts: ControllerFacts,
  nameNode: RoleStatus | undefined,
  service: ServiceState,
): ElectorStep | undefined {
  const step = facts.elector?.step;
  const holder = service.lockHolder?.id;
  if (holder === undefined || nameNode === undefined) return step;
  if (holder !== nameNode.id)
    return step === 'joining' || (step === undefined && nameNode.haState === 'STANDBY') ? 'standby' : step;
  return step === undefined || (step === 'activating' && nameNode.haState === 'ACTIVE') ? 'active' : step;
}

function electorOf({ status }: ViewInput, { role, facts, step }: Controller): Span | undefined {
  if (role.state !== 'running') return stateOf(status, role);
  if (step === undefined) return undefined;
  const [text, style] = STEPS[step];
  // An isolated ZKFC learns only later that its session has expired.
  const isStale = text.startsWith('◆') && facts.session?.state === 'expired';
  return isStale ? span('✕ lock expired', 'bad') : span(text, style);
}

function healthOf(state: HealthState | undefined, width: number): Span | undefined {
  const style = state === 'SERVICE_HEALTHY' ? 'good' : state === 'INITIALIZING' ? 'wait' : 'bad';
  return state && span(width < 100 ? state.replace('SERVICE_', '') : state, style);
}

function controllerRows(input: ViewInput, service: ServiceState, zkfcs: readonly RoleStatus[]): readonly ViewRow[] {
  const { status, inspection, width, nowMs } = input;
  const sessions = sessionsOf(input);
  const controllers = zkfcs.map((role): Controller => {
    const nameNode = partnerOf(status, role);
    const facts = input.isPolled ? {} : (input.facts.zkfc.controllers.get(role.id) ?? {});
    const session = sessions.findLast(({ owner, id }) => owner === role.id && id === (facts.session?.id ?? id));
    return { role, nameNode, facts, session, step: isDown(role) ? undefined : stepOf(facts, nameNode, service) };
  });
  const sessionState = ({ facts, session, role }: Controller): Span | undefined => {
    const state = facts.session?.state ?? (session && 'connected');
    if (state === 'connected' && (role.state !== 'running' || !role.answers)) return span('still open', 'wait');
    return state && span(state, state === 'connected' ? 'plain' : state === 'closed' ? 'dim' : 'wait');
  };
  const timeColumn = {
    title: 'TIME LEFT',
    value: ({ session }: Controller) => session && timeLeft(session, width < 120 ? 4 : 12),
    optional: 2,
  };
  const rows = table<Controller>(
    width,
    [
      { title: 'ZKFC', value: ({ role }) => localId(role.id) },
      { title: 'STATE', value: ({ role }) => stateOf(status, role), optional: 3 },
      {
        title: 'NAMENODE',
        value: ({ nameNode }) => nameNode && [span(`${localId(nameNode.id)} `), stateOf(status, nameNode)],
      },
      {
        title: 'HEALTH',
        value: ({ facts, role }) => (isDown(role) ? undefined : healthOf(facts.health?.state, width)),
      },
      { title: 'ELECTOR', value: (controller) => electorOf(input, controller) },
      { title: 'FOR', value: ({ facts }) => facts.elector && ageText(nowMs, facts.elector.sinceMs), optional: 5 },
      { title: 'SESSION', value: sessionState, optional: 1 },
      { title: 'SESSION ID', value: ({ session }) => session && zxidText(session.id), optional: 4 },
      ...(inspection === undefined ? [] : [timeColumn]),
    ],
    controllers,
    (controller) => ({
      id: controller.role.id,
      role: controller.role.id,
      details: () => controllerDetails(input, controller),
    }),
  );
  const isPartial = controllers.some(({ role, facts }) => !isDown(role) && facts.health === undefined);
  return [
    heading(width, 'Failover controllers', span(service.nameservice, 'dim')),
    ...rows,
    ...(inspection === undefined && isPartial ? note(width, 'Health is recorded only when it changes.') : []),
  ];
}

function controllerDetails(input: ViewInput, { role, nameNode, facts, step }: Controller): readonly Line[] {
  const { status, width, nowMs } = input;
  const { health, session, failure } = facts;
  return detailPage(
    width,
    `${role.id}: ZKFailoverController on ${role.host}`,
    [
      ['State', stateOf(status, role).text, role.detail],
      ['NameNode', nameNode && `${nameNode.id}, ${stateOf(status, nameNode).text}`],
      ['HealthMonitor', health?.state, health ? `since ${whenText(nowMs, health.sinceMs)}` : ''],
      ['Elector', step && STEPS[step][0], step ? STEPS[step][2] : ''],
      ['Session', session && `${zxidText(session.id)}, ${session.state}`],
      ['Last failure', failure && `${whenText(nowMs, failure.wallMs)}\n${failure.reason}`],
    ],
    'The HealthMonitor checks the local NameNode every ha.health-monitor.check-interval.ms, and waits up to ' +
      'ha.health-monitor.rpc-timeout.ms for an answer. The ZKFC takes part in the election only while the NameNode ' +
      'is healthy.',
    'The winner of the lock fences the NameNode that the breadcrumb names, writes its own breadcrumb, and then ' +
      'makes its NameNode active.',
  );
}

const methodOf = ({ method }: FencingAttempt): string => (method === undefined ? 'all methods' : methodText(method));

const isBySsh = (attempt: FencingAttempt): boolean => methodOf(attempt).startsWith('sshfence');

const SSH_EXIT_CODES =
  'sshfence runs fuser on the target to kill the process at its RPC port, and then nc if nothing was killed. Each ' +
  'exit code belongs to one of these commands. 1 from both means that nothing listens there, which is a success.';

/** A script ends with its last line and its exit code. sshfence runs several commands, and ends with its conclusion. */
function lastOutput(attempt: FencingAttempt): Span {
  if (attempt.output === undefined) return span('not recorded', 'dim');
  const lines = attempt.output.split('\n').filter((line) => !line.startsWith('Launched fencing command'));
  return span(lines.slice(isBySsh(attempt) ? -1 : -2).join('; '), 'dim');
}

/** The fencing that is running, or else the result of the latest attempt. */
function fencingSummary(
  { facts, nowMs }: ViewInput,
  zkfcs: readonly RoleStatus[],
  latest: FencingAttempt | undefined,
): readonly Span[] {
  const running = zkfcs.flatMap((role) => {
    const { fence } = facts.zkfc.controllers.get(role.id) ?? {};
    if (fence === undefined || role.state !== 'running') return [];
    const elapsed = span(`${ageText(nowMs, fence.sinceMs)} so far`, 'dim');
    return [span(`${localId(role.id)} is fencing ${fence.target}`, 'wait'), elapsed];
  });
  if (running.length > 0) return running;
  if (latest === undefined) return [span('none so far', 'dim')];
  const { target, succeeded, wallMs } = latest;
  const result = succeeded ? span(`${target} was fenced`) : span(`${target} is not fenced`, 'bad');
  return [result, span(agoText(nowMs, wallMs), 'dim')];
}

function fencingRows(input: ViewInput, zkfcs: readonly RoleStatus[]): readonly ViewRow[] {
  const { facts, width, nowMs } = input;
  const attempts = facts.zkfc.attempts.filter(({ role }) => zkfcs.some(({ id }) => id === role)).reverse();
  const summary = fencingSummary(input, zkfcs, attempts[0]);
  if (attempts.length === 0) return [heading(width, 'Fencing', ...summary)];
  const rows = table<FencingAttempt>(
    width,
    [
      { title: 'TIME', value: ({ wallMs }) => span(clockText(wallMs).slice(0, width < 100 ? 8 : 12), 'dim') },
      { title: 'BY', value: ({ role }) => localId(role), optional: 2 },
      { title: 'TARGET', value: ({ target }) => target },
      { title: 'RESULT', value: ({ succeeded }) => (succeeded ? span('✓ fenced', 'good') : span('✕ failed', 'bad')) },
      { title: 'METHOD', value: (attempt) => shortened(methodOf(attempt), Math.max(19, Math.floor(width / 4))) },
      { title: 'OUTPUT', value: lastOutput, minWidth: 12, optional: 1 },
    ],
    attempts,
    (attempt) => ({
      id: `fencing ${attempt.role} ${attempt.wallMs} ${attempt.method}`,
      role: attempt.role,
      details: () =>
        detailPage(
          width,
          `${attempt.role} ${attempt.succeeded ? 'fenced' : 'failed to fence'} ${attempt.target}`,
          [
            ['Method', methodOf(attempt)],
            ['Finished', whenText(nowMs, attempt.wallMs)],
            ['Output', attempt.output === '' ? 'none' : (attempt.output ?? 'not recorded')],
          ],
          'A ZKFC first asks the old active to become standby (transitionToStandby). If that fails, it tries the ' +
            'methods of dfs.ha.fencing.methods in order until one succeeds. If none does, it gives up the lock and ' +
            'tries again, and no NameNode becomes active meanwhile.',
          ...(isBySsh(attempt) ? [SSH_EXIT_CODES] : []),
        ),
    }),
  );
  return [heading(width, 'Fencing', ...summary, span('newest first', 'dim')), ...rows];
}

const shortened = (text: string, width: number): string =>
  text.length > width ? `${text.slice(0, width - 1)}…` : text;
