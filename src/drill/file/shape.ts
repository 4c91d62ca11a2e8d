/**
 * The form of a drill file as data: each shape reads a YAML node into a typed value, and says the same as JSON Schema,
 * so that the parser and what an editor completes cannot part. The shapes of a drill are words.ts, steps.ts, expect.ts
 * and drill.ts.
 */
import { isMap, isScalar, isSeq } from 'yaml';
import { scalarText } from '../../config/yaml.js';
import { attempt, Noted, refuse, refuseWord, within, written, type Place } from './reading.js';

export type JsonSchema = Readonly<Record<string, unknown>>;

export interface Shape<T> {
  /** What is allowed, as a message says it: `a time such as 2s`. */
  readonly what: string;
  readonly schema: JsonSchema;
  /** Throws `Noted` after noting what is wrong. */
  read(node: unknown, place: Place): T;
}

export type ValueOf<S> = S extends Shape<infer T> ? T : never;

function expected(place: Place, node: unknown, what: string): never {
  refuse(place, node, `expected ${what}, but found ${written(node)}`, `Specify ${what}.`);
}

/** One scalar, made of its text. `parse` gives undefined for what is not allowed. */
export function scalar<T>(
  what: string,
  schema: JsonSchema,
  parse: (text: string, value: unknown) => T | undefined,
): Shape<T> {
  return {
    what,
    schema,
    read(node, place) {
      if (!isScalar(node) || node.value === null) return expected(place, node, what);
      const value = parse(scalarText(node), node.value);
      return value === undefined ? expected(place, node, what) : value;
    },
  };
}

export function word<const W extends string>(kind: string, words: readonly W[]): Shape<W> {
  return {
    what: `one of ${words.join(', ')}`,
    schema: { enum: words },
    read(node, place) {
      if (!isScalar(node)) return expected(place, node, `one of ${words.join(', ')}`);
      const text = String(node.value);
      const found = words.find((candidate) => candidate === text);
      return found ?? refuseWord(place, node, { kind, word: text }, words);
    },
  };
}

/** A list; one alone may stand without its brackets. */
export function oneOrMore<T>(item: Shape<T>): Shape<readonly T[]> {
  const many = listOf(item);
  return {
    what: `${item.what}, or a list of these`,
    schema: { anyOf: [item.schema, many.schema] },
    read: (node, place) => (isSeq(node) ? many.read(node, place) : [item.read(node, place)]),
  };
}

export function listOf<T>(item: Shape<T>): Shape<readonly T[]> {
  return {
    what: `a list in which each item is ${item.what}`,
    schema: { type: 'array', items: item.schema, minItems: 1 },
    read(node, place) {
      if (!isSeq(node) || node.items.length === 0)
        return expected(place, node, `a list in which each item is ${item.what}`);
      const read = node.items.map((each, index) => {
        const real = place.reading.resolve(each);
        return attempt(() => item.read(real, within(place, index, each)));
      });
      if (read.includes(undefined)) throw new Noted();
      return read as T[];
    },
  };
}

/** A mapping of any keys. `check` notes what is wrong with a key. */
export function mapOf<T>(
  keys: { readonly what: string; readonly check?: (key: string, place: Place, node: unknown) => void },
  value: Shape<T>,
): Shape<readonly (readonly [string, T])[]> {
  const what = `a mapping from ${keys.what} to ${value.what}`;
  return {
    what,
    schema: { type: 'object', additionalProperties: value.schema, minProperties: 1 },
    read(node, place) {
      if (!isMap(node) || node.items.length === 0) return expected(place, node, what);
      const read = node.items.map(({ key, value: inner }) => {
        const name = isScalar(key) ? String(key.value) : '';
        const here = within(place, name, key);
        return attempt(() => {
          keys.check?.(name, here, key);
          return [name, value.read(place.reading.resolve(inner), here)] as const;
        });
      });
      if (read.includes(undefined)) throw new Noted();
      return read as (readonly [string, T])[];
    },
  };
}

export interface Field<T, R extends boolean> {
  readonly shape: Shape<T>;
  readonly required: R;
  /** For the editor's user. */
  readonly about: string;
}

