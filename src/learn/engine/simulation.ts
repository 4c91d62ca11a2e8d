/** A lesson's cluster in the simulator, as a sequence of occurrences: messages, events, log lines and results. */
import { expireSession, serversOf } from '../../cluster/expire-session.js';
import { openSimArena, runInSim, type SimArena } from '../../arena/sim.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { assert, hasCode } from '../../base/errors.js';
import type { StampedEvent } from '../../base/events.js';
import { reachOf, type Peer } from '../../base/reachability.js';
import { Violations } from '../../checks/check.js';
import { listenerOf } from '../../checks/watch.js';
import { STEP_LIMIT_MS } from '../format/step.js';
import type { Fields, Message, NodeCommand, NodeState, Note, Row, Step, Text } from '../types.js';
import {
  commandCaption,
  expiryFailureCaption,
  interferenceCaption,
  rejectionCaption,
  resultCaption,
  undeliveredCaption,
} from './captions.js';
import { isRunning } from './faults.js';
import { fieldsOf, verbatim } from './fields.js';
import type { Interference, Traffic, Transit } from './pipe.js';
import type { ClusterPlan, Stage } from './stage.js';
import { Tap } from './tap.js';
import { pairsOf } from './what-if.js';

export interface Occurrence {
  readonly source: 'message' | 'event' | 'log' | 'result';
  /** The type of a message or event, the text of a log line, or the outcome of a command. */
  readonly type: string;
  /** The process that it comes from. */
  readonly process: string;
  readonly row: Row;
  readonly caption: Text;
  /** Hidden unless the lesson asks for it. */
  readonly isRoutine: boolean;
  /** Set if the message was dropped or delayed on purpose. */
  readonly interference?: Interference;
}

/** Lets a node that the learner has just restarted start before it receives a command. */
const COMMAND_DELAY_MS = 5;
/** How long the engine tries to end a session. */
const EXPIRE_LIMIT_MS = 20_000;

export class Simulation {
  readonly violations = new Violations();
  /** Available after `start`. */
  arena!: SimArena;
  stage!: Stage;
  readonly #seed: number;
  readonly #plan: ClusterPlan;
  readonly #interfere: (message: Occurrence) => Interference | undefined;
  readonly #queue: Occurrence[] = [];
  #messages = 0;
  #isSkipping = false;
  #lastArrivalMs = -1;

  /** `interfere` decides the fate of each message just before its delivery. */
  constructor(plan: ClusterPlan, seed: number, interfere: (message: Occurrence) => Interference | undefined) {
    this.#plan = plan;
    this.#seed = seed;
    this.#interfere = interfere;
  }

