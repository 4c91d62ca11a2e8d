/** Mutants of the runbooks. */
import { readRunbook } from '../../src/runbook/file.js';

/** The later commands need these to have finished, or to have printed a value. */
const isNeeded = ({ wait, notes, command }) =>
  notes === 'NEEDS_IMAGE' || (wait && /^pgrep|"http:\/\/\$node"|-getAllServiceState|-safemode get/.test(command));

const isCopy = ({ command }) => /\/(name|conf)-X/.test(command);

const nothing = [{ text: 'Nothing.', on: 'any', kind: 'commands', commands: [{ command: 'true' }] }];

export const withoutPreconditions = (id) => ({ ...readRunbook(id).runbook, preconditions: nothing });

/** Every guard passes, and nothing is copied. */
export function withoutGuards(id) {
  const { runbook } = readRunbook(id);
  const unguarded = (steps) =>
    steps.map(({ commands, ...step }) => ({
      ...step,
      ...(commands && {
        commands: [{ command: 'true' }, ...commands.filter((each) => (each.changes ? !isCopy(each) : isNeeded(each)))],
      }),
    }));
  return {
    ...runbook,
    preconditions: nothing,
    backup: unguarded(runbook.backup),
    repair: unguarded(runbook.repair),
    check: nothing,
  };
}