export function must<T>(shape: Shape<T>, about: string): Field<T, true> {
  return { shape, required: true, about };
}

export function may<T>(shape: Shape<T>, about: string): Field<T, false> {
  return { shape, required: false, about };
}

type Fields = Readonly<Record<string, Field<unknown, boolean>>>;

export type ObjectOf<F extends Fields> = {
  readonly [K in keyof F as F[K]['required'] extends true ? K : never]: ValueOf<F[K]['shape']>;
} & { readonly [K in keyof F as F[K]['required'] extends true ? never : K]?: ValueOf<F[K]['shape']> } & {
  readonly line: number;
};

/** `oneOf`: exactly one of these keys is there. `atMostOne`: sets of keys that exclude each other. */
export interface ObjectRules {
  readonly oneOf?: readonly string[];
  readonly atMostOne?: readonly (readonly string[])[];
}

export function object<const F extends Fields>(what: string, fields: F, rules: ObjectRules = {}): Shape<ObjectOf<F>> {
  const names = Object.keys(fields);
  const required = names.filter((name) => fields[name]!.required);
  const { oneOf, atMostOne = [] } = rules;
  return {
    what,
    schema: {
      type: 'object',
      additionalProperties: false,
      properties: Object.fromEntries(
        names.map((name) => [name, { description: fields[name]!.about, ...fields[name]!.shape.schema }]),
      ),
      ...(required.length === 0 ? {} : { required }),
      ...(oneOf === undefined ? {} : { oneOf: oneOf.map((name) => ({ required: [name] })) }),
      ...(atMostOne.length === 0
        ? {}
        : { allOf: atMostOne.flatMap(pairs).map((pair) => ({ not: { required: pair } })) }),
    },
    read(node, place) {
      if (!isMap(node)) return expected(place, node, what);
      const found: Record<string, unknown> = { line: place.reading.lineOf(node) ?? place.line };
      let sound = true;
      const given: string[] = [];
      for (const { key, value } of node.items) {
        const name = isScalar(key) ? String(key.value) : '';
        const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
        const here = within(place, name, key);
        given.push(name);
        const read = attempt(() =>
          field === undefined
            ? refuseWord(place, key, { kind: 'key', word: name }, names)
            : field.shape.read(place.reading.resolve(value), here),
        );
        if (read === undefined) sound = false;
        else found[name] = read;
      }
      const note = (message: string, remedy: string): void => {
        sound = false;
        attempt(() => refuse(place, node, message, remedy));
      };
      for (const name of required)
        if (!given.includes(name)) note(`${name} is missing`, `Add \`${name}\` with ${fields[name]!.shape.what}.`);
      for (const set of [...atMostOne, ...(oneOf === undefined ? [] : [oneOf])]) {
        const those = given.filter((name) => set.includes(name));
        if (those.length > 1) note(`${those.join(' and ')} are mutually exclusive`, 'Keep only one of them.');
      }
      if (oneOf !== undefined && !given.some((name) => oneOf.includes(name)) && sound)
        note(`a required key of ${what} is missing`, `Add one of ${oneOf.join(', ')}.`);
      if (!sound) throw new Noted();
      return found as ObjectOf<F>;
    },
  };
}

function pairs(names: readonly string[]): (readonly [string, string])[] {
  return names.flatMap((first, index) => names.slice(index + 1).map((second) => [first, second] as const));
}

/** Told apart by what kind of YAML stands there. */
export function either<A, B>(whenMapping: Shape<A>, otherwise: Shape<B>): Shape<A | B> {
  return {
    what: `${otherwise.what}, or ${whenMapping.what}`,
    schema: { anyOf: [otherwise.schema, whenMapping.schema] },
    read: (node, place) => (isMap(node) ? whenMapping.read(node, place) : otherwise.read(node, place)),
  };
}

/** `turn` may note a problem of its own: `refuse(place, node, …)`. */
export function turned<A, B>(shape: Shape<A>, turn: (value: A, place: Place, node: unknown) => B): Shape<B> {
  const { what, schema } = shape;
  return { what, schema, read: (node, place) => turn(shape.read(node, place), place, node) };
}
