/**
 * Requests of any method of Hadoop's protocols, made up from their descriptions in wire/hadoop/proto: well-formed, so
 * that they reach their handlers. Most fields are what a real request had, so that they get past the first checks; the
 * others are values that no client would send.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Random } from '../../../src/base/prng.js';
import type { MessageType } from '../../../src/wire/hadoop/rpc/spec.js';

interface Field {
  readonly label: string;
  readonly type: string;
  readonly name: string;
}

const root = fileURLToPath(new URL('../../../', import.meta.url));
/** By the name that a message has in its own file: those of nested ones are as unique. */
const FIELDS = new Map<string, Field[]>();
const NAMES = new Map<unknown, string>();

for (const file of readdirSync(`${root}src/wire/hadoop/proto`).filter((name) => name.endsWith('.proto'))) {
  const text = readFileSync(`${root}src/wire/hadoop/proto/${file}`, 'utf8').replace(/\/\/.*/g, '');
  const open: Field[][] = [];
  const tokens = /(message|enum) (\w+) \{|(required|optional|repeated) ([\w.]+) (\w+)|\}/g;
  for (const [, kind, opened, label, type, name] of text.matchAll(tokens)) {
    if (kind !== undefined) open.push([]);
    if (kind === 'message') FIELDS.set(opened!, open.at(-1)!);
    else if (label !== undefined) open.at(-1)!.push({ label, type: type!.replace(/.*\./, ''), name: name! });
    else if (kind === undefined) open.pop();
  }
  const generated = pathToFileURL(`${root}dist/wire/hadoop/gen/${file.replace('.proto', '.js')}`).href;
  for (const [name, type] of Object.entries(await import(generated))) NAMES.set(type, name);
}

const TEXTS = [
  ...['', ' ', '/', '//', '.', '..', '/..', 'a', '\0', '/\0', '/\n', '/\ud800', '/ä漢😀', '__proto__', 'constructor'],
  ...['/.reserved', '/.reserved/raw/d', '/.reserved/.inodes/16386', '/.reserved/.inodes/16385/..', '/d/.snapshot'],
  ...['/d/.snapshot/s', '/d/.snapshot/s/f', '/d', '/d/f', '/d/g', '/d/e', '/d/e/f', '/e', 's', 'hdfs', 'HOT', 'COLD'],
  ...['x'.repeat(300), `/${'x'.repeat(70_000)}`, '/x'.repeat(1100), 'é'.repeat(40_000), 'RS-3-2-1024k'],
];
const IS_PATH = /^(srcs?|dst|trg|paths?|filename|snapshotRoot)$/;
/** Those that siege.ts makes, and a few that are not there. */
const PATHS = ['/d', '/d/e', '/d/f', '/d/f', '/d/g', '/d/g', '/d/e/f', '/d/n', '/e', '/e/f'];
const SMALL = [0, 0, 1, 1, 2, 3, 4, 7, 8, 100, 255, 256, 512, 0o777, 0o1777, 32_767, 32_768, 65_535, 65_536, 1_048_576];
const LARGE = [2n ** 31n, 2n ** 32n, 2n ** 48n, 2n ** 53n, 2n ** 53n + 1n, 2n ** 63n - 1n, 2n ** 63n, 2n ** 64n - 1n];
const MOST_KEPT = 30;

export class WildCalls {
  readonly #random: Random;
  /** By a field's type and name. */
  readonly #seen = new Map<string, unknown[]>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** A message that somebody has really sent. */
  learn(type: MessageType<unknown>, message: unknown): void {
    this.#learn(NAMES.get(type)!, message as Record<string, unknown>);
  }

  #learn(type: string, message: Record<string, unknown>): void {
    for (const field of FIELDS.get(type) ?? [])
      for (const value of [message[field.name] ?? []].flat()) {
        const values = this.#seen.get(keyOf(field)) ?? [];
        this.#seen.set(keyOf(field), values);
        values[Math.min(values.length, this.#random.below(MOST_KEPT))] = value;
        this.#learn(field.type, value as Record<string, unknown>);
      }
  }

  request(type: MessageType<unknown>): unknown {
    return this.#message(NAMES.get(type)!, 0);
  }

  #of<T>(list: readonly T[]): T {
    return list[this.#random.below(list.length)]!;
  }

  #message(type: string, depth: number): object {
    const entries = FIELDS.get(type)!.map((field) => {
      const value = (): unknown => this.#value(field, depth + 1);
      if (field.label === 'repeated') return [field.name, Array.from({ length: this.#of([0, 1, 1, 2, 3]) }, value)];
      return [field.name, field.label === 'required' || this.#random.below(depth + 2) < 1 ? value() : undefined];
    });
    return Object.fromEntries(entries);
  }

  #value(field: Field, depth: number): unknown {
    const seen = IS_PATH.test(field.name) ? PATHS : this.#seen.get(keyOf(field));
    if (seen !== undefined && this.#random.below(4) > 0) return this.#of(seen);
    const { type } = field;
    if (FIELDS.has(type)) return this.#message(type, depth);
    const number = this.#random.below(3) > 0 ? BigInt(this.#of(SMALL)) : this.#of(LARGE);
    if (type === 'bool') return this.#random.below(2) === 0;
    if (type === 'string') return this.#of(TEXTS);
    if (type === 'bytes') return Buffer.from(this.#of(TEXTS));
    if (type === 'double') return this.#of([0, 0.5, -1, Number.NaN, Infinity]);
    if (/^(uint|fixed)64/.test(type)) return number;
    if (type.endsWith('64')) return BigInt.asIntN(64, number);
    if (/^(uint|fixed)32/.test(type)) return Number(BigInt.asUintN(32, number));
    // Or one of an enumeration, mostly.
    return type.endsWith('32') || this.#random.below(8) === 0
      ? Number(BigInt.asIntN(32, number))
      : this.#random.below(4);
  }
}

const keyOf = ({ type, name }: Field): string => `${type} ${name}`;