  async start(): Promise<void> {
    const wrapNet: Tap['wrap'] = (net, instance) => tap.wrap(net, instance);
    const options = { setUp: 'nothing', withoutSshd: 'all', observable: false, wrapNet } as const;
    this.arena = await openSimArena({ ...options, drafted: this.#plan.drafted, seed: this.#seed });
    const { world } = this.arena;
    const traffic: Traffic = {
      nextId: () => ++this.#messages,
      isBusy: () => !this.#isSkipping && this.#lastArrivalMs === this.arena.world.nowMs,
      arrives: (transit) => {
        this.#lastArrivalMs = this.arena.world.nowMs;
        return this.#onMessage(transit, 'delivered');
      },
      fails: (transit, fate) => void this.#onMessage(transit, fate),
    };
    const tap: Tap = new Tap(this.arena.world, traffic, (connection) => this.stage.decoder(connection));
    this.stage = this.#plan.open(this.arena, this.violations.report);
    this.arena.listen(listenerOf(this.stage.checks, () => world.nowMs));
    await runInSim(this.arena, () => this.stage.setUp(), { limitMs: STEP_LIMIT_MS });
    this.drain();
    world.observe({
      onEvent: (event) => this.#onEvent(event),
      onLog: (process, level, line) => {
        const row = this.#note('event', process, verbatim(line), { level, line });
        this.#queue.push({ source: 'log', type: line, process, row, caption: row.label, isRoutine: true });
      },
    });
  }

  /** Runs up to the next occurrence. Returns undefined if there is none before `untilMs`. */
  async next(untilMs: number): Promise<Occurrence | undefined> {
    if (this.#queue.length === 0) await this.arena.world.run({ untilMs, until: () => this.#queue.length > 0 });
    // Roles batch their work with `clock.soon`. The state after a message must include that work.
    if (this.#lastArrivalMs === this.arena.world.nowMs) await this.arena.world.run({ untilMs: this.arena.world.nowMs });
    return this.#queue.shift();
  }

  /** Takes the occurrences that have already happened. */
  drain(): Occurrence[] {
    return this.#queue.splice(0);
  }

  /** Starts a command. Its outcome is a later occurrence, unless the command is invalid. */
  run(process: string, command: string, onInvalid: (error: unknown) => void): Note {
    this.stage.run(process, command).then((outcome) => this.#onResult(process, command, outcome), onInvalid);
    return this.#note('command', process, verbatim(command), { command });
  }

  /** Starts a learner's command. It may not suit the node's state, like a second `lock`; that is an outcome too. */
  tryRun({ node, command }: NodeCommand): { row: Note; caption: Text } {
    new Promise<void>((resolve) => this.arena.world.at(COMMAND_DELAY_MS, resolve))
      .then(() => this.stage.run(node, command))
      .then(
        (outcome) => this.#onResult(node, command, outcome),
        (error: unknown) => {
          if (!hasCode(error, 'USAGE')) throw error;
          this.#onResult(node, command, 'rejected', rejectionCaption(node, command));
        },
      );
    return { row: this.#note('command', node, verbatim(command), { command }), caption: commandCaption(node, command) };
  }

  /** Starts to end a process's session. Its owner sees an expiry; a failure is a later occurrence. */
  expire(node: string): { row: Note; caption: Text } {
    const session = this.stage.sessions().get(node);
    assert(session !== undefined, `${node} has a session`);
    expireSession(this.arena.client('arena'), serversOf(this.arena.map), session, EXPIRE_LIMIT_MS).catch((error) => {
      if (!hasCode(error, 'NO_ANSWER')) throw error;
      this.#onResult(node, 'closeSession', 'not expired', expiryFailureCaption(node));
    });
    return {
      row: this.#note(
        'fault',
        node,
        { en: `expire session of ${node}`, zh: `${node} 会话过期` },
        fieldsOf({ session }),
      ),
      caption: {
        en:
          `The session of ${node} is closed behind its back, with the effect of an expiry: ZooKeeper deletes its ` +
          `ephemeral znodes, and ${node} finds out only when it reconnects.`,
        zh: `${node} 的会话在它不知情时被关闭，效果与过期相同：ZooKeeper 删除它的临时节点，而 ${node} 要到重连时才会得知。`,
      },
    };
  }

  /** Runs a command `count` times at once. Its messages are not reported, so the roles can batch them. */
  async repeat(process: string, command: string, count: number): Promise<string[]> {
    const runAll = (): Promise<string[]> =>
      Promise.all(Array.from({ length: count }, () => this.stage.run(process, command)));
    this.#isSkipping = true;
    const outcomes = await runInSim(this.arena, runAll, { limitMs: STEP_LIMIT_MS });
    this.#isSkipping = false;
    return outcomes;
  }

  state(id: string): NodeState {
    const state = this.stage.state(id);
    if (!isRunning(this.arena, id)) return { id, status: 'down', ...state, role: '' };
    return { id, status: this.arena.stateOf(id) === 'paused' ? 'paused' : 'up', ...state };
  }

  cuts(): Step['cuts'] {
    const all = mappedRoles(this.arena.lab.targets);
    const peer = (id: string): Peer => all.find((role) => role.id === id) ?? { id };
    return pairsOf(this.#plan.nodes).filter(([a, b]) => reachOf(this.arena.faults(), peer(a), peer(b)) === 'no');
  }

  /** The lifelines that show these processes. */
  lifelines(processes: readonly string[]): string[] {
    return this.#plan.nodes.filter((node) => processes.includes(node));
  }

  #note(kind: Note['kind'], process: string, label: Text, fields: Fields): Note {
    return { kind, nodes: this.lifelines([process]), label, fields };
  }

  #onResult(
    process: string,
    command: string,
    outcome: string,
    caption: Text = resultCaption(process, command, outcome),
  ): void {
    const row = this.#note('event', process, verbatim(outcome), { command, outcome });
    this.#queue.push({ source: 'result', type: outcome, process, row, caption, isRoutine: true });
  }

  #onEvent(event: StampedEvent): void {
    const { type, role: process, wallMs: _wallMs, ...values } = event;
    const described = this.stage.describe(event);
    const row = this.#note('event', process, described?.label ?? verbatim(type), fieldsOf(values));
    const caption = described?.caption ?? verbatim(`${process}: ${type}`);
    const isRoutine = described === undefined || row.nodes.length === 0;
    this.#queue.push({ source: 'event', type, process, row, caption, isRoutine });
  }

  #onMessage(transit: Transit, fate: Message['fate']): Interference | undefined {
    if (this.#isSkipping) return undefined;
    const [from] = this.lifelines([transit.from]);
    const [to] = this.lifelines([transit.to]);
    if (from === undefined || to === undefined || from === to) return undefined;
    const { protocol, type, label, fields, heartbeat = false } = transit.decoded;
    const row: Message = { kind: 'message', id: transit.id, from, to, protocol, type, label, fields, fate };
    const caption = fate === 'delivered' || protocol === 'tcp' ? transit.decoded.caption : undeliveredCaption(row);
    const occurrence: Occurrence = {
      source: 'message',
      type,
      process: transit.from,
      row,
      caption,
      isRoutine: heartbeat,
    };
    const interference = fate === 'delivered' ? this.#interfere(occurrence) : undefined;
    if (interference === undefined) this.#queue.push(occurrence);
    else
      this.#queue.push({
        ...occurrence,
        row: { ...row, fate: interference.type === 'drop' ? 'lost' : 'delayed' },
        caption: interferenceCaption(row, interference),
        interference,
      });
    return interference;
  }
}
