/** The playground's half in the worker: the simulated dashboard, with a painter that reports to the page. */
import { basename } from 'node:path';
import { hasCode } from '../../../base/errors.js';
import { commandText, failoverCommand, resultLine } from '../../../dashboard/commands.js';
import { runScreen, type Painter, type PainterListener } from '../../../dashboard/screen.js';
import type { Outcome } from '../../../dashboard/sim/context.js';
import { pictureOf } from '../../../dashboard/sim/picture.js';
import { prepare } from '../../../dashboard/sim/program.js';
import type { SimAction } from '../../../dashboard/sim/script.js';
import { simServices } from '../../../dashboard/sim/services.js';
import { SimSource, SPEEDS } from '../../../dashboard/sim/source.js';
import type { Size } from '../../../dashboard/state.js';
import type { Line } from '../../../dashboard/text.js';
import type { Failure, Input, OpenRequest, Report } from '../protocol.js';
import type { PlaygroundScene } from '../scene-link.js';
import { cellsOf } from './cells.js';
import { draftedOf, drillHeaderOf } from './cluster.js';

/** A shared scene without a time starts this long before its first action. */
const LEAD_IN_MS = 2000;
/** Most phases take milliseconds. This is the time for reading the sentence of each. */
const READING_MS = 2000;

/** Covers the commands of the page's buttons and picture. Typed commands report to the dashboard. */
function failureOf(command: readonly string[], { code }: Outcome): Failure {
  switch (code) {
    case 'NO_SUCH_ROLE_NOW':
      return command.includes('zk-leader') ? 'noLeader' : 'noActive';
    case 'NOT_RUNNING':
      return 'notRunning';
    case 'NOT_FOUND':
      return 'noFault';
    case 'ROLE_DIED':
      return 'exited';
    // These commands are well formed, so only the limit of actions rejects them.
    case 'USAGE':
      return 'tooManyActions';
    default:
      return 'other';
  }
}

export class Playground implements Painter {
  readonly #source: SimSource;
  readonly #scene: PlaygroundScene;
  readonly #report: (report: Report) => void;
  #size: Size;
  #listener: PainterListener | undefined;
  #reportedActions: readonly SimAction[] | undefined;
  #inputs = 0;

  private constructor(source: SimSource, { scene, size }: OpenRequest, report: (report: Report) => void) {
    this.#source = source;
    this.#scene = scene;
    this.#size = size;
    this.#report = report;
  }

  /** Resolves once the dashboard takes input, and rejects LabError for a bad scene. Later errors go to `onError`. */
  static async open(
    request: OpenRequest,
    report: (report: Report) => void,
    onError: (error: unknown) => void,
  ): Promise<Playground> {
    const { settings, isWriting, actions, atMs } = request.scene;
    for (const { command } of actions) prepare(command);
    const source = await SimSource.open({
      drafted: draftedOf(settings, request.texts),
      seed: settings.seed,
      isWriting,
      actions,
      paused: atMs !== undefined || actions.length > 0,
      messages: true,
      dwellMs: READING_MS,
    });
    const playground = new Playground(source, request, report);
    // This comes first, so that no view shows the start of a scene as if it were its opening time.
    playground.#goToOpening().catch(onError);
    await new Promise<void>((resolve) => {
      const openPainter = async (listener: PainterListener): Promise<Painter> => {
        playground.#listener = listener;
        setTimeout(resolve);
        return playground;
      };
      const options = { openPainter, signal: new AbortController().signal, canQuit: false };
      const save = async (file: string): Promise<string> => playground.#save(basename(file));
      runScreen(source, simServices(source, { save }), options).catch(onError);
    });
    return playground;
  }

  async #goToOpening(): Promise<void> {
    const { actions, atMs } = this.#scene;
    if (atMs !== undefined) return this.#source.seek(atMs);
    if (actions[0] === undefined) return;
    await this.#source.seek(actions[0].atMs - LEAD_IN_MS);
    if (this.#inputs === 0) this.#source.play('toggle');
  }

  size(): Size {
    return this.#size;
  }

  paint(lines: readonly Line[]): void {
    const source = this.#source;
    const { actions } = source;
    const view = {
      rows: lines.map(cellsOf),
      picture: pictureOf(source),
      ...(actions !== this.#reportedActions && { actions }),
      speeds: SPEEDS,
      digest: source.digest(),
      inputs: this.#inputs,
      hasQueued: source.hasQueued,
    };
    this.#reportedActions = actions;
    this.#report({ type: 'view', view });
  }

  close(): void {}

  async handle(input: Input): Promise<void> {
    this.#inputs++;
    const done = this.#perform(input);
    // Keys and clicks repaint by themselves. Every other input gets a view at once too, however long it takes.
    if (input.type !== 'key') this.#listener?.onResize();
    await done;
  }

  async #perform(input: Input): Promise<void> {
    const source = this.#source;
    switch (input.type) {
      case 'key':
        return this.#listener?.onKey(input.key);
      case 'click':
        return this.#listener?.onClick(input.column, input.row);
      case 'resize':
        this.#size = input.size;
        return;
      case 'run':
        return this.#run(input.command);
      case 'failover': {
        const command = failoverCommand(source.scene('Overview').history, undefined);
        if (typeof command !== 'string') return this.#run(command);
        return this.#report({ type: 'result', failure: 'noFailover', text: '' });
      }
      case 'play':
        return source.play(input.play);
      case 'pause':
        return source.pause();
      case 'speed':
        return source.setSpeed(input.speed);
      case 'seek':
        return source.seek(input.atMs);
      case 'drill':
        try {
          this.#save('playground.yaml');
        } catch (error) {
          if (!hasCode(error, 'USAGE')) throw error;
          this.#report({ type: 'result', failure: 'nothingToSave', text: '' });
        }
    }
  }

  /** Throws LabError `USAGE` if there is nothing to save. */
  #save(file: string): string {
    const { text, notes } = this.#source.drill(drillHeaderOf(this.#scene.settings));
    this.#report({ type: 'drill', file, text });
    return [`downloaded ${file}`, ...notes].join('\n');
  }

  async #run(command: readonly string[]): Promise<void> {
    const outcome = await this.#source.run(command);
    // The learner has removed the action, and needs no report of it.
    if (outcome.code === 'CLOSED') return;
    const failure = outcome.exitCode === 0 ? undefined : failureOf(command, outcome);
    const line =
      failure === 'other' ? outcome.output.trim() : failure ? undefined : resultLine(command, outcome.output);
    const text = `${commandText(command)}${line === undefined ? '' : `: ${line}`}`;
    this.#report({ type: 'result', text, ...(failure && { failure }) });
  }
}
