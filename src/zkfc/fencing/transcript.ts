/** Collects what a fencing method logs, for the FencingAttempted event. */
import type { Host } from '../../host/host.js';

/** Only the end of a longer output is kept. The ZKFC's log has all of it. */
const MAX_OUTPUT_CHARS = 1000;

export interface Transcript {
  /** Run the method on this host. */
  readonly host: Host;
  add(line: string): void;
  text(): string;
}

export function boundedOutput(text: string): string {
  return text.length > MAX_OUTPUT_CHARS ? `...${text.slice(3 - MAX_OUTPUT_CHARS)}` : text;
}

export function transcriptOn(host: Host): Transcript {
  let text = '';
  const add = (line: string): void => {
    text = boundedOutput(text === '' ? line : `${text}\n${line}`);
  };
  const copying =
    (level: 'info' | 'warn' | 'error') =>
    (message: string): void => {
      add(message);
      host.log[level](message);
    };
  const log: Host['log'] = {
    debug: (message) => host.log.debug(message),
    info: copying('info'),
    warn: copying('warn'),
    error: copying('error'),
  };
  const exec: Host['exec'] = {
    run(command): ReturnType<Host['exec']['run']> {
      const outcome = host.exec.run(command);
      // The method itself logs a command that could not be started.
      outcome.then(
        ({ exitCode }) => add(`exit code ${exitCode}`),
        () => {},
      );
      return outcome;
    },
  };
  return { host: { ...host, log, exec }, add, text: () => text };
}
