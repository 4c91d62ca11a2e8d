/** The steps of the lab shell that are too rare to need the speed of bash. lab/host calls them by name. */
import { report } from '../../shared/terminal.js';

type Step = (args: readonly string[]) => number | Promise<number>;

const STEPS: Readonly<Record<string, () => Promise<Step>>> = {
  'copy-installation': async () => (await import('./installations.js')).copyInstallation,
  'kill': async () => (await import('./kill.js')).checkKill,
  'link-installation': async () => (await import('./installations.js')).linkInstallation,
  'only-reads': async () => (await import('./manage.js')).onlyReads,
  'redirect': async () => (await import('./blank.js')).printRedirected,
  'xsync': async () => (await import('./blank.js')).explainXsync,
  denied: async () => (await import('./denied.js')).printDenial,
  manage: async () => (await import('./manage.js')).manage,
  move: async () => (await import('./move.js')).moveCopy,
  tar: async () => (await import('./tar.js')).printTarArguments,
};

export async function main([name = '', ...args]: readonly string[]): Promise<void> {
  try {
    process.exitCode = await (await STEPS[name]?.())?.(args);
  } catch (error) {
    process.exitCode = report(error, name);
  }
}
