/**
 * A playground scene as a URL fragment: `#playground?version=2&seed=1&do=9000+kill+nn1&at=12000`. Each `do` is a
 * virtual time in milliseconds and the words of a command. Teachers keep these links, so the names must stay valid.
 */
import { isNewerFormat } from '../../base/stored-format.js';
import { LAST_MS, type SimAction } from '../../dashboard/sim/script.js';
import type { Text } from '../types.js';
import { DEFAULT_SETTINGS, SETTING_NAMES, SETTINGS, type SettingName, type Settings } from './settings.js';

export interface PlaygroundScene {
  readonly settings: Settings;
  /** The writer runs from the start. Otherwise only an action starts it. */
  readonly isWriting: boolean;
  readonly actions: readonly SimAction[];
  /**
   * The scene opens paused at this time. Without it, the scene plays from just before its first action. It has a
   * fraction if time stopped at an event, because the next event may be in the same millisecond.
   */
  readonly atMs?: number | undefined;
}

export const DEFAULT_SCENE: PlaygroundScene = { settings: DEFAULT_SETTINGS, isWriting: true, actions: [] };

const PREFIX = '#playground';
/** The version of the format. A link without one has version 1, in which the writer does not run from the start. */
const VERSION = 2;
export const LONGEST_FRAGMENT = 16_000;

export class FragmentError extends Error {
  readonly text: Text;

  constructor(en: string, zh: string) {
    super(en);
    this.text = { en, zh };
  }
}

/** The beginning of a text from the address, for a message. */
export const excerpt = (text: string): string => (text.length > 60 ? `${text.slice(0, 60)}…` : text);

export const isSceneFragment = (fragment: string): boolean => fragment === PREFIX || fragment.startsWith(`${PREFIX}?`);

export function fragmentOf({ settings, isWriting, actions, atMs }: PlaygroundScene): string {
  const changed = SETTING_NAMES.filter((name) => name === 'seed' || settings[name] !== DEFAULT_SETTINGS[name]);
  const encoded = (word: string): string => encodeURIComponent(word.replace(/\p{Surrogate}/gu, '\ufffd'));
  const parts = [
    `version=${isWriting ? VERSION : 1}`,
    ...changed.map((name) => `${name}=${settings[name]}`),
    ...actions.map((action) => `do=${[action.atMs, ...action.command.map(encoded)].join('+')}`),
    ...(atMs === undefined ? [] : [`at=${atMs}`]),
  ];
  return `${PREFIX}?${parts.join('&')}`;
}

function wholeNumber(name: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new FragmentError(
    `${name} must be a whole number from ${min} to ${max}, but is "${excerpt(text)}".`,
    `${name} 必须是 ${min} 到 ${max} 之间的整数，实际为“${excerpt(text)}”。`,
  );
}

function timeOf(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text) && Number(text) <= LAST_MS) return Number(text);
  throw new FragmentError(
    `at must be a number from 0 to ${LAST_MS}, but is "${excerpt(text)}".`,
    `at 必须是 0 到 ${LAST_MS} 之间的数，实际为“${excerpt(text)}”。`,
  );
}

function actionOf(text: string, earliestMs: number): SimAction {
  const [time = '', ...words] = text.split('+');
  const atMs = wholeNumber('do', time, earliestMs, LAST_MS);
  try {
    if (words[0]) return { atMs, command: words.map(decodeURIComponent) };
  } catch {
    // A malformed percent escape is reported like a missing command.
  }
  throw new FragmentError(
    `"${excerpt(text)}" is not a time and a command, such as 9000+kill+nn1.`,
    `“${excerpt(text)}”不是“时间+命令”的形式，例如 9000+kill+nn1。`,
  );
}

function versionOf(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new FragmentError(
      `Its version is damaged: expected a number such as ${VERSION}, but found "${excerpt(text)}".`,
      `它的版本号已损坏：应为 ${VERSION} 这样的数字，实际为“${excerpt(text)}”。`,
    );
  if (isNewerFormat(Number(text), VERSION))
    throw new FragmentError(
      `It was written for a newer release of halab (format version ${text}; this page reads up to ${VERSION}). ` +
        'Open it in a page from a newer release.',
      `它来自更新版本的 halab（格式版本为 ${text}，本页最高支持 ${VERSION}）。请用更新版本生成的页面打开。`,
    );
  return Number(text);
}

/** Throws FragmentError. The commands are checked when the simulator opens the scene. */
export function sceneOf(fragment: string): PlaygroundScene {
  if (fragment === PREFIX) return DEFAULT_SCENE;
  // The version comes first, because a newer link may have any length and any names.
  let version = 1;
  for (const [, text = ''] of fragment.slice(PREFIX.length).matchAll(/(?:^\?|&)version(?:=([^&]*))?(?=&|$)/g))
    version = versionOf(text);
  if (fragment.length > LONGEST_FRAGMENT)
    throw new FragmentError(
      `It has ${fragment.length} characters, and the limit is ${LONGEST_FRAGMENT}.`,
      `它有 ${fragment.length} 个字符，上限是 ${LONGEST_FRAGMENT}。`,
    );
  const settings = { ...DEFAULT_SETTINGS };
  const actions: SimAction[] = [];
  let atMs: number | undefined;
  for (const part of fragment.slice(PREFIX.length + 1).split('&')) {
    const [, name = '', value = ''] = /^([^=]*)=?(.*)$/s.exec(part) ?? [];
    if (name === 'do') actions.push(actionOf(value, actions.at(-1)?.atMs ?? 0));
    else if (name === 'at') atMs = timeOf(value);
    else if (Object.hasOwn(SETTINGS, name)) {
      const { min, max } = SETTINGS[name as SettingName];
      settings[name as SettingName] = wholeNumber(name, value, min, max);
    } else if (part !== '' && name !== 'version')
      throw new FragmentError(`There is no setting "${excerpt(name)}".`, `没有名为“${excerpt(name)}”的设置。`);
  }
  return { settings, isWriting: version > 1, actions, atMs };
}
