/** The files of a simulated dashboard: the configuration that it runs, and the drill that it saves. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { LabError, messageOf } from '../base/errors.js';
import { shellWord } from '../base/shell-word.js';
import { writeClusterFiles } from '../cluster/cluster-files.js';
import { bookTopology } from '../cluster/plan/default-topology.js';
import { draftPlan, type Drafted } from '../cluster/plan/draft.js';
import { changesCounts, changesFiles } from '../cluster/plan/shape.js';
import { isDefaultCluster } from '../cluster/shape-source.js';
import { shapedSource } from '../cluster/shaped-lab.js';
import type { Profile } from '../config/profile.js';
import type { DrillHeader, SavedDrill } from '../dashboard/sim/drill.js';
import { parseDrill } from '../drill/file/drill.js';
import { shapeOf, type ShapeOptions } from './shape-options.js';
import { shownHadoopValue } from '../config/hadoop/shown.js';
import { replacedLines } from '../base/replaced-keys.js';
import { replacedByProfile } from '../cluster/replaced-by-profile.js';

export interface SimFilesOptions extends ShapeOptions {
  readonly profile?: Profile;
  readonly ns?: string;
}

export interface SimFiles {
  readonly drafted: Drafted;
  readonly profile: Profile;
  readonly warnings: readonly string[];
  /** The user's topology file or directory. */
  readonly topology: string;
  /** What the options changed, as a drill's `config`. */
  readonly config: Readonly<Partial<Record<'hadoop' | 'zoo', object>>>;
  /** Set if a drill cannot describe the cluster: a directory with its files, to which `config` adds. */
  readonly copy: string | undefined;
  remove(): void;
}

const NAMESERVICES = 'dfs.internal.nameservices';

/** Reads the configuration as `halab up` does, but runs none of the user's scripts. Rejects LabError. */
export async function openSimFiles(given: string | undefined, options: SimFilesOptions): Promise<SimFiles> {
  const topology = resolve(given ?? bookTopology());
  const shape = shapeOf(options);
  const source = changesFiles(shape) ? shapedSource({ topology, profile: options.profile, shape }) : undefined;
  const scratch = source && mkdtempSync(join(tmpdir(), 'halab-sim-'));
  const remove = (): void => void (scratch && rmSync(scratch, { recursive: true, force: true }));
  try {
    const path = source && scratch ? writeClusterFiles(source, scratch) : topology;
    const overrides = source === undefined ? { profile: options.profile } : { name: source.name };
    const whole = await draftPlan(path, overrides);
    const names = [whole.draft, ...(whole.draft.others ?? [])].map(({ nameservice }) => nameservice);
    const { ns = whole.draft.nameservice } = options;
    if (!names.includes(ns))
      throw new LabError('USAGE', `--ns ${ns}: no such nameservice.`, {
        remedy: `Specify one of: ${names.join(', ')}.`,
      });
    const alone: Record<string, string> = names.length === 1 ? {} : { [NAMESERVICES]: ns };
    const drafted = names.length === 1 ? whole : await draftPlan(path, { ...overrides, keys: { hadoop: alone } });
    const isCopied = changesCounts(shape) || shape.observers !== undefined || shape.manualFailover === true;
    const config = isCopied ? { hadoop: alone } : { hadoop: { ...shape.config, ...alone }, zoo: shape.zoo ?? {} };
    const profile = source?.profile ?? drafted.draft.profile;
    const replaced = replacedByProfile(profile, { topology, overridden: source?.setKeys ?? [] });
    const warnings = [...whole.warnings, ...replacedLines(profile, replaced)];
    if (names.length > 1 && options.ns === undefined)
      warnings.push(`The simulator runs one nameservice: ${ns}. Select another with --ns.`);
    if (whole.runtimes !== undefined)
      warnings.push("The simulator runs halab's own roles, and ignores the topology's runtimes.");
    return {
      drafted,
      warnings,
      topology,
      remove,
      profile,
      config: Object.fromEntries(Object.entries(config).filter(([, keys]) => Object.keys(keys).length > 0)),
      copy: isCopied ? scratch : undefined,
    };
  } catch (error) {
    remove();
    throw error;
  }
}

/** Writes a new drill file, and returns what to print. Throws LabError. */
export function saveDrill(given: string, files: SimFiles, write: (header: DrillHeader) => SavedDrill): string {
  const file = resolve(`${given.replace(/^~(?=\/)/, homedir)}${/\.ya?ml$/.test(given) ? '' : '.yaml'}`);
  const stem = file.replace(/\.ya?ml$/, '');
  const copy = files.copy && { from: files.copy, to: `${stem}-cluster` };
  const taken = [file, copy ? copy.to : file].find(existsSync);
  if (taken !== undefined) throw new LabError('USAGE', `${taken} already exists.`, { remedy: 'Choose another name.' });
  const { topology, config } = files;
  const named = isDefaultCluster(topology) ? 'book' : `./${relative(dirname(file), topology)}`.replace('./../', '../');
  const { text, notes } = write({
    name: /[A-Za-z][A-Za-z0-9-]*/.exec(basename(stem).replace(/[_. ]/g, '-'))?.[0] ?? 'saved',
    topology: copy ? `./${basename(copy.to)}` : named,
    // The copy has the profile in its files, where settings may have overridden it.
    profile: copy ? 'production' : files.profile,
    config: Object.keys(config).length === 0 ? undefined : config,
  });
  parseDrill(text, file);
  try {
    const hasSecret = Object.values(config)
      .flatMap(Object.entries)
      .some(([key, value]) => shownHadoopValue(key, value) !== value);
    writeFileSync(file, text, { flag: 'wx', mode: hasSecret ? 0o600 : 0o666 });
    if (copy) {
      mkdirSync(copy.to);
      cpSync(copy.from, copy.to, { recursive: true });
    }
  } catch (error) {
    throw new LabError('DISK_FAILED', `Cannot save the drill: ${messageOf(error)}`, { remedy: 'Choose another path.' });
  }
  const path = relative('', file).startsWith('..') ? file : relative('', file).replace(/^-/, './-');
  const copied = copy ? [`The cluster's files are in ${copy.to}.`] : [];
  return [`Saved ${file}.`, ...copied, ...notes, `Run it live: halab drill run ${shellWord(path)}`].join('\n');
}
