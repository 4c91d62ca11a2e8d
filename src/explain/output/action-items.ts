/** The action items of an incident or a problem: its remedies, and then what to do about its configuration keys. */
import { type KeyAdvice, keyAdviceOf } from '../../conditions/key-advice.js';
import type { Claim } from '../incident.js';
import { groupBy } from '../observation.js';
import { listText } from '../words.js';
import type { ExplainedIncident, Setting } from './explanation.js';
import { sourceOf } from './wording.js';

type Advised = Pick<Claim, 'condition' | 'remedies' | 'keys'>;

interface Item {
  readonly text: string;
  readonly keys: readonly string[];
}

/** An obstacle comes first, because without it the cluster would have handled the trigger. */
export const incidentActions = ({ claims, settings }: ExplainedIncident): string[] =>
  actionItems(
    claims.toSorted((a, b) => Number(b.part === 'obstacle') - Number(a.part === 'obstacle')),
    settings,
  );

/** Each key belongs to one item: the first remedy that names it, or else its own advice. */
export function actionItems(causes: readonly Advised[], settings: readonly Setting[] = []): string[] {
  const remedies = [...new Set(causes.flatMap((cause) => cause.remedies))];
  const isSet = (key: string): boolean => settings.some((each) => each.key === key && each.value !== null);
  const owners = new Map<string, string | KeyAdvice | undefined>();
  for (const { condition, keys } of causes)
    for (const key of keys.filter((each) => !owners.has(each)))
      owners.set(key, remedies.find((remedy) => names(remedy, key)) ?? keyAdviceOf(key, condition?.id));
  const keysOf = groupBy([...owners.keys()], (key) => owners.get(key));
  const items: readonly Item[] = [
    ...remedies.map((text) => ({ text, keys: keysOf.get(text) ?? [] })),
    ...[...keysOf].flatMap(([advice, keys]) =>
      typeof advice !== 'object' || (advice.ifUnset && keys.some(isSet))
        ? []
        : { text: advice.text.replace('{key}', () => listText(keys)), keys },
    ),
  ];
  return items.map(({ text, keys }) => text + currentValues(keys, settings));
}

const names = (text: string, key: string): boolean => text.match(/[\w-]+(?:\.[\w-]+)*/g)?.includes(key) ?? false;

function currentValues(keys: readonly string[], settings: readonly Setting[]): string {
  const texts = keys.flatMap((key) => {
    const setting = settings.find((each) => each.key === key);
    if (setting === undefined) return [];
    if (setting.value === null) return `${key} is not set`;
    return `${key} = ${setting.value.trim().replace(/\s*\n\s*/g, ', ')} (${sourceOf(setting)})`;
  });
  return texts.length === 0 ? '' : ` Now: ${texts.join('; ')}.`;
}
