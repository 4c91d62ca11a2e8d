/** `docker logs`: the log files of a container's roles, merged by time. */
import { setTimeout as sleep } from 'node:timers/promises';
import { compoundDurationMs } from '../../../base/duration.js';
import { isUp } from '../../../cluster/container-state.js';
import { labExists } from '../../../cluster/lab.js';
import type { Container } from '../../../cluster/plan/containers.js';
import { parseLogLine } from '../../../cluster/process/log-lines.js';
import { logFile } from '../../../cluster/state/state-dir.js';
import { LineTail } from '../../../host/live/line-tail.js';
import { print } from '../../shared/terminal.js';
import { onlyContainer, type Handler, type Request } from './request.js';

const POLL_MS = 200;

interface Line {
  readonly wallMs: number;
  readonly text: string;
}

function follow(dir: string, id: string, history: number): () => readonly Line[] {
  const tail = new LineTail(logFile(dir, id));
  let [wallMs, isFirst] = [0, true];
  return () => {
    const texts = isFirst ? tail.readLast(({ length }) => length > history) : tail.read();
    isFirst = false;
    return texts.map((text) => {
      wallMs = parseLogLine(id, text)?.wallMs ?? wallMs;
      return { wallMs, text };
    });
  };
}

/** Seconds since 1970, a date, or a duration such as 1m30s. */
function timeOf(text: string): number {
  if (/^[\d.]+$/.test(text)) return Number(text) * 1000;
  const date = text.includes('-') ? Date.parse(text) : 0;
  return date || Date.now() - compoundDurationMs(text, '--since');
}

/** With `follows`, until the containers have stopped. */
export async function printLogs(request: Request, containers: readonly Container[], follows: boolean): Promise<void> {
  const { supervisor, options, isCompose } = request;
  const { dir, plan } = supervisor.lab;
  const sinceMs = timeOf(options.last('since') ?? '0');
  let count = /^\d+$/.test(options.last('tail') ?? '') ? Number(options.last('tail')) : Infinity;
  const sources = containers.map(({ name, service, number, roles }) => ({
    label: name === `${plan.compose?.name}-${service?.name}-${number}` ? `${service?.name}-${number}` : name,
    readers: roles.map(({ id }) => follow(dir, id, count)),
  }));
  const width = Math.max(...sources.map(({ label }) => label.length)) + 1;
  for (; ; count = Infinity) {
    const continues =
      follows && labExists({ dir, name: undefined }) && containers.some((it) => isUp(supervisor.stateOf(it)));
    for (const { label, readers } of sources) {
      const prefix = isCompose && !options.has('no-log-prefix') ? `${label.padEnd(width)} | ` : '';
      const lines = readers.flatMap((read) => read()).sort((a, b) => a.wallMs - b.wallMs);
      for (const { wallMs, text } of lines.slice(Math.max(0, lines.length - count)))
        if (wallMs >= sinceMs)
          print(prefix + (options.has('timestamps') ? `${new Date(wallMs).toISOString()} ` : '') + text);
    }
    if (!continues) return;
    await sleep(POLL_MS);
  }
}

export const logs: Handler = async (request) => {
  await printLogs(
    request,
    request.isCompose ? request.containers : [onlyContainer(request)],
    request.options.has('follow'),
  );
  return 0;
};
