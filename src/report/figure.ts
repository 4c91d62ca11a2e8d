/** What a drawn timeline consists of: plain numbers and texts, ready to be written as SVG (draw.ts). */
import type { Weight } from '../base/event-text.js';
import type { Band } from './story.js';
import type { Tick } from './place.js';
import type { State } from './states.js';

export interface Text {
  readonly x: number;
  /** Of the base line. */
  readonly y: number;
  readonly text: string;
  /** The whole of it, where it is cut. */
  readonly title?: string;
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface DrawnLane extends Box {
  readonly role: string;
  readonly label: Text;
  readonly stretches: readonly (Box & {
    readonly state: State;
    readonly text: Text | undefined;
    readonly title: string;
  })[];
  readonly marks: readonly {
    readonly x: number;
    readonly y: number;
    readonly weight: Weight;
    readonly title: string;
  }[];
  readonly words: readonly Text[];
}

export interface DrawnClient extends Box {
  readonly label: Text;
  readonly bars: readonly (Box & { readonly title: string })[];
  readonly failuresX: readonly number[];
  readonly gaps: readonly (Box & { readonly title: string; readonly text: Text | undefined })[];
}

export interface Figure {
  readonly width: number;
  readonly height: number;
  /** Of the lanes: what is left of it are names. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly ticks: readonly Tick[];
  /** Pieces of time with a name: failovers, or the phases of one. */
  readonly spans: readonly (Box & {
    readonly text: Text | undefined;
    readonly title: string;
    readonly leaderX: number | undefined;
  })[];
  /** Lines through all lanes where one piece ends and the next begins. */
  readonly cutsX: readonly number[];
  readonly bands: readonly (Box & {
    readonly family: Band['family'];
    readonly text: Text;
    readonly title: string;
    readonly shades: readonly Box[];
  })[];
  /** Lines from `y` down. */
  readonly flags: readonly {
    readonly x: number;
    readonly y: number;
    readonly text: Text | undefined;
    readonly title: string;
  }[];
  readonly client: DrawnClient | undefined;
  readonly hosts: readonly { readonly text: Text; readonly lineY: number }[];
  readonly lanes: readonly DrawnLane[];
}
