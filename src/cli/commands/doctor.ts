/** `halab doctor`: checks whether this machine can run a lab, and prints a remedy for each problem. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.js';
import { assert, hasCode, type LabError } from '../../base/errors.js';
import { chooseJava, RELEASE_RANGES } from '../../cluster/runtime/apache/java-choice.js';
import { findJavas, findOnPath, type Javas } from '../../cluster/runtime/apache/java.js';
import { checkPort } from '../../cluster/plan/addresses.js';
import { prefersOneAddress } from '../../cluster/plan/loopback.js';
import { knownLabs } from '../../cluster/registry.js';
import { packageRoot } from '../../config/package-root.js';
import { Exit, print, printJson } from '../../tools/shared/terminal.js';
import { textStyle } from '../text-output.js';
import { describeLab, type Listed } from './list.js';

interface Finding {
  readonly check: 'node' | 'loopback' | 'open-files' | 'labs' | 'terminal' | 'java' | 'maven';
  readonly status: 'ok' | 'warning' | 'error';
  readonly message: string;
  readonly remedy?: string;
}

export interface Machine {
  readonly node: string;
  /** The loopback addresses that a new lab uses. */
  readonly loopback: 'all' | 'one' | 'none';
  /** NaN if unknown. */
  readonly openFiles: number;
  readonly labs: readonly Pick<Listed, 'dir' | 'state'>[];
  readonly term: string;
  /** Undefined without a terminal. */
  readonly size: { readonly columns: number; readonly rows: number } | undefined;
  readonly unicode: boolean;
  /** What Apache's daemons need: the Java installations or why JAVA_HOME is unusable, and the path of Maven. */
  readonly apache?: {
    readonly javas: Javas | LabError;
    readonly maven: string | undefined;
  };
}

const { nodeProblem } = createRequire(join(packageRoot, 'package.json'))('./lab/node-version.cjs') as {
  nodeProblem(version: string): { readonly message: string; readonly remedy: string } | undefined;
};

const MIN_OPEN_FILES = 1024;
const MIN_SIZE = { columns: 60, rows: 15 };

/** Exits with 1 if a finding is an error. */
export async function doctor({ json }: { readonly json?: boolean }): Promise<number> {
  const findings = diagnose(await inspectMachine());
  if (json === true) printJson(findings);
  else
    for (const { status, message, remedy } of findings)
      print(`${status.padEnd(8)} ${message}${remedy === undefined ? '' : `\n         ${remedy}`}`);
  return findings.some(({ status }) => status === 'error') ? Exit.FAILED : Exit.OK;
}

async function inspectMachine(): Promise<Machine> {
  const canListen = async (address: string): Promise<boolean> => (await checkPort(address, 0)) === 'free';
  const limit = spawnSync('/bin/sh', ['-c', 'ulimit -n'], { encoding: 'utf8' }).stdout?.trim();
  const isShared = prefersOneAddress({ hasAddresses: false, env: process.env });
  return {
    node: process.versions.node,
    loopback: !isShared && (await canListen('127.64.0.1')) ? 'all' : (await canListen('127.0.0.1')) ? 'one' : 'none',
    openFiles: limit === 'unlimited' ? Infinity : Number.parseInt(limit ?? '', 10),
    labs: knownLabs().map(describeLab),
    term: process.env.TERM ?? '',
    size: [process.stdout, process.stderr].find(({ isTTY, columns }) => isTTY && columns > 0),
    unicode: textStyle().unicode,
    apache: {
      javas: await findJavas(process.env).catch((error: unknown) =>
        hasCode(error, 'UNSUPPORTED') ? error : Promise.reject(error),
      ),
      maven: findOnPath('mvn', process.env),
    },
  };
}

