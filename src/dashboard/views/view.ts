/** A view is a pure function from the model to rows. The frame scrolls, filters and highlights the rows. */
import type { Line } from '../text.js';

export interface ViewRow {
  readonly line: Line;
  /** The whole line within `width` columns, if the row can be wrapped. */
  readonly wrapped?: (width: number) => readonly Line[];
  /** Makes the row selectable. It is unique within the view and stable between frames. */
  readonly id?: string;
  /** The role that keys such as `k` act on while this row is selected. */
  readonly role?: string;
  /** The content of the detail page for this row. */
  readonly details?: () => readonly Line[];
}
