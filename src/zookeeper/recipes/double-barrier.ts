/**
 * A barrier with two sides: nobody begins before all are there, and nobody goes before all are done. Mirrors
 * ZooKeeper's double barrier; Curator's and kazoo's work on the same path (`ready` beside a node for each client).
 *
 * Each use has a path of its own. `ready` stays, so that who comes late (or again, after a crash) gets in.
 */
import { CreateMode } from '../../wire/zookeeper/client/modes.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Recipe } from './recipe.js';
import type { Answer, Ask } from './recipe.js';
import { RecipeShell } from './recipe-shell.js';
import type { RecipeSession } from './recipe-session.js';

const READY = 'ready';
const NOTHING = Buffer.alloc(0);

export interface DoubleBarrierOptions {
  readonly path: string;
  /** Ours; nobody else's. */
  readonly name: string;
  /** How many have to be there. */
  readonly clients: number;
}

type Wish = 'enter' | 'leave';
type News = 'entered' | 'left';

export class Participant extends Recipe<Wish, News> {
  readonly #options: DoubleBarrierOptions;
  #phase: 'outside' | 'entering' | 'inside' | 'leaving' = 'outside';
  #missing = false;
  /** Whether our node is there. `unsure`: a node of that name is, perhaps of our former session. */
  #ours: 'no' | 'unsure' | 'another' | 'yes' = 'no';
  /** About `ready` when entering, about the others when leaving. */
  #seen: 'nothing' | 'notReady' | 'enough' | 'others' = 'nothing';
  #other = '';

  constructor(options: DoubleBarrierOptions) {
    super();
    this.#options = options;
  }

  protected wished(wish: Wish): void {
    this.#phase = wish === 'enter' ? 'entering' : 'leaving';
    this.#seen = 'nothing';
  }

  protected next(): Ask | undefined {
    const { path, name } = this.#options;
    const own = `${path}/${name}`;
    if (this.#missing) return { op: 'make', path };
    if (this.#phase === 'entering') {
      if (this.#ours === 'unsure') return { op: 'data', path: own, watch: true };
      if (this.#ours === 'another') return undefined;
      if (this.#ours === 'no') return { op: 'create', path: own, data: NOTHING, mode: CreateMode.EPHEMERAL };
      // In this order: whoever completes the number after we have counted makes the node that we watch.
      if (this.#seen === 'nothing') return { op: 'exists', path: `${path}/${READY}`, watch: true };
      if (this.#seen === 'notReady') return { op: 'children', path };
      if (this.#seen === 'enough')
        return { op: 'create', path: `${path}/${READY}`, data: NOTHING, mode: CreateMode.PERSISTENT };
    } else if (this.#phase === 'leaving') {
      if (this.#ours !== 'no') return { op: 'delete', path: own };
      if (this.#seen === 'nothing') return { op: 'children', path, synced: true };
      if (this.#other !== '') return { op: 'data', path: `${path}/${this.#other}`, watch: true };
    }
    return undefined;
  }

  protected learned(ask: Ask, { code, stat, children = [] }: Answer): boolean {
    const known: readonly number[] = [ErrorCode.OK, ErrorCode.NONODE, ErrorCode.NODEEXISTS];
    if (!known.includes(code)) return false;
    switch (ask.op) {
      case 'make':
        this.#missing = false;
        break;
      case 'create':
        if (code === ErrorCode.NONODE) this.#missing = true;
        else if (ask.mode === CreateMode.PERSISTENT) this.#enter();
        else this.#ours = code === ErrorCode.OK ? 'yes' : 'unsure';
        break;
      case 'exists':
        if (stat === undefined) this.#seen = 'notReady';
        else this.#enter();
        break;
      case 'delete':
        this.#ours = 'no';
        break;
      case 'children':
        // The watch on `ready` may have fired while we counted, and the others may be gone again.
        if (this.#phase === 'entering' && children.includes(READY)) this.#enter();
        else this.#count(children.filter((child) => child !== READY));
        break;
      default:
        this.#looked(ask.path.endsWith(`/${this.#options.name}`), stat?.ephemeralOwner);
    }
    return true;
  }

  #count(clients: readonly string[]): void {
    if (this.#phase === 'entering') {
      this.#seen = clients.length >= this.#options.clients ? 'enough' : 'others';
    } else if (clients.length > 0) {
      this.#seen = 'others';
      this.#other = clients[0]!;
    } else {
      this.#phase = 'outside';
      this.tell('left');
    }
  }

  #looked(own: boolean, owner: bigint | undefined): void {
    if (own) this.#ours = owner === undefined ? 'no' : owner === this.session ? 'yes' : 'another';
    else if (owner === undefined) this.#seen = 'nothing';
    this.#other = '';
  }

  #enter(): void {
    if (this.#phase !== 'entering') return;
    this.#phase = 'inside';
    this.tell('entered');
  }

  protected fired(): void {
    this.#seen = 'nothing';
    if (this.#ours === 'another') this.#ours = 'no';
  }

  protected forgotten(): void {
    this.#seen = 'nothing';
    this.#ours = 'no';
  }
}

export class DoubleBarrier extends RecipeShell<Wish, News> {
  constructor(session: RecipeSession, options: DoubleBarrierOptions, onNews: (news: News) => void) {
    super(session, new Participant(options), onNews);
  }
}
