/**
 * `hdfs fetchdt`: under simple authentication NameNodes give no delegation tokens, Apache's neither, and that is what
 * it says. Mirrors org.apache.hadoop.hdfs.tools.DelegationTokenFetcher.
 */
import { Admin, type DfsadminWorld } from './dfsadmin/admin.js';
import { ACCESS_CONTROL } from './dfsadmin/fault.js';
import { CommandFault, LineFault } from './fs-shell/fault.js';
import { GENERIC_USAGE } from '../shared/generic-options.js';
import { OptionFault, posixOptions, type PosixLine, type PosixOption } from '../shared/posix-options.js';

const USAGE = `fetchdt retrieves delegation tokens from the NameNode

fetchdt <opts> <token file>
Options:
  --webservice <url>  URL to contact NN on (starts with http:// or https://), or other filesystem URL
  --renewer <name>    Name of the delegation token renewer
  --cancel            Cancel the delegation token
  --renew             Renew the delegation token.  Delegation token must have been fetched using the --renewer <name> \
option.
  --print [--verbose] Print the delegation token, when --verbose is passed, print more information about the token

${GENERIC_USAGE.replace(/\n$/, '')}`;

const ACTIONS = ['cancel', 'renew', 'print'];
const OPTIONS: readonly PosixOption[] = [
  { short: 'webservice', takes: 'one' },
  { short: 'renewer', takes: 'one' },
  ...[...ACTIONS, 'verbose'].map((short) => ({ short })),
  { short: 'h', long: 'help' },
];

/** Resolves with the exit code. */
export async function fetchdt(words: readonly string[], world: DfsadminWorld): Promise<number> {
  const { out, err } = world;
  let line: PosixLine;
  try {
    line = posixOptions(OPTIONS, words);
  } catch (error) {
    if (!(error instanceof OptionFault)) throw error;
    err(USAGE);
    return 1;
  }
  const { values, args } = line;
  if (values.has('h')) {
    out(USAGE);
    return 1;
  }
  const actions = ACTIONS.filter((action) => values.has(action));
  const [file] = args;
  if (actions.length > 1 || args.length !== 1 || file!.startsWith('-')) {
    err(
      `ERROR: ${actions.length > 1 ? 'Only specify cancel, renew or print.' : 'Must specify exactly one token file'}`,
    );
    err(USAGE);
    return 1;
  }
  if (actions.length > 0 || world.host.credentials !== undefined) {
    err(`${file}: halab has no token files. Use Apache's fetchdt on a lab with --kerberos, after \`halab conf DIR\`.`);
    return 1;
  }
  const admin = new Admin(world);
  try {
    const url = values.get('webservice')?.replace(/^http(s?):\/\//, (_, secure: string) => `${secure}webhdfs://`);
    const fs = await (url === undefined ? admin.fileSystem() : admin.fileSystemOf(`${url}/`));
    await admin.ask(fs, 'getDelegationToken', { renewer: values.get('renewer') ?? '' }, []);
    if (fs.uri.startsWith('webhdfs:') && !world.conf.getBoolean('ipc.client.fallback-to-simple-auth-allowed'))
      throw new CommandFault(`${ACCESS_CONTROL}: The client is configured to only allow connecting to secure cluster`);
    err(`ERROR: Failed to fetch token from ${url === undefined ? world.conf.get('fs.defaultFS') : fs.uri}`);
    return 0;
  } catch (error) {
    if (!(error instanceof CommandFault || error instanceof LineFault)) throw error;
    err(`Exception in thread "main" ${error.message}`);
    return 1;
  } finally {
    admin.close();
  }
}
