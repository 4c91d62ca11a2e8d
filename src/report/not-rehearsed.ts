/** The errors in a lab's files that the lab does not reproduce, as `up`, `check` and `kill-active` report them. */

/** An error of `halab predict` that production has and the lab does not. */
export interface NotRehearsed {
  /** The id of the finding. */
  readonly id: string;
  readonly title: string;
  readonly remedy: string;
}

export interface RehearsalGaps {
  /** Absent if the files were not reviewed: outside a live lab, or if they can no longer be read. */
  readonly notRehearsed?: readonly NotRehearsed[];
}

/** The review of a lab's files. */
export interface FileReview {
  /** The fields to add to a result. */
  readonly fields: RehearsalGaps;
  /** The line to print, if there is an error. */
  readonly line?: string;
  /** One line for each stray character in the files, if they have any. `up` has these among its warnings. */
  readonly strayCharacters?: readonly string[];
}
