/** Presses keys on the dashboard's model, and reads its screen. */
import { renderFrame } from '../../src/dashboard/frame.js';
import { update } from '../../src/dashboard/model.js';
import { initialState } from '../../src/dashboard/state.js';
import { plainText } from '../../src/dashboard/text.js';

export class Keyboard {
  state;

  constructor(scene, size = { width: 80, height: 24 }) {
    this.state = initialState(scene, size);
  }

  /** Returns the effects of the keys, which are separated by spaces. */
  press(keys) {
    return keys.split(' ').flatMap((key) => {
      const { state, effects } = update(this.state, { type: 'key', key });
      this.state = state;
      return effects;
    });
  }

  get rows() {
    return renderFrame(this.state).map((line) => plainText(line).trimEnd());
  }

  get text() {
    return this.rows.join('\n');
  }
}
