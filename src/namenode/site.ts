/**
 * What a configuration names as the NameNode's own machine has it, in a lab as well, where the host's files lie below a
 * root of their own: lists of hosts, the topology script, the directory of logs.
 */
import { LabError } from '../base/errors.js';
import type { LogFile } from '../wire/http/logs.js';

export interface Site {
  /** Undefined: there is no such file. */
  readFile(path: string): string | undefined;
  /** What it printed; undefined, with a warning, if it failed. Nothing else happens meanwhile, as in Hadoop. */
  runScript(script: string, argument: string): string | undefined;
  /** Into hadoop.log.dir. */
  writeLogFile(name: string, text: string): Promise<void>;
  /** Adds lines to a file there; undefined where there is none. */
  appendLog?(name: string): (line: string) => void;
  /** Returns a function that adds the current time to the call log (base/call-log.ts). */
  openCallLog?(): () => void;
  /** Of hadoop.log.dir, by name. */
  logFiles(): Promise<readonly LogFile[]>;
}

/** For a NameNode that has no machine: in a simulation. */
export const noSite: Site = Object.freeze({
  readFile: () => undefined,
  runScript: () => undefined,
  writeLogFile: (name: string) =>
    Promise.reject(new LabError('UNSUPPORTED', `${name}: this NameNode has no log directory`)),
  logFiles: async () => [],
});
