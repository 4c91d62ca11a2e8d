/** The refusal of a command that would manage the user's machine instead of a lab host. */
import { notice } from '../shared/terminal.js';

/** Returns the exit code. */
export function refuseOnMachine(program: string, advice: string): number {
  const { HALAB_HOST: host = '' } = process.env;
  notice(`${program}: refused, because it would act on your own machine, not on ${host}.\n  ${advice}`);
  return 1;
}
