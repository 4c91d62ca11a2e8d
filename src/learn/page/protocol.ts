/** The messages between the course page and its workers. A worker plays what-ifs, or runs one playground scene. */
import type { Picture } from '../../dashboard/sim/picture.js';
import type { SimAction } from '../../dashboard/sim/script.js';
import type { SimSource } from '../../dashboard/sim/source.js';
import type { Size } from '../../dashboard/state.js';
import type { Style } from '../../dashboard/text.js';
import type { LessonInfo, Run, WhatIf } from '../types.js';
import type { ClusterTexts } from './data.js';
import type { PlaygroundScene } from './scene-link.js';

export interface WhatIfRequest {
  readonly type: 'whatIf';
  readonly info: LessonInfo;
  readonly source: string;
  readonly whatIfs: readonly WhatIf[];
}

export interface OpenRequest {
  readonly type: 'open';
  readonly scene: PlaygroundScene;
  readonly texts: ClusterTexts;
  readonly size: Size;
}

/** What a learner does in the playground. */
export type Input =
  | { readonly type: 'key'; readonly key: string }
  | { readonly type: 'click'; readonly column: number; readonly row: number }
  | { readonly type: 'resize'; readonly size: Size }
  | { readonly type: 'run'; readonly command: readonly string[] }
  | { readonly type: 'play'; readonly play: Parameters<SimSource['play']>[0] }
  | { readonly type: 'speed'; readonly speed: number }
  | { readonly type: 'seek'; readonly atMs: number }
  | { readonly type: 'pause' | 'failover' | 'drill' };

export type Request = WhatIfRequest | OpenRequest | Input;

/** A piece of a dashboard row: text that any monospace font aligns, or a single glyph that it may not. */
export interface Cell {
  readonly text: string;
  readonly style: Style;
  readonly columns: number;
  readonly isClickable: boolean;
}

export interface View {
  readonly rows: readonly (readonly Cell[])[];
  readonly picture: Picture;
  /** Absent if they are the same as in the previous view. */
  readonly actions?: readonly SimAction[];
  readonly speeds: readonly number[];
  /** Covers every event of the run so far. */
  readonly digest: string;
  /** The number of inputs that this view reflects. */
  readonly inputs: number;
  /** The command of one of them has not begun yet. */
  readonly hasQueued: boolean;
}

/** Why an input had no effect, or why its command failed. The page has a sentence for each. */
export type Failure =
  | 'noActive'
  | 'noLeader'
  | 'noFailover'
  | 'notRunning'
  | 'noFault'
  | 'exited'
  | 'tooManyActions'
  | 'nothingToSave'
  | 'other';

export type Report =
  | { readonly type: 'run'; readonly run: Run }
  | { readonly type: 'view'; readonly view: View }
  /** The outcome of a `run`, `failover` or `drill` input. `text` is a command line and its output, in English. */
  | { readonly type: 'result'; readonly failure?: Failure; readonly text: string }
  | { readonly type: 'drill'; readonly file: string; readonly text: string }
  /** `refused`: the scene cannot be opened. */
  | { readonly type: 'refused' | 'failed'; readonly message: string };
