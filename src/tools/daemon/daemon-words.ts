/** Separates the generic options of a daemon's command line from its other words, for a runtime that maps them. */
import { LabError } from '../../base/errors.js';
import type { ToolRequest } from '../../cluster/runtime/runtime.js';
import type { CommandLine } from '../../config/hadoop/load.js';
import { genericOptions } from '../shared/generic-options.js';

/**
 * Hadoop reads generic options at the start, and again after `-bootstrapStandby`. Those elsewhere have no effect, and
 * are removed too. `leading` are the options that the caller has read already. Throws LabError `USAGE`.
 */
export function daemonWords(
  words: readonly string[],
  leading: CommandLine = {},
): Pick<ToolRequest, 'args' | 'commandLine'> {
  const [args, options]: [string[], string[]] = [[], []];
  for (let rest = words.filter((word) => word !== '--'); rest.length > 0;) {
    const { argv, fault } = genericOptions(rest);
    if (fault !== undefined) throw new LabError('USAGE', fault, { remedy: 'Give the option a value.' });
    if (/^(-bootstrapStandby)?$/i.test(args.join(' '))) options.push(...rest.slice(0, rest.length - argv.length));
    args.push(...argv.slice(0, 1));
    rest = argv.slice(1);
  }
  if (options.length === 0) return { args, commandLine: leading };
  const later = genericOptions(options).commandLine;
  const properties = [leading, later].flatMap((each) => each.properties ?? []);
  const files = [leading, later].flatMap((each) => each.files ?? []);
  return { args, commandLine: { ...leading, ...later, properties, files } };
}
