/** The fencing methods of a JVM's ZKFC. */
import { parseFencingMethods } from '../../../zkfc/fencing/methods.js';

/**
 * The agent (lab/agent) confines `shell` and `sshfence`. `powershell` fails, as it does on any system but Windows.
 * Throws LabError `BAD_FENCING` for any other method.
 */
export function fencingMethods(configured: string): string {
  return parseFencingMethods(configured)
    .map(({ kind, argument }) => {
      if (kind === 'powershell') return 'shell(echo powershell fencing requires Windows; false)';
      return argument === undefined ? kind : `${kind}(${argument})`;
    })
    .join('\n');
}
