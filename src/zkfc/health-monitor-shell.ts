/** The shell around HealthMonitor: makes the two calls of a check. */
import type { HealthState } from '../base/events.js';
import { Driver } from '../base/machine.js';
import type { Carried } from '../base/machine.js';
import { HEALTH_TIMEOUT } from '../base/timer-keys.js';
import { SLOW_CALL_MS, TimerReport } from '../base/timer-report.js';
import type { Host } from '../host/host.js';
import type { ZkfcConfig } from './config.js';
import { HaServices, errorText, isHealthCheckFailed, isUnknownHost } from './ha-service.js';
import type { ServiceStatus } from './ha-service.js';
import { HealthMonitor } from './health-monitor.js';
import type { CheckResult, HealthEffect, HealthInput } from './health-monitor.js';

export interface HealthCallbacks {
  entered(from: HealthState, to: HealthState): void;
  status(status: ServiceStatus): void;
}

export class HealthMonitorShell {
  readonly #host: Host;
  readonly #config: ZkfcConfig;
  readonly #services: HaServices;
  readonly #callbacks: HealthCallbacks;
  readonly #machine: HealthMonitor;
  readonly #timer: TimerReport;
  readonly #driver: Driver<HealthInput, HealthEffect>;

  constructor(host: Host, config: ZkfcConfig, targetText: string, callbacks: HealthCallbacks) {
    this.#host = host;
    this.#config = config;
    // Its own: its connections are dropped when a check fails.
    this.#services = new HaServices(host, config.rpc, {
      onDisconnect: () => this.#driver.feed({ type: 'disconnected' }),
    });
    this.#callbacks = callbacks;
    this.#machine = new HealthMonitor(targetText, config.health);
    this.#timer = new TimerReport(host, 'health-check', SLOW_CALL_MS);
    this.#driver = new Driver<HealthInput, HealthEffect>(this.#machine, {
      clock: host.clock,
      carryOut: (effect) => this.#carryOut(effect),
    });
  }

  start(): void {
    this.#driver.feed({ type: 'start' });
  }

  stop(): void {
    this.#driver.stop();
    this.#services.close();
  }

  get #endpoint(): { host: string; port: number } {
    return this.#config.local.lifeline ?? this.#config.local.address;
  }

  #carryOut(effect: Carried<HealthEffect>): void {
    switch (effect.type) {
      case 'check':
        void this.#check(effect.retries ?? this.#config.health.rpcConnectRetries).then((result) =>
          this.#driver.feed({ type: 'checked', result }),
        );
        break;
      case 'dropProxy':
        this.#services.disconnect(this.#endpoint);
        break;
      case 'entered':
        this.#callbacks.entered(effect.from, effect.to);
        break;
      case 'status':
        this.#callbacks.status(effect.status);
        break;
      case 'log':
        this.#host.log[effect.level](effect.message);
        break;
    }
  }

  /** Checks of a NameNode that is already known to be down are not reported: nothing waits for them. */
  #timed<T>(call: () => Promise<T>): Promise<T> {
    const { state } = this.#machine;
    if (state !== 'SERVICE_HEALTHY' && state !== 'SERVICE_UNHEALTHY') return call();
    const { local, health } = this.#config;
    const wait = { target: local.nameNodeId, timeoutMs: health.rpcTimeoutMs, key: HEALTH_TIMEOUT };
    return this.#services.timers.report(this.#timer, this.#endpoint, wait, call);
  }

  async #check(connectRetries: number): Promise<CheckResult> {
    const patience = { timeoutMs: this.#config.health.rpcTimeoutMs, connectRetries };
    let status: ServiceStatus | undefined;
    try {
      status = await this.#timed(() => this.#services.getServiceStatus(this.#endpoint, patience));
      await this.#timed(() => this.#services.monitorHealth(this.#endpoint, patience));
      return { outcome: 'healthy', status, reason: '' };
    } catch (error) {
      const outcome = isHealthCheckFailed(error) ? 'unhealthy' : isUnknownHost(error) ? 'unknownHost' : 'failed';
      return { outcome, status, reason: errorText(error) };
    }
  }
}
