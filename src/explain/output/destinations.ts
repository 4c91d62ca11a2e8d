/** Checks output files before a command does its work, so that a mistake costs neither a file nor a long wait. */
import { accessSync, constants, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { failureText, identityOf } from '../input/files.js';

interface Kind {
  readonly name: string;
  includes(file: string): boolean;
}

const byName = (name: string, pattern: RegExp): Kind => ({ name, includes: (file) => pattern.test(file) });

/** The existing files that each option may replace. */
const KINDS = {
  html: byName('an .html file', /\.html?$/i),
  markdown: byName('an .md file', /\.(?:md|markdown)$/i),
  drill: byName('a .yaml file', /\.ya?ml$/i),
  svg: byName('an .svg file', /\.svg$/i),
  // Hadoop's configuration files end in .xml too.
  junit: { name: 'a JUnit report', includes: (file) => readFileSync(file).includes('<testsuite') },
} satisfies Record<string, Kind>;

/** A command's options that name an output. `-` is the standard output. */
export type Destinations = { readonly [Name in keyof typeof KINDS]?: string | undefined } & {
  readonly json?: boolean | undefined;
};

/**
 * Returns the files, with `-` for the standard output. `inputs` has the identities of the files that are read. Throws
 * LabError `USAGE` for an output that is an input or another kind of file, is used twice, or cannot be written.
 */
export function checkDestinations(options: Destinations, inputs: ReadonlySet<string> = new Set()): readonly string[] {
  const optionByTarget = new Map<string, string>(options.json === true ? [['-', '--json']] : []);
  const files = [...optionByTarget.keys()];
  for (const [name, kind] of Object.entries(KINDS)) {
    const [option, file] = [`--${name}`, options[name as keyof typeof KINDS]];
    if (file === undefined) continue;
    const target = checkDestination(option, file, kind, inputs);
    if (optionByTarget.has(target)) throw refusal(option, file, `${optionByTarget.get(target)} writes there too`);
    optionByTarget.set(target, option);
    files.push(file);
  }
  return files;
}

const refusal = (option: string, file: string, reason: string): LabError =>
  new LabError('USAGE', `${option} ${file}: ${reason}`, { remedy: `Specify another file after ${option}.` });

/** The same for one output, which may replace only a file of this kind. Returns its identity. */
export function checkDestination(option: string, file: string, kind: Kind, inputs?: ReadonlySet<string>): string {
  if (file === '-') return file;
  let target: string;
  try {
    target = writableTarget(file);
  } catch (error) {
    throw refusal(option, file, `cannot be written: ${failureText(error)}`);
  }
  const existing = statSync(file, { throwIfNoEntry: false });
  if (existing?.isFile() !== true) return target;
  if (inputs?.has(target)) throw refusal(option, file, 'this would overwrite an input');
  // In `--html *.log` the first log becomes the output, and a log can also arrive through a pipe.
  if (existing.size > 0 && !kind.includes(realpathSync(file)))
    throw refusal(option, file, `the file exists, and ${option} overwrites only ${kind.name}`);
  return target;
}

/** The identities of the YAML files that `--conf` may read: a topology, or Kubernetes ConfigMaps. */
export function configurationFiles(conf: string): string[] {
  const isDirectory = existsSync(conf) && statSync(conf).isDirectory();
  const names = isDirectory ? readdirSync(conf).filter((name) => /\.ya?ml$/.test(name)) : [''];
  const files = names.map((name) => join(conf, name)).filter((file) => existsSync(file));
  return files.map((file) => identityOf(statSync(file)));
}

function writableTarget(file: string): string {
  const exists = existsSync(file);
  if (file.endsWith('/') || (exists && statSync(file).isDirectory())) throw new Error('it is a directory');
  accessSync(exists ? file : `${dirname(file)}/`, constants.W_OK);
  return exists ? identityOf(statSync(file)) : join(realpathSync(dirname(file)), basename(file));
}
