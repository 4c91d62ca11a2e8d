/**
 * What all recipes have in common, as a machine: knowledge, a wish, and the next question. A recipe never remembers
 * "where it was": what it knows of the ensemble and what its user wants decide the next request, so that a lost
 * connection, a lost answer, an expired session or a watch that fires for nothing only change what is known.
 *
 * One request is under way at a time. `recipe-shell.ts` carries requests out over a session; the files beside this one
 * are the recipes. Their paths and names are those of Apache Curator and kazoo where these have the recipe, too.
 *
 * Who writes one says what it learns from answers (`learned`), from the loss of an answer (`unanswered`: the request
 * may have been carried out, or may still be), from a watch (`fired`) and from the end of a session (`forgotten`: its
 * ephemeral nodes are gone, its watches too).
 */
import type { Machine } from '../../base/machine.js';
import type { CreateMode } from '../../wire/zookeeper/client/modes.js';
import type { MultiOp, MultiResult } from '../../wire/zookeeper/client/multi.js';
import type { Stat } from '../../wire/zookeeper/data/stat.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';

export type Ask =
  | { readonly op: 'create'; readonly path: string; readonly data: Buffer; readonly mode: CreateMode }
  /** The node itself and all above it; what is there already is no failure. */
  | { readonly op: 'make'; readonly path: string }
  | { readonly op: 'delete'; readonly path: string }
  | { readonly op: 'set'; readonly path: string; readonly data: Buffer; readonly version: number }
  | { readonly op: 'multi'; readonly path: string; readonly ops: readonly MultiOp[] }
  /**
   * Reads. `synced`: with all that was asked for before, by whatever connection. A watch on a node that is not there is
   * set by `exists` alone: the others leave nothing behind.
   */
  | {
      readonly op: 'exists' | 'data' | 'children';
      readonly path: string;
      readonly watch?: boolean;
      readonly synced?: boolean;
    };

export interface Answer {
  /** An ErrorCode; of a multi, that of the operation which failed. */
  readonly code: number;
  /** Of a multi: which one failed. */
  readonly index?: number;
  /** Of the node created, with its number. */
  readonly path?: string;
  readonly stat?: Stat;
  readonly data?: Buffer;
  readonly children?: readonly string[];
  readonly results?: readonly MultiResult[];
}

export type RecipeInput<Wish> =
  | { readonly type: 'connected'; readonly session: bigint }
  | { readonly type: 'disconnected' }
  | { readonly type: 'sessionEnded' }
  | { readonly type: 'answered'; readonly answer: Answer }
  | { readonly type: 'fired'; readonly path: string }
  | { readonly type: 'wished'; readonly wish: Wish };

export type RecipeEffect<News> =
  | { readonly type: 'ask'; readonly ask: Ask }
  | { readonly type: 'tell'; readonly news: News }
  /** The ensemble refuses for good (NoAuth, for one). Nothing more is asked until there is another wish. */
  | { readonly type: 'refuse'; readonly code: number; readonly path: string };

/** Nobody knows whether the request was carried out; or it was not, and may be asked again. */
const UNANSWERED: readonly number[] = [
  ErrorCode.CONNECTIONLOSS,
  ErrorCode.OPERATIONTIMEOUT,
  ErrorCode.REQUESTTIMEOUT,
  ErrorCode.SESSIONMOVED,
  ErrorCode.THROTTLEDOP,
];

export abstract class Recipe<Wish, News> implements Machine<RecipeInput<Wish>, RecipeEffect<News>> {
  /** The session that stands, or stood last. */
  protected session = 0n;
  #connected = false;
  #asked: Ask | undefined;
  #refused = false;
  #effects: RecipeEffect<News>[] = [];

  step(input: RecipeInput<Wish>): readonly RecipeEffect<News>[] {
    this.#effects = [];
    this.#take(input);
    if (this.#connected && !this.#refused && this.#asked === undefined) {
      this.#asked = this.next();
      if (this.#asked !== undefined) this.#effects.push({ type: 'ask', ask: this.#asked });
    }
    return this.#effects;
  }

  #take(input: RecipeInput<Wish>): void {
    switch (input.type) {
      case 'connected':
        this.#connected = true;
        this.session = input.session;
        break;
      case 'disconnected':
        this.#connected = false;
        this.doubted();
        break;
      case 'sessionEnded':
        this.#connected = false;
        this.forgotten();
        break;
      case 'fired':
        this.fired(input.path);
        break;
      case 'wished':
        this.#refused = false;
        this.wished(input.wish);
        break;
      case 'answered':
        this.#answered(input.answer);
    }
  }

  #answered(answer: Answer): void {
    const ask = this.#asked!;
    this.#asked = undefined;
    if (answer.code === ErrorCode.SESSIONEXPIRED) {
      // `sessionEnded` is on its way.
      this.#connected = false;
      this.unanswered(ask);
    } else if (UNANSWERED.includes(answer.code)) {
      this.unanswered(ask);
    } else if (!this.learned(ask, answer)) {
      this.#refused = true;
      this.#effects.push({ type: 'refuse', code: answer.code, path: ask.path });
    }
  }

  protected tell(news: News): void {
    this.#effects.push({ type: 'tell', news });
  }

  protected abstract wished(wish: Wish): void;
  /** What to ask, by what is known and wanted; undefined when there is nothing to ask. */
  protected abstract next(): Ask | undefined;
  /** False: not an answer that the recipe can live with. */
  protected abstract learned(ask: Ask, answer: Answer): boolean;
  protected abstract forgotten(): void;
  protected abstract fired(path: string): void;
  protected unanswered(_ask: Ask): void {}
  /** The connection is lost, and the session may be over before the next one stands. */
  protected doubted(): void {}
}
