/**
 * An element of an image's XML, taken apart field by field; what is left over is told. Mirrors Node of
 * OfflineImageReconstructor.
 */
import { unmangled } from '../mangled.js';
import { XmlFault, type Stanza } from '../oev/stanza.js';

export class Fields {
  readonly #stanza: Stanza;
  readonly #taken = new Set<string>();

  constructor(stanza: Stanza) {
    this.#stanza = stanza;
  }

  /** As text stands there, blanks included. */
  get value(): string {
    return unmangled(this.#stanza.value);
  }

  all(name: string): Fields[] {
    this.#taken.add(name);
    return this.#stanza.all(name).map((stanza) => new Fields(stanza));
  }

  one(name: string): Fields | undefined {
    return this.all(name)[0];
  }

  within(name: string): Fields {
    return this.#given(name, this.one(name));
  }

  maybe(name: string): string | undefined {
    return this.one(name)?.value;
  }

  text(name: string): string {
    return this.#given(name, this.maybe(name));
  }

  /** As a message has it, which knows no sign. */
  maybeLong(name: string): bigint | undefined {
    const text = this.maybe(name);
    return text === undefined ? undefined : BigInt.asUintN(64, numberIn(text));
  }

  long(name: string): bigint {
    return this.#given(name, this.maybeLong(name));
  }

  maybeInt(name: string): number | undefined {
    const text = this.maybe(name);
    return text === undefined ? undefined : Number(BigInt.asUintN(32, numberIn(text)));
  }

  int(name: string): number {
    return this.#given(name, this.maybeInt(name));
  }

  bytes(name: string): Buffer | undefined {
    const text = this.maybe(name);
    return text === undefined ? undefined : Buffer.from(text, 'utf8');
  }

  #given<T>(name: string, value: T | undefined): T {
    if (value === undefined) throw new XmlFault(`<${this.#stanza.name}> found without <${name}>`);
    return value;
  }

  /** Everything in it has been asked for. */
  done(): void {
    const unknown = new Set(this.#stanza.children.map(({ name }) => name).filter((name) => !this.#taken.has(name)));
    if (unknown.size > 0)
      throw new XmlFault(`Found unknown XML keys in ${this.#stanza.name}: ${[...unknown].join(', ')}`);
  }
}

export function numberIn(text: string): bigint {
  if (!/^[+-]?\d{1,20}$/.test(text)) throw new XmlFault(`For input string: "${text}"`);
  return BigInt(text);
}
