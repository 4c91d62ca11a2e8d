/** The service managers of a lab host. They act on its roles, and never call the machine's own. */
import { ACCEPTED } from '../../../base/accepted.js';
import { shellWord } from '../../../base/shell-word.js';
import { isHostOff } from '../../../cluster/container-state.js';
import { rolesToRun } from '../../../cluster/plan/plan.js';
import { notice, print, report } from '../../shared/terminal.js';
import { leaveLab } from '../lab-exit.js';
import { hostCalled } from '../lab-ssh.js';
import { refuseOnMachine } from '../machine-refusal.js';
import { readOptions } from '../options.js';
import { runOwnScript } from '../own-script.js';
import { ownSurroundings, type Surroundings } from '../surroundings.js';
import { boot, powerOff } from './power.js';
import { serviceRequest } from './request.js';
import { supervisorctl } from './supervisorctl.js';
import { systemctl } from './systemctl.js';

/** lab/hosts-bin calls this with the program's name in front. */
export async function main([program = '', ...argv]: readonly string[]): Promise<void> {
  try {
    process.exitCode = await manage(program, argv, ownSurroundings());
  } catch (error) {
    process.exitCode = report(error, program);
  }
}

function fail(text: string): number {
  notice(text);
  return 1;
}

const HOST_IS_DOWN = 'Failed to connect to bus: Host is down';

/** Resolves with the exit code. */
export async function manage(program: string, argv: readonly string[], around: Surroundings): Promise<number> {
  const { env, supervise, ssh } = around;
  if (program === 'boot') return boot(supervise(around.here.lab), around.here.host.name).then(() => 0);
  if (program === 'systemd-run') return systemdRun(argv, around);
  const request = serviceRequest(program, argv, env.HALAB_HOST);
  if (request.type === 'refused') return refuseOnMachine(program, request.advice);
  if (request.type === 'done') {
    if (request.output !== undefined) print(request.output);
    return 0;
  }
  const [{ here }, { options }] = [around, request];
  const other = (options.last('host') ?? options.last('machine'))?.replace(/^.*@/, '');
  const host = other === undefined ? here.host : hostCalled(here, other);
  if (host === undefined) return fail(`${program}: refused, because ${other} is not a host of this lab`);
  if (other !== undefined && isHostOff(here.lab, host.name)) return fail(HOST_IS_DOWN);
  // It connects by ssh, so network faults apply.
  if (options.has('host') && (await ssh([host.name, 'true'])) !== 0) return fail(HOST_IS_DOWN);
  const supervisor = supervise(here.lab);
  if (request.type === 'power') return powerOff(supervisor, host.name, request).then(() => 0);
  const roles = rolesToRun(here.lab.plan).filter((role) => role.host === host.name);
  return { systemctl, supervisorctl }[request.type](supervisor, roles, request);
}

/** `systemd-run -M HOST` is the `docker exec` of systemd's containers. */
async function systemdRun(argv: readonly string[], { here, env, runOnHost }: Surroundings): Promise<number> {
  const program = 'systemd-run';
  const options = readOptions(argv, ACCEPTED.options[program], true);
  const host = hostCalled(here, options.last('machine') ?? '');
  if (host === undefined && !env.HALAB_REMOTE) return leaveLab(here.lab, { program, argv });
  const ofOwn = await runOwnScript(here.lab, program, argv);
  if (ofOwn !== undefined) return ofOwn;
  if (host === undefined || options.unknown.length > 0 || options.operands.length === 0)
    return refuseOnMachine(program, '`systemd-run -M HOST --wait --pipe COMMAND` runs on a lab host.');
  if (isHostOff(here.lab, host.name)) return fail(HOST_IS_DOWN);
  const line = options.operands.map(shellWord).join(' ');
  // Otherwise, the output would go to the journal.
  if (options.has('pipe') || options.has('pty')) return runOnHost(program, here, host, line);
  return runOnHost(program, here, host, `exec < /dev/null > /dev/null 2>&1; ${line}${options.has('wait') ? '' : ' &'}`);
}
