/** The steps of a drill that could destroy data in a lab that outlives it. */
import type { Step } from './file/steps.js';

/** A `run` step can be any program, so only these commands are known to be harmless. */
const HARMLESS_COMMANDS: readonly RegExp[] = [
  /^hdfs (haadmin|getconf) /,
  /^hdfs dfs -(ls|cat|stat|test|count|du|df|mkdir)( |$)/,
  /^hdfs dfsadmin (-fs \S+ )?-(report|safemode|rollEdits|saveNamespace|restoreFailedStorage)( |$)/,
  /^zkCli\.sh (ls|get|stat|getAcl) /,
];

export function mayDestroyData({ action }: Step): boolean {
  if (action.does === 'run')
    return action.shell === true || !HARMLESS_COMMANDS.some((pattern) => pattern.test(action.argv.join(' ')));
  return action.does === 'wipe' || action.does === 'corrupt' || action.does === 'dropSegment';
}
