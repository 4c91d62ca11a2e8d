/**
 * Reports which timeout an HA call is waiting for. The call's own timeout starts only once the request is sent; before
 * that, the connect timeout or the pause between connection attempts applies.
 */
import { hasCode } from '../base/errors.js';
import { CONNECT_RETRY_INTERVAL, CONNECT_TIMEOUT } from '../base/timer-keys.js';
import type { TimerReport, Wait } from '../base/timer-report.js';
import type { Endpoint, Net } from '../host/host.js';
import type { HaRpcConfig } from './config.js';

type Phase = 'connecting' | 'open' | 'failed' | 'timedOut';

const isRpcTimeout = (outcome: unknown): boolean => hasCode(outcome, 'RPC_TIMEOUT');

export class CallTimers {
  /** The RPC client must connect through this. */
  readonly net: Net;
  readonly #config: HaRpcConfig;
  readonly #listeners = new Set<(endpoint: Endpoint, phase: Phase) => void>();

  constructor(net: Net, config: HaRpcConfig) {
    this.#config = config;
    this.net = {
      listen: (...args) => net.listen(...args),
      resolve: (name) => net.resolve(name),
      connect: (endpoint, options, handler) => {
        let opened = false;
        const enter = (phase: Phase): void => {
          for (const listener of this.#listeners) listener(endpoint, phase);
        };
        enter('connecting');
        return net.connect(endpoint, options, {
          ...handler,
          onOpen: (...args) => {
            opened = true;
            enter('open');
            handler.onOpen?.(...args);
          },
          onClose: (error) => {
            if (!opened) enter(hasCode(error, 'CONNECT_TIMEOUT') ? 'timedOut' : 'failed');
            handler.onClose(error);
          },
        });
      },
    };
  }

  /**
   * Makes `call` to `endpoint` and returns its promise. `wait` applies once the request has been sent, and its
   * `attempts` is the number of connection attempts that the call may make.
   */
  report<T>(timer: TimerReport, endpoint: Endpoint, wait: Wait, call: () => Promise<T>): Promise<T> {
    const { attempts = 1, ...answer } = wait;
    const { connectTimeoutMs, connectRetryIntervalMs } = this.#config;
    // The RPC client counts refusals and timeouts separately.
    const failures = { failed: 0, timedOut: 0 };
    let previous: Phase | undefined;
    const start = (key: string, timeoutMs: number): void => {
      const attempt = Math.max(failures.failed, failures.timedOut) + 1;
      timer.start({
        target: wait.target,
        timeoutMs,
        key,
        ...(attempts > 1 && attempt <= attempts && { attempt, attempts }),
      });
    };
    const listener = ({ host, port }: Endpoint, phase: Phase): void => {
      if (host !== endpoint.host || port !== endpoint.port) return;
      timer.end(phase === 'timedOut' || (phase === 'connecting' && previous === 'failed'));
      previous = phase;
      if (phase === 'open') timer.start(answer);
      else if (phase === 'connecting') start(CONNECT_TIMEOUT, connectTimeoutMs);
      else failures[phase]++;
      if (phase === 'failed') start(CONNECT_RETRY_INTERVAL, connectRetryIntervalMs);
    };
    const end = (outcome: unknown): void => {
      this.#listeners.delete(listener);
      timer.end(isRpcTimeout(outcome));
    };
    timer.start(answer);
    this.#listeners.add(listener);
    const outcome = call();
    outcome.then(end, end);
    return outcome;
  }
}
