/** Whether the hosts of a new lab get loopback addresses of their own, or share 127.0.0.1. */
import { release } from 'node:os';
import { secondLabOrWipe } from '../state/lab-command.js';
import { envOf, type Lab } from './plan.js';
import { sharesAddress } from './shared-address.js';

/**
 * WSL 2 forwards only 127.0.0.1 from Windows, in its NAT and mirrored modes alike. Its own kernels are named
 * `microsoft-standard`. WSL 1, whose kernel is named `Microsoft`, uses the network of Windows itself.
 */
export function isWsl2(env: NodeJS.ProcessEnv, kernel: string = release()): boolean {
  return kernel.includes('microsoft') || (env.WSL_DISTRO_NAME !== undefined && !kernel.includes('Microsoft'));
}

export interface AddressWishes {
  /** `--one-address` */
  readonly oneAddress?: boolean | undefined;
  /** `--address`, or addresses in the topology. */
  readonly hasAddresses: boolean;
  readonly env: NodeJS.ProcessEnv;
}

/** Hosts also share the address if ports are fixed, or if the machine has no other. */
export function prefersOneAddress({ oneAddress, hasAddresses, env }: AddressWishes, kernel?: string): boolean {
  if (oneAddress === true || env.HALAB_ONE_ADDRESS === '1') return true;
  return env.HALAB_ONE_ADDRESS !== '0' && !hasAddresses && isWsl2(env, kernel);
}

/** A warning for a lab under WSL that has addresses of its own, which it keeps. */
export function windowsWarnings(lab: Lab, kernel?: string): readonly string[] {
  const env = envOf(lab);
  if (sharesAddress(lab.plan) || env.HALAB_ONE_ADDRESS === '0' || !isWsl2(env, kernel)) return [];
  return [
    "Windows reaches only 127.0.0.1 in WSL, so it cannot open this lab's addresses. A new lab with --one-address " +
      `can be opened. ${secondLabOrWipe(lab)}`,
  ];
}
