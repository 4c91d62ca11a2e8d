/**
 * `zkServer-initialize.sh`: empty directories for this host's server, its number, and the file that says that it is new
 * (`db.autocreate`). Mirrors bin/zkServer-initialize.sh.
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { belowRoot } from '../../base/below-root.js';
import { readLines } from '../../config/zoo.js';
import { enterDefaultLab } from '../shared/default-lab.js';
import { enterLab } from '../shared/enter-lab.js';
import { roleContext } from '../shared/role-context.js';
import { zooFileFromEnv } from '../daemon/run-role.js';
import { Exit, print, report } from '../shared/terminal.js';

const USAGE = `usage: zkServer-initialize.sh <parameters>
  Optional parameters:
     -h                                                    Display this message
     --help                                                Display this message
     --configfile=FILE                                     ZooKeeper config file
     --myid=#                                              Set the myid to be used, if any (1-255)
     --force                                               Force creation of the data/txnlog dirs`;

export async function main(argv: readonly string[]): Promise<void> {
  try {
    await enterLab();
    process.exitCode = await initialize(argv);
  } catch (error) {
    process.exitCode = report(error, 'zkServer-initialize.sh');
  }
}

interface Asked {
  configfile?: string;
  myid?: string;
  force: boolean;
}

/** Undefined: the usage has been printed, and why. */
function asked(argv: readonly string[]): Asked | undefined {
  const options: Asked = { force: false };
  for (let at = 0; at < argv.length; at++) {
    const [word, name, value] = /^--(configfile|myid)(?:=(.+))?$/.exec(argv[at]!) ?? [];
    if (word !== undefined) options[name as 'configfile' | 'myid'] = value ?? argv[++at] ?? '';
    else if (argv[at] === '--force') options.force = true;
    else {
      if (argv[at] !== '-h' && argv[at] !== '--help') print(`Unknown option: ${argv[at]}`);
      print(USAGE);
      return undefined;
    }
  }
  return options;
}

async function initialize(argv: readonly string[]): Promise<number> {
  const options = asked(argv);
  if (options === undefined) return Exit.FAILED;
  const refuse = (text: string): number => {
    print(text);
    return Exit.FAILED;
  };
  if (options.configfile === undefined)
    await enterDefaultLab(process.env, { product: 'zookeeper', scope: 'host', option: '--configfile=FILE' });
  const context = roleContext();
  const file = options.configfile ?? zooFileFromEnv(context.env);
  if (!existsSync(file)) return refuse(`Unable to find config file at ${file}`);
  const lines = readLines(file);
  const dataDir = lines.get('dataDir')?.value ?? '';
  if (dataDir === '') return refuse(`Unable to determine dataDir from ${file}`);
  const dataLogDir = lines.get('dataLogDir')?.value;
  const inRoot = (...path: string[]): string => belowRoot(context.root, join(...path));
  if (options.force) print('Force enabled, data/txnlog directories will be re-initialized');
  else
    for (const [what, directory] of [['data', dataDir] as const, ['txnlog', dataLogDir] as const])
      if (directory !== undefined && existsSync(inRoot(directory, 'version-2')))
        return refuse(
          `ZooKeeper ${what} directory already exists at ${directory} (or use --force to force re-initialization)`,
        );
  for (const directory of [dataDir, dataLogDir ?? dataDir]) {
    for (const name of ['myid', 'version-2']) rmSync(inRoot(directory, name), { recursive: true, force: true });
    mkdirSync(inRoot(directory, 'version-2'), { recursive: true });
  }
  if (options.myid === undefined)
    print(`No myid provided, be sure to specify it in ${dataDir}/myid if using non-standalone`);
  else {
    print(`Using myid of ${options.myid}`);
    writeFileSync(inRoot(dataDir, 'myid'), `${options.myid}\n`);
  }
  writeFileSync(inRoot(dataDir, 'initialize'), '');
  return Exit.OK;
}
