/** Reads the roles of the dashboard's overview as text, from cards or from the summary. */
import { mappedRoles } from '../../src/base/cluster-map.js';

const escaped = (texts) => texts.map((text) => RegExp.escape(text)).join('|');

/** The rows between the tabs and the title of the failover panel. */
export function roleRowsOf(text) {
  const rows = text.split('\n');
  const timeline = rows.findIndex((row) => row.startsWith('─ Timeline'));
  return rows.slice(
    3,
    rows.slice(0, timeline).findLastIndex((row) => row.startsWith('─ ')),
  );
}

/** The state that follows each role's id, without its sign. In a list, it follows the last id that shares it. */
export function roleWordsOf(text, map) {
  const ids = mappedRoles(map).map(({ id }) => id);
  const hosts = map.hosts.flatMap(({ name }) => [name, name.split('.')[0]]).filter((name) => !ids.includes(name));
  const token = new RegExp(
    `(?:\\S+: )?lock \\S+, breadcrumb \\S+|^ (?<label>\\S+):|(?<=^|[ >▼│])(?:${escaped(hosts)})(?= |$)|` +
      `(?<word>[^ >▼│─✕░▒●◆]+)`,
    'g',
  );
  const words = new Map();
  let [waiting, prefix] = [[], ''];
  for (const row of roleRowsOf(text).filter((each) => !/^ *[┌└]/.test(each))) {
    if (!row.startsWith('  ')) prefix = '';
    let stateEnd = 0;
    for (const { groups, index } of row.matchAll(token)) {
      if (groups.label) prefix = `${groups.label}.`;
      if (groups.word === undefined || index < stateEnd) continue;
      const id = [prefix + groups.word, groups.word].find((each) => ids.includes(each));
      // A host can have the name of its NameNode.
      if (words.has(id)) continue;
      if (id !== undefined) waiting.push(id);
      else if (waiting.length > 0) {
        const [state] = row.slice(index).split(/ {2}| ?[│>▼─]/);
        for (const each of waiting.splice(0)) words.set(each, state);
        stateEnd = index + state.length;
      }
    }
  }
  return words;
}
