/** What may be logged of a fence command's output. */
import { hiddenIn } from '../../base/shown/command.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import { REDACTED, withoutValues } from '../../base/shown/forms.js';
import { shownHadoopValue } from './shown.js';

/**
 * A script can repeat its arguments, and the configuration, which Hadoop passes in variables such as
 * `ha_zookeeper_auth`. Only a command that prints something pays for the search.
 */
export function fenceOutputFilter(
  command: string,
  env: Readonly<Record<string, string | undefined>>,
): (line: string) => string {
  let hidden: readonly string[] | undefined;
  return (line) => {
    hidden ??= [...(shownFenceCommand(command) === command ? [] : hiddenIn(command)), ...hiddenSettings(env)];
    return withoutValues(line, hidden);
  };
}

function hiddenSettings(env: Readonly<Record<string, string | undefined>>): readonly string[] {
  return Object.entries(env).flatMap(([name, value = '']) => {
    if (!/^(?!npm_)[a-z][a-z\d-]*_/.test(name) || /^(target|source)_(host|port|address|name\w+id)$/.test(name))
      return [];
    const key = name.replace(/^(target|source)_/, '').replaceAll('_', '.');
    if (key.startsWith('dfs.ha.fencing.methods'))
      return [...value.matchAll(/shell\((.*)\)/g)].flatMap(([, each = '']) =>
        shownFenceCommand(each) === each ? [] : hiddenIn(each),
      );
    return shownHadoopValue(key, value).includes(REDACTED) ? [value.trim()] : [];
  });
}
