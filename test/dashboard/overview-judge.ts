/** What holds for the overview of any cluster on any terminal. */
import { expect } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { renderFrame } from '../../src/dashboard/frame.js';
import { hitAt } from '../../src/dashboard/text.js';
import { roleRowsOf, roleWordsOf } from '../oracle/role-words.js';
import { Keyboard } from './keyboard.js';

/** Nothing in the body is cut off beside blank columns, or while one of its rows is blank. */
export function judgeSpace({ text, width }, map) {
  const body = text.split('\n').slice(3, -2);
  for (const row of body.filter((each) => each.includes('…')))
    for (const part of row.split('│').filter((each) => each.includes('…'))) {
      // A card has a fixed width. Any other row is cut only at the edge of the screen or before a text that stays.
      if (!/[│┌└]/.test(row)) expect(row.length, text).toBe(width);
      expect(part, text).not.toMatch(/… {3}|…[^┐┘]*─{3}/);
    }
  const roles = mappedRoles(map);
  const words = roleWordsOf(text, map);
  for (const row of roleRowsOf(text).filter((each) => / \+\d+ more$/.test(each) && !each.startsWith('─')))
    expect(width - row.length, text).toBeLessThan(Math.max(...roles.map(({ id }) => id.length)) + 20);
  const lacksLane = roles.some(
    ({ id, kind }) => kind === 'namenode' && !body.some((row) => row.startsWith(`  ${id} `)),
  );
  const isCut = words.size < roles.length || lacksLane || body.some((row) => /…|c more$/.test(row));
  if (isCut) expect(body.indexOf(''), text).toBe(-1);
}

/** The arrow keys reach every role, which is then on screen, takes a click, and is the target of `k`. */
export function judgeSelection(scene, sizes) {
  const { map } = scene.history;
  const ids = mappedRoles(map).map(({ id }) => id);
  for (const [width, height] of sizes) {
    const size = { width, height };
    const keyboard = new Keyboard(scene, size);
    keyboard.press('home');
    const targets = ids.map(() => {
      const { text, rows, state } = keyboard;
      const row = 3 + roleRowsOf(text).findIndex((each) => each.includes('>'));
      const frame = renderFrame(state);
      expect(hitAt(frame, rows[row].indexOf('>') + 1, row), text).toEqual({ select: state.role });
      judgeSpace({ text, width }, map);
      return keyboard.press('k k down')[0].command[1];
    });
    expect(targets.toSorted()).toEqual(ids.toSorted());
  }
}
