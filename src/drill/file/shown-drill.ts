/** What may be shown of a drill's commands and of its text. */
import { isMap, isScalar, isSeq, type Document } from 'yaml';
import { shownArguments } from '../../base/shown/command.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import { shownSetting } from '../../base/shown/setting.js';

/** Replaces what could be a secret in the settings and the `run` steps. Every scalar of `document` is a string. */
export function hideSecrets(document: Document): void {
  for (const files of ['hadoop', 'zoo']) hideValues(document.getIn(['config', files]));
  const steps = document.get('steps');
  for (const step of isSeq(steps) ? steps.items : []) {
    const run = isMap(step) ? step.get('run', true) : undefined;
    if (!isMap(run)) {
      hideCommand(run);
      continue;
    }
    hideCommand(run.get('command', true));
    hideValues(run.get('env'));
    const input = run.get('stdin', true);
    if (isScalar(input) && !/^[yn]\s*$/i.test(String(input.value))) input.value = shownSetting('', String(input.value));
  }
}

function hideValues(node: unknown): void {
  for (const { key, value } of isMap(node) ? node.items : [])
    for (const item of isSeq(value) ? value.items : [value])
      if (isScalar(item)) item.value = shownSetting(String(key), String(item.value));
}

function hideCommand(node: unknown): void {
  if (isScalar(node)) node.value = shownFenceCommand(String(node.value));
  if (!isSeq(node)) return;
  const words = node.items.filter(isScalar);
  const shown = shownArguments(words.map(({ value }) => String(value)));
  for (const [index, word] of words.entries()) word.value = shown[index];
}
