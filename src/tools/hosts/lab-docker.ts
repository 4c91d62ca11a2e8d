/** `docker` on a lab host. A container with a lab host's name may be the user's real cluster, so the host is used. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.js';
import type { Here } from '../../cluster/here.js';
import { stopRoles } from '../../cluster/launch.js';
import { underLabLock } from '../../cluster/process/lab-lock.js';
import { rolesToRun, type PlannedHost } from '../../cluster/plan/plan.js';
import { commandsDir } from '../../cluster/process/environment.js';
import { notice, print, report } from '../shared/terminal.js';
import { dockerRequest, type HostAction } from './docker-request.js';
import { leaveLab, refuseExit, requireLab } from './lab-exit.js';
import { hostCalled } from './lab-ssh.js';
import { lineOrInput, runOnHost } from './remote-line.js';

/** lab/hosts-bin calls this with the program's name in front. */
export async function main([program = 'docker', ...argv]: readonly string[]): Promise<void> {
  process.exitCode = await docker(program, argv).catch((error: unknown) => report(error, program));
}

async function docker(program: string, argv: readonly string[]): Promise<number> {
  const here = requireLab();
  const hostOf = (name: string): PlannedHost | undefined =>
    /^(localhost|[\d.]*)$/.test(name) ? undefined : hostCalled(here, name);
  const request = dockerRequest(program, argv, (name) => hostOf(name) !== undefined);
  const advice = "exec, stop, kill, start, restart, pause and unpause take a lab host's name.";
  const refuse = (reason: string): number => refuseExit(here.lab.dir, { program, argv }, reason, advice);
  switch (request.type) {
    case 'machine':
      return process.env.HALAB_REMOTE
        ? refuse('it could affect your own machine')
        : leaveLab(here.lab, { program, argv });
    case 'refused':
      return refuse(request.reason);
    case 'exec': {
      const line = lineOrInput(request.words.map(shellWord).join(' '));
      return runOnHost(program, here, hostOf(request.host) ?? here.host, line && request.prefix + line);
    }
    case 'act': {
      const code = await act(here, request.action, request.hosts.map(hostOf));
      if (code === 0) for (const name of request.hosts) print(name);
      return code;
    }
  }
}

/** It names the roles, because a host may be called like one of them, as in `docker stop nn1`. */
async function act({ lab }: Here, action: HostAction, hosts: readonly (PlannedHost | undefined)[]): Promise<number> {
  const roles = rolesToRun(lab.plan).filter(({ host }) => hosts.some((each) => each?.name === host));
  if (action === 'stop' || action === 'restart') await underLabLock(lab, { notice }, () => stopRoles(lab, roles));
  if (action === 'stop' || roles.length === 0) return 0;
  const ids = roles.map(({ id }) => id);
  const words = [join(commandsDir, 'halab'), action === 'restart' ? 'start' : action, '--dir', lab.dir, ...ids];
  return spawnSync(process.execPath, words, { stdio: ['inherit', 'ignore', 'inherit'] }).status ?? 1;
}
