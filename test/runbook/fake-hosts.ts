/** Storage directories of three hosts, on which bash runs a runbook's commands. `hdfs` reports a healthy cluster. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { readRunbook } from '../../src/runbook/file.js';
import { numberedSteps } from '../../src/runbook/runbook.js';
import { expand, type HostGroup, type Variable } from '../../src/runbook/vocabulary.js';

export const HOSTS = ['m1', 'm2', 'm3'] as const;

/** The segment that every roll begins. */
export const ROLLED_SEGMENT = 'edits_inprogress_0000000000000000007';

const GROUPS: Partial<Record<HostGroup, readonly string[]>> = {
  'any': ['m1'],
  'active': ['m1'],
  'standby': ['m2'],
  'namenode': ['m1'],
  'namenodes': ['m1', 'm2'],
  'other-namenodes': ['m2'],
  'journalnode': ['m3'],
  'good-journalnode': ['m1'],
  'journalnodes': HOSTS,
  'other-journalnodes': ['m1', 'm2'],
  'new': [],
  'datanode': ['m3'],
  'datanodes': ['m2', 'm3'],
};

const STUBS = `
  sleep() { :; }
  hdfs() {
    case "$*" in
      *-getServiceState*) echo active ;;
      *'-safemode get') echo Safe mode is OFF ;;
      *-rollEdits) printf 'Successfully rolled edit logs.\\nNew segment starts at txid 7\\n' ;;
      *du.reserved) echo 0 ;;
      'getconf -confKey dfs.nameservices') cat "$CONF_DIR/nameservices" ;;
      'getconf -confKey dfs.namenode.name.dir' | getconf*' dfs.namenode.edits.dir') cat "$CONF_DIR/name-dirs" ;;
      'getconf -confKey dfs.namenode.shared.edits.dir') echo "$SHARED_EDITS" ;;
      getconf*) grep -F "<name>$3</name>" "$CONF_DIR/hdfs-site.xml" 2> /dev/null ||
        { echo "$3 is missing" >&2; return 255; } ;;
    esac
  }`;

export class FakeHosts {
  readonly root = mkdtempSync(join(tmpdir(), 'halab-runbook-'));
  /** Further bash functions. */
  stubs = '';

  constructor() {
    onTestFinished(() => rmSync(this.root, { recursive: true }));
  }

  /** `path` begins with the name of a host. */
  write(path: string, text: string | Buffer = ''): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), text);
  }

  remove(path: string): void {
    rmSync(join(this.root, path), { recursive: true });
  }

  /**
   * Runs each command of the steps whose text matches, apart from the checks of the host. Returns the first with an
   * unexpected result, as `HOST$ COMMAND`.
   */
  follow(id: string, steps: RegExp, given: Partial<Record<Variable, string>> = {}): string | undefined {
    const matching = numberedSteps(readRunbook(id).runbook).filter(({ step }) => steps.test(step.text));
    if (matching.length === 0) throw new Error(`no step of ${id} matches ${steps}`);
    for (const { step } of matching) {
      if (!('commands' in step)) continue;
      const hosts = GROUPS[step.on];
      if (hosts === undefined) throw new Error(`no hosts for the group ${step.on}`);
      for (const host of hosts) {
        if (step.kind === 'conditional' && !this.passes(host, { command: step.condition }, given)) continue;
        const failed = step.commands.find((each) => !each.checksHost && !this.passes(host, each, given));
        if (failed !== undefined) return `${host}$ ${failed.command}`;
      }
    }
    return undefined;
  }

  /** Whether the command has the result that its runbook expects. */
  passes(host: string, { command, prints = '' }, given: Partial<Record<Variable, string>> = {}): boolean {
    const values = { ...this.#paths(host), ...given };
    // bash reads ~/.bashrc if its input is a socket, as Node's pipes are.
    const { status, stdout } = spawnSync('bash', ['--norc', '-c', `${STUBS}\n${this.stubs}\n${command}`], {
      env: { PATH: process.env.PATH, ...values },
      encoding: 'utf8',
      timeout: 60_000,
    });
    return status === 0 && stdout.includes(expand(prints, (name) => values[name] ?? 'unset'));
  }

  #paths(host: string): Partial<Record<Variable, string>> {
    const at = (path: string): string => join(this.root, host, path);
    return {
      NAME_DIR: at('name'),
      EDITS_DIR: at('edits'),
      NAME_DIRS: `${at('name')},${at('edits')}`,
      DATA_DIR: at('data'),
      DATA_DIRS: ['data', 'failed_disk', 'data_9999'].map(at).join(),
      JOURNAL_DIR: at('journal/ns1'),
      CONF_DIR: at('conf'),
      BACKUP_DIR: at('backup'),
    };
  }
}
