/** Steps that belong to a takeover or a repair, but to no incident in these logs. */
import type { Observation } from '../observation.js';
import { forcedStep } from '../rules/interventions.js';
import { duringIncidents } from './periods.js';
import type { Finding, ProblemInput } from './problem.js';
import { subjectOf } from './unexplained.js';

interface Step extends Pick<Finding, 'missingLogs'> {
  readonly shows: (seen: Observation) => boolean;
  readonly summary: (subject: string) => string;
}

const STEPS: readonly Step[] = [
  {
    shows: (seen) => forcedStep(seen)?.name === 'promotion-started',
    summary: (subject) => `An administrator forced the promotion of ${subject}, without an election or fencing.`,
    missingLogs: ["the ZKFCs' logs"],
  },
  {
    shows: ({ name }) => name === 'epoch-refused',
    summary: (subject) =>
      `A JournalNode refused a writer because it had promised a newer epoch, according to ${subject}. ` +
      'That alone shows no takeover, which needs the promises of a majority.',
    missingLogs: ["the other JournalNodes' logs", "the NameNodes' logs"],
  },
];

export function loneSteps({ entries, incidents, isExplained }: ProblemInput): readonly Finding[] {
  const isInIncident = duringIncidents(incidents);
  return STEPS.map(({ shows, summary, missingLogs }) => {
    const own = entries.filter((it) => it.observations.some(shows) && !isExplained(it) && !isInIncident(it.at));
    return { cause: null, summary: summary(subjectOf(own)), entries: own, missingLogs };
  });
}
