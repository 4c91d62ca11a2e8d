/** `--conf`: where each key of an incident is set, and what the simulator predicts. No script of the user's is run. */
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { keySet } from '../../config/hadoop/nameservice.js';
import type { FailureName } from '../../predict/failure-name.js';
import type { Report } from '../../predict/prediction.js';
import { keysInEffect } from '../../predict/roles.js';
import { hadoopWhere, shownWhere, zooWhere, type Subject } from '../../predict/subject.js';
import { CONNECT_TIMEOUT, HEALTH_TIMEOUT, JOURNAL_TIMEOUT, SESSION_TIMEOUT } from '../../base/timer-keys.js';
import type { Incident } from '../incident.js';
import type { ExplainedIncident, Setting } from './explanation.js';

export type Predictor = (failure: FailureName, nameservice: string | undefined) => Promise<Report>;

/** Looked up for every incident, so that a drill has them even if the logs do not show them. */
const FAILOVER_TIMERS = [
  'ha.health-monitor.check-interval.ms',
  HEALTH_TIMEOUT,
  SESSION_TIMEOUT,
  'ha.failover-controller.graceful-fence.rpc-timeout.ms',
  'ha.failover-controller.new-active.rpc-timeout.ms',
  CONNECT_TIMEOUT,
  JOURNAL_TIMEOUT,
];

export async function withConfiguration(
  incidents: readonly ExplainedIncident[],
  subject: Subject,
  predict: Predictor,
): Promise<ExplainedIncident[]> {
  const forecasts = new Map<string, Forecast>();
  const explained: ExplainedIncident[] = [];
  for (const incident of incidents) {
    const nameservice = (subject.services.find(({ id }) => id === incident.nameservice) ?? subject.services[0])?.id;
    const timers = new Set([
      ...incident.phases.flatMap(({ waits }) => waits.map(({ key }) => key)),
      ...Object.keys(incident.timers),
      ...FAILOVER_TIMERS,
    ]);
    const keys = new Set([...timers, ...incident.claims.flatMap((claim) => claim.keys)]);
    const settings = [...keys].flatMap((key) => settingOf(subject, key, nameservice, timers.has(key)) ?? []);
    const failure = failureLike(incident);
    const forecast = forecasts.get(`${failure} ${nameservice}`) ?? (await forecastOf(predict, failure, nameservice));
    forecasts.set(`${failure} ${nameservice}`, forecast);
    const notes = [...incident.notes, ...mismatches(incident, settings, nameservice), ...forecast.notes];
    explained.push({ ...incident, settings, prediction: forecast.prediction, notes });
  }
  return explained;
}

function settingOf(
  { conf, zoo, roles }: Subject,
  key: string,
  nameservice: string | undefined,
  isTimer: boolean,
): Setting | undefined {
  const isHadoop = key.includes('.');
  const effective = key.startsWith('dfs.')
    ? keySet(conf, key, nameservice)
    : (keysInEffect(roles, key, nameservice)[0] ?? key);
  const where = isHadoop ? hadoopWhere(conf, effective) : zoo[0] && zooWhere(zoo[0].file, key);
  if (where === undefined) return undefined;
  const { value = null, file = null, line = null } = shownWhere(where);
  return {
    key,
    value,
    valueMs: isTimer && isHadoop ? timeOf(conf, effective) : null,
    file: line === null ? null : file,
    line,
  };
}

function timeOf(conf: Subject['conf'], key: string): number | null {
  try {
    return conf.getTimeMs(key);
  } catch (error) {
    if (error instanceof LabError) return null;
    throw error;
  }
}

function mismatches(incident: Incident, settings: readonly Setting[], nameservice: string | undefined): string[] {
  const notes = settings.flatMap(({ key, valueMs }) => {
    const loggedMs = incident.timers[key];
    if (loggedMs === undefined || valueMs === null || loggedMs === valueMs) return [];
    return `The logs show ${key} = ${durationText(loggedMs)}, but the configuration has ${durationText(valueMs)}.`;
  });
  if (incident.nameservice === null || incident.nameservice === nameservice) return notes;
  return [`The configuration has no HA nameservice ${incident.nameservice}. It may be another cluster's.`, ...notes];
}

function failureLike({ trigger, timers, fencing, claims }: Incident): FailureName | undefined {
  switch (trigger) {
    case 'namenode-died':
      return 'active-killed';
    case 'zkfc-lost':
      return 'zkfc-killed';
    case 'manual-failover':
      return claims[0]?.variant === 'forced' ? undefined : 'graceful-failover';
    case 'journal-timeout':
      return 'journal-majority-dark';
    case 'host-lost':
      return CONNECT_TIMEOUT in timers ? 'host-dark' : 'host-killed';
    case 'jvm-pause':
    case 'namenode-stalled':
      // The simulated NameNode stays frozen, and is found by the health check.
      return HEALTH_TIMEOUT in timers && !fencing.some(({ method, succeeded }) => method === 'graceful' && succeeded)
        ? 'active-frozen'
        : undefined;
    default:
      return undefined;
  }
}

type Forecast = Pick<ExplainedIncident, 'prediction' | 'notes'>;

async function forecastOf(
  predict: Predictor,
  failure: FailureName | undefined,
  nameservice: string | undefined,
): Promise<Forecast> {
  const none = (reason: string): Forecast => ({ prediction: null, notes: [`No prediction: ${reason}.`] });
  if (failure === undefined) return none('halab predict does not model this incident');
  try {
    const {
      predicted: [predicted],
      runs,
    } = await predict(failure, nameservice);
    if (predicted === undefined || predicted.error !== undefined)
      return none('this configuration cannot be simulated; halab predict shows why');
    const {
      title,
      meaning = null,
      outcome: { total },
    } = predicted;
    const apacheAddsMs = predicted.additions.reduce((sum, { mostMs }) => sum + mostMs, 0);
    return {
      prediction: { failure, title, runs, durationMs: total ? Math.round(total.median) : null, apacheAddsMs, meaning },
      notes: [],
    };
  } catch (error) {
    if (error instanceof LabError) return none(error.message);
    throw error;
  }
}
