/** What every kind of lesson file shares: the YAML reader, the header and bilingual texts. */
import { isCollection, isMap, isScalar, visit, YAMLMap } from 'yaml';
import { readYaml, type YamlErrorFactory } from '../../config/yaml.js';
import { attempt, Reading, refuse, TooManyProblemsError, top, type Place } from '../../drill/file/reading.js';
import { either, may, must, object, scalar, turned, word, type Shape } from '../../drill/file/shape.js';
import { text as anyScalar } from '../../drill/file/words.js';
import { LANGUAGES, type Language, type LessonInfo, type Text } from '../types.js';
import { lessonError } from './problems.js';

const HAN = /\p{Script=Han}/u;
/** YAML folds a line break into a space, which Chinese has neither between characters nor around punctuation. */
const FOLD_IN_CHINESE = /(?<=\p{Script=Han}) (?=\p{Script=Han})|(?<=[，。：；？！、）]) | (?=[，。：；？！、（])/gu;

/** A scalar exactly as written. YAML would turn the zxid 0x500000003 into a decimal number. */
export const literal: Shape<string> = turned(anyScalar, (value, _place, node) =>
  isScalar(node) ? (node.source ?? value) : value,
);

const paragraph = turned(literal, (value, place, node) => {
  const joined = value.replace(/\s+/g, ' ').replace(FOLD_IN_CHINESE, '').trim();
  return joined === '' ? refuse(place, node, 'the text is empty', 'Write a text or remove the key.') : joined;
});

const translations = object('a mapping with en, zh or both', {
  en: may(paragraph, 'English.'),
  zh: may(paragraph, 'Simplified Chinese.'),
});

export const text: Shape<Text> = turned(either(translations, paragraph), (given, place, node) => {
  if (typeof given === 'string') return { en: given, zh: given };
  const en = given.en ?? given.zh ?? refuse(place, node, 'the text is empty', 'Add en, zh or both.');
  return { en, zh: given.zh ?? en };
});

/** The value of a key in a mapping or of an index in a list, so that a problem is reported at its own line. */
export function valueAt(node: unknown, key: string | number): unknown {
  return (isCollection(node) ? node.get(key, true) : undefined) ?? node;
}

const ID = /^[a-z0-9][a-z0-9-]{0,39}$/;

export const HEADER = {
  id: must(
    scalar('an id of up to 40 lowercase letters, digits and hyphens', { pattern: ID.source }, (id) => ID.exec(id)?.[0]),
    'The name of the lesson.',
  ),
  kind: must(word('kind', ['zookeeper', 'hdfs', 'live']), 'The kind of cluster.'),
  title: must(text, 'The title. Its languages are the languages of the lesson.'),
  summary: must(text, 'What the lesson teaches, in one line.'),
} as const;

const header = object('a lesson with id, kind, title and summary', HEADER);

function languagesOf(title: unknown): readonly Language[] {
  if (isMap(title)) return LANGUAGES.filter((language) => title.has(language));
  return [HAN.test(String(title)) ? 'zh' : 'en'];
}

/** Reports each text that lacks one of the title's languages. */
function checkTranslations(lesson: YAMLMap, place: Place): void {
  const languages = languagesOf(lesson.get('title'));
  visit(lesson, {
    Map(_key, node) {
      const missing = languages.find((language) => !node.has(language));
      if (missing === undefined || languages.length === 1 || languagesOf(node).length === 0) return;
      const remedy = `Add \`${missing}\` here, or remove it from the title to write in one language.`;
      attempt(() => refuse(place, node, `this text has no ${missing} translation`, remedy));
    },
  });
}

/** Throws LabError `BAD_LESSON` with every problem that `shape` finds. */
export function readLessonFile<T>(file: string, shape: Pick<Shape<T>, 'read'>, source: string): T {
  const invalid: YamlErrorFactory = (line, message, remedy) => lessonError(file, [{ line, message, remedy }]);
  return readYaml(source, file, invalid, ({ document: { contents }, lines }) => {
    const place = top(new Reading(lines));
    const { problems } = place.reading;
    try {
      const value = attempt(() => shape.read(contents, place));
      if (isMap(contents)) checkTranslations(contents, place);
      if (value !== undefined && problems.length === 0) return value;
    } catch (error) {
      if (!(error instanceof TooManyProblemsError)) throw error;
    }
    throw lessonError(
      file,
      problems.map(({ line, path, message, remedy }) => ({
        line,
        message: path ? `${path}: ${message}` : message,
        remedy,
      })),
    );
  });
}

/** Reads the header and ignores the other keys, which depend on the kind. */
export function readLessonInfo(file: string, source: string): LessonInfo {
  const read = (node: unknown, place: Place): LessonInfo => {
    const part = new YAMLMap();
    if (isMap(node)) part.items = node.items.filter(({ key }) => Object.hasOwn(HEADER, String(key)));
    const { id, kind, title, summary } = header.read(isMap(node) ? part : node, place);
    return { id, kind, file, title, summary, languages: languagesOf(part.get('title')) };
  };
  return readLessonFile(file, { read }, source);
}
