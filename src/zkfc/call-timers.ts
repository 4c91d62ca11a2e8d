/**
 * Reports which timeout an HA call is waiting for. The call's own timeout starts only once the request is sent; before
 * that, the connect timeout or the pause between connection attempts applies.
 */
import type { TimerReport, Wait } from '../base/timer-report.js';
import type { Endpoint, Net } from '../host/host.js';
import type { HaRpcConfig } from './config.js';

type Phase = 'connecting' | 'open' | 'failed';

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
            if (!opened) enter('failed');
            handler.onClose(error);
          },
        });
      },
    };
  }

  /** Makes `call` to `endpoint` and returns its promise. `answer` is the wait once the request has been sent. */
  report<T>(timer: TimerReport, endpoint: Endpoint, answer: Wait, call: () => Promise<T>): Promise<T> {
    const { target } = answer;
    const waits: Record<Phase, Wait> = {
      connecting: { target, timeoutMs: this.#config.connectTimeoutMs, key: 'ipc.client.connect.timeout' },
      failed: { target, timeoutMs: this.#config.connectRetryIntervalMs, key: 'ipc.client.connect.retry.interval' },
      open: answer,
    };
    const listener = ({ host, port }: Endpoint, phase: Phase): void => {
      if (host === endpoint.host && port === endpoint.port) timer.start(waits[phase]);
    };
    const end = (): void => {
      this.#listeners.delete(listener);
      timer.end();
    };
    timer.start(answer);
    this.#listeners.add(listener);
    const outcome = call();
    outcome.then(end, end);
    return outcome;
  }
}