export function diagnose(machine: Machine): readonly Finding[] {
  const { node, loopback, openFiles, labs } = machine;
  const ok = (check: Finding['check'], message: string): Finding => ({ check, status: 'ok', message });
  const problem = (check: Finding['check'], status: Finding['status'], message: string, remedy: string): Finding => ({
    check,
    status,
    message,
    remedy,
  });
  const unsupported = nodeProblem(node);
  const stale = labs.flatMap(({ dir, state }): Finding[] => {
    const down = `halab down --dir ${shellWord(dir)}`;
    if (state === 'orphaned')
      return [problem('labs', 'warning', `The deleted lab ${dir} still has processes`, `Run \`${down}\`.`)];
    if (state === 'damaged')
      return [problem('labs', 'warning', `The lab in ${dir} is damaged`, `Delete it with \`${down} --wipe\`.`)];
    if (state === 'newer')
      return [problem('labs', 'warning', `The lab in ${dir} is from a newer release`, 'Upgrade halab.')];
    return [];
  });
  return [
    unsupported === undefined
      ? ok('node', `Node ${node}`)
      : problem('node', 'error', unsupported.message, unsupported.remedy),
    {
      all: ok('loopback', 'Each host can have its own loopback address'),
      one: ok('loopback', 'Hosts share 127.0.0.1 and use shifted ports, which `halab status` shows'),
      none: problem('loopback', 'error', 'Cannot listen on 127.0.0.1', 'Bring the loopback interface up.'),
    }[loopback],
    openFiles >= MIN_OPEN_FILES
      ? ok('open-files', `The open-file limit is ${openFiles}`)
      : problem(
          'open-files',
          'warning',
          `The open-file limit is ${Number.isNaN(openFiles) ? 'unknown' : `only ${openFiles}`}`,
          `Raise it to at least ${MIN_OPEN_FILES} with \`ulimit -n\`.`,
        ),
    ...(stale.length === 0 ? [ok('labs', 'No stale labs')] : stale),
    ...terminalFindings(machine),
    ...apacheFindings(machine),
  ];
}

/** Never an error, because only Apache's daemons need these. */
function apacheFindings({ apache }: Machine): readonly Finding[] {
  if (apache === undefined) return [];
  const { javas, maven } = apache;
  return [
    ...('byDefault' in javas ? javaFindings(javas) : [javaWarning(javas)]),
    maven === undefined
      ? {
          check: 'maven',
          status: 'warning',
          message: "There is no mvn on the PATH, so Apache's releases cannot be fetched",
          remedy: optional('Install Maven, or give --hadoop and --zookeeper an installation directory.'),
        }
      : { check: 'maven', status: 'ok', message: `Maven (${maven})` },
  ];
}

const optional = (remedy = ''): string => `Only Apache's daemons need it. ${remedy}`;

const javaWarning = ({ message, remedy }: LabError): Finding => ({
  check: 'java',
  status: 'warning',
  message,
  remedy: optional(remedy),
});

/** One finding for each group of releases that run on the same versions of Java. */
function javaFindings(javas: Javas): readonly Finding[] {
  const list = new Intl.ListFormat('en');
  return [...Map.groupBy(RELEASE_RANGES, ({ newestJava }) => newestJava).values()].map((ranges) => {
    const [range] = ranges;
    assert(range !== undefined, 'a group has a member');
    const titles = list.format(ranges.map(({ title }) => title));
    try {
      const { java } = chooseJava(javas, range, ranges.length === 1 ? titles : `Running ${titles}`);
      return { check: 'java', status: 'ok', message: `Java ${java.version} (${java.path}) runs ${titles}` };
    } catch (error) {
      if (hasCode(error, 'UNSUPPORTED')) return javaWarning(error);
      throw error;
    }
  });
}

function terminalFindings({ term, size, unicode }: Machine): readonly Finding[] {
  const findings: Finding[] = [];
  const warn = (message: string, remedy: string): void => {
    findings.push({ check: 'terminal', status: 'warning', message, remedy });
  };
  if (term === '' || term === 'dumb')
    warn(
      `TERM is ${term || 'not set'}, so the dashboard may not be able to draw`,
      'Set TERM, for example to xterm-256color, or use `halab dash --lines`.',
    );
  const sizeText = size === undefined ? 'size unknown (not a terminal)' : `${size.columns}x${size.rows}`;
  if (size !== undefined && (size.columns < MIN_SIZE.columns || size.rows < MIN_SIZE.rows))
    warn(
      `The terminal is ${sizeText}, which is too small for the dashboard`,
      `Enlarge it to at least ${MIN_SIZE.columns}x${MIN_SIZE.rows}, preferably 80x24.`,
    );
  if (!unicode)
    warn(
      'The locale is not UTF-8, so the dashboard and results are drawn in ASCII',
      'If your terminal supports UTF-8, set LANG=C.UTF-8 and unset LC_ALL and LC_CTYPE.',
    );
  return findings.length > 0
    ? findings
    : [{ check: 'terminal', status: 'ok', message: `TERM is ${term}, UTF-8, ${sizeText}` }];
}
