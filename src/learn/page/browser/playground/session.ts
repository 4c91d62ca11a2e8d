/** One scene in a worker, as the page sees it. A new scene is a new session, so a busy worker never delays it. */
import type { SimAction } from '../../../../dashboard/sim/script.js';
import type { Input, OpenRequest, Report, View } from '../../protocol.js';
import type { PlaygroundScene } from '../../scene-link.js';
import { startSimulator, type Simulator } from '../simulator.js';

export class Session {
  readonly #opened: PlaygroundScene;
  readonly #simulator: Simulator;
  #inputs = 0;
  view: View | undefined;
  actions: readonly SimAction[];

  constructor(request: OpenRequest, onReport: (report: Report) => void) {
    this.#opened = request.scene;
    this.actions = request.scene.actions;
    this.#simulator = startSimulator((report) => {
      if (report.type === 'view') [this.view, this.actions] = [report.view, report.view.actions ?? this.actions];
      if (report.type === 'failed' || report.type === 'refused') this.stop();
      onReport(report);
    });
    this.#simulator.send(request);
  }

  /** Has a time only while it is paused. */
  get scene(): PlaygroundScene {
    const time = this.view?.picture.time;
    if (time === undefined) return { ...this.#opened, actions: this.actions };
    return { ...this.#opened, actions: this.actions, atMs: time.paused ? (time.seekingMs ?? time.atMs) : undefined };
  }

  /** Whether the view reflects every input. */
  get isCurrent(): boolean {
    return this.view?.inputs === this.#inputs && !this.view.hasQueued;
  }

  send(input: Input): void {
    this.#inputs++;
    this.#simulator.send(input);
  }

  stop(): void {
    this.#simulator.stop();
  }
}
