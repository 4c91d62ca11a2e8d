/** `halab up --foreground`: a lab that lives as long as this process, for test harnesses in any language. */
import { startLabWith } from '../../api/start-lab.js';
import type { RunningLab } from '../../api/types.js';
import { placeOf } from '../../cluster/state/state-dir.js';
import { consentOf } from '../../tools/shared/script-consent.js';
import { notice, print } from '../../tools/shared/terminal.js';
import { interruptible, SIGNALS } from '../interrupt.js';
import { type SafeModeNote, safeModeNotes, safeModeText } from '../safe-mode-notes.js';
import { shapeOf } from '../shape-options.js';
import type { UpCommandOptions } from './up.js';

const PARENT_POLL_MS = 200;
const CLIENT_VARIABLE = /^(HALAB_|HADOOP_CONF_DIR$|PATH$|no_proxy$|NO_PROXY$)/;

export async function upForeground(
  topology: string | undefined,
  options: UpCommandOptions,
  timeout: number | undefined,
): Promise<void> {
  const parent = process.ppid;
  const { name, profile, oneAddress, allowOtherUsers } = options;
  // Without a name or directory the lab is private, so that several harnesses can run at once.
  const dir = options.dir === undefined && name === undefined ? undefined : placeOf(options).dir;
  const consent = consentOf(options);
  const onProgress = (text: string): void => notice(`halab: ${text}`);
  const lab = await interruptible((signal) =>
    startLabWith(
      { ...shapeOf(options), topology, profile, dir, name, oneAddress, allowOtherUsers, timeout, signal, onProgress },
      consent,
    ),
  );
  try {
    for (const warning of lab.warnings) notice(`halab: warning: ${warning}`);
    const released = untilReleased(parent);
    const status = await lab.status();
    const [active, safeMode] = [status.active ?? null, safeModeNotes(status)];
    print((options.json === true ? readyLine : readyText)(lab, active, safeMode));
    await released;
  } finally {
    await lab.stop();
  }
}

function readyLine(
  { dir, confDir, endpoints, env, notRehearsed }: RunningLab,
  active: string | null,
  safeMode: readonly SafeModeNote[],
): string {
  const variables = Object.fromEntries(Object.entries(env).filter(([name]) => CLIENT_VARIABLE.test(name)));
  return JSON.stringify({ ready: true, active, dir, confDir, endpoints, env: variables, safeMode, notRehearsed });
}

function readyText(
  { dir, confDir, endpoints }: RunningLab,
  active: string | null,
  safeMode: readonly SafeModeNote[],
): string {
  return [
    `The lab is up: ${active ?? 'no NameNode'} is active. Press Ctrl-C to stop it.`,
    ...safeMode.map((note) => `  Safe mode: ${safeModeText(note)}`),
    ...endpoints.nameNodes.map(({ id, rpc, webhdfs }) => `  ${id}  ${rpc}  ${webhdfs}`),
    `  HADOOP_CONF_DIR=${confDir}`,
    `  HALAB_DIR=${dir}`,
  ].join('\n');
}

/** Resolves when standard input closes, the parent process has gone, or a signal asks for the end. */
function untilReleased(parent: number): Promise<void> {
  return new Promise((resolve) => {
    const release = (): void => {
      clearInterval(poll);
      process.stdin.destroy();
      resolve();
    };
    const poll = setInterval(() => process.ppid !== parent && release(), PARENT_POLL_MS);
    process.stdin.once('end', release).once('error', release).resume();
    for (const signal of SIGNALS) process.once(signal, release);
  });
}
