/**
 * Compares two versions of a module's declarations, and lists the changes that would stop a program from compiling.
 * New members, optional parameters and variants, such as event types and error codes, are additions and are allowed.
 * Assignability cannot decide this: it rejects a new error code, and accepts the removal of an option.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { API, SignatureKind, SymbolFlags, TypeFlags } from 'typescript/sync';
import { root } from './releases.js';

/** A program reads results and writes arguments. A type that it only names may be used either way. */
const OPPOSITE = { read: 'written', written: 'read', named: 'named' };
const ABSENT = TypeFlags.Undefined | TypeFlags.Null | TypeFlags.Void;

const membersOf = (type) => (type.isUnionType() ? type.getTypes() : [type]);
const isObject = (type) => type.isObjectType() || type.isIntersectionType();
const isOptional = (symbol) => (symbol.flags & SymbolFlags.Optional) !== 0;
/** A key such as `Symbol.asyncDispose` has a numeric suffix. */
const nameOf = (symbol) => symbol.name.replace(/@\d+$/, '');

class Comparison {
  readonly changes = new Set<string>();
  readonly #seen = new Set<string>();
  readonly #checker;

  constructor(checker) {
    this.#checker = checker;
  }

  /** Each pair of types is reported only at the first path that reaches it. */
  types(old, today, use, path) {
    const checker = this.#checker;
    // This includes the types of Node and of the language, which both versions share.
    if (old.id === today.id || old.flags & (TypeFlags.Void | TypeFlags.Any | TypeFlags.Unknown)) return;
    const key = `${old.id} ${today.id} ${use}`;
    if (membersOf(old).some(isObject) && this.#seen.has(key)) return;
    this.#seen.add(key);
    for (const member of membersOf(old)) {
      const counterpart = isObject(member) ? this.#counterpart(member, today) : undefined;
      if (counterpart !== undefined) this.#objects(member, counterpart, use, path + this.#tagOf(member));
      else if (!checker.isTypeAssignableTo(member, today) && !(member.flags & ABSENT && use !== 'written'))
        this.changes.add(`${path} can no longer be ${this.#tagOf(member) || checker.typeToString(member)}`);
    }
    const kindOf = (type) =>
      isObject(type) ? 'an object' : checker.typeToString(checker.getBaseTypeOfLiteralType(type));
    if (use === 'read')
      for (const kind of membersOf(today).map(kindOf))
        if (!membersOf(old).map(kindOf).includes(kind)) this.changes.add(`${path} may now be ${kind}`);
  }

  #tagOf(type) {
    const symbol = this.#checker.getPropertyOfType(type, 'type');
    const tag = symbol && this.#checker.getTypeOfSymbol(symbol);
    return tag?.isStringLiteralType() ? `<${tag.value}>` : '';
  }

  /** The member of the union `today` that has the same `type` field, or else the most properties in common. */
  #counterpart(old, today) {
    const checker = this.#checker;
    const tag = this.#tagOf(old);
    const candidates = membersOf(today).filter((type) => isObject(type) && (tag === '' || this.#tagOf(type) === tag));
    const names = (type) => checker.getPropertiesOfType(type).map(nameOf);
    const shared = (type) => names(type).filter((name) => names(old).includes(name)).length;
    const fits = (type) => Number(checker.isTypeAssignableTo(old, type));
    return candidates.sort((a, b) => shared(b) - shared(a) || fits(b) - fits(a))[0];
  }

  #objects(old, today, use, path) {
    const checker = this.#checker;
    if (old.id === today.id) return;
    // An array, promise or iterator differs only in what it holds.
    const areArrays = checker.isArrayType(old) && checker.isArrayType(today);
    if (areArrays || (old.isTypeReference() && today.isTypeReference() && old.getTarget() === today.getTarget())) {
      const items = checker.getTypeArguments(today);
      for (const [index, item] of checker.getTypeArguments(old).entries())
        this.types(item, items[index], use, areArrays ? `${path}[]` : path);
      if (areArrays && old.getTarget() !== today.getTarget() && use !== 'named') {
        const [from, to] = use === 'read' ? [today, old] : [old, today];
        if (from.getSymbol().name === 'ReadonlyArray' && to.getSymbol().name === 'Array')
          this.changes.add(`${path} is ${use === 'read' ? 'now' : 'no longer'} read-only`);
      }
      return;
    }
    for (const kind of [SignatureKind.Call, SignatureKind.Construct]) {
      const [[before], [now]] = [old, today].map((type) => checker.getSignaturesOfType(type, kind));
      if (before !== undefined && now === undefined) this.changes.add(`${path} can no longer be called`);
      else if (before !== undefined) this.#signatures(before, now, use, path);
    }
    const [[before], [now]] = [old, today].map((type) => checker.getIndexInfosOfType(type));
    if (before !== undefined && now === undefined) this.changes.add(`${path} no longer has arbitrary keys`);
    else if (before !== undefined) this.types(before.valueType, now.valueType, use, `${path}[key]`);
    this.#properties(old, today, use, path);
  }

  #properties(old, today, use, path) {
    const checker = this.#checker;
    const added = new Map(checker.getPropertiesOfType(today).map((symbol) => [nameOf(symbol), symbol]));
    for (const symbol of checker.getPropertiesOfType(old)) {
      const name = nameOf(symbol);
      const now = added.get(name);
      added.delete(name);
      if (now === undefined) this.changes.add(`${path}.${name} is missing`);
      else this.types(checker.getTypeOfSymbol(symbol), checker.getTypeOfSymbol(now), use, `${path}.${name}`);
      if (now !== undefined && isOptional(symbol)) added.set(name, now);
    }
    for (const [name, symbol] of added)
      if (use === 'written' && !isOptional(symbol)) this.changes.add(`${path}.${name} is now required`);
  }

  #signatures(old, today, use, path) {
    const checker = this.#checker;
    const [before, now] = [old, today].map((each) => each.getParameters().map((p) => checker.getTypeOfSymbol(p)));
    for (const [index, type] of before.entries())
      if (now[index] === undefined) this.changes.add(`${path} has lost argument ${index + 1}`);
      else this.types(type, now[index], OPPOSITE[use], `${path}(argument ${index + 1})`);
    const isRequired = (type) => !checker.isTypeAssignableTo(checker.getUndefinedType(), type);
    if (use === 'read' && !today.hasRestParameter && now.slice(before.length).some(isRequired))
      this.changes.add(`${path} needs another argument`);
    this.types(checker.getReturnTypeOfSignature(old), checker.getReturnTypeOfSignature(today), use, `${path}()`);
  }
}

/** `files` are the old and the new declaration file. A tsconfig.json is written to `dir`. */
export function typeChanges(dir, files) {
  const config = join(dir, 'tsconfig.json');
  const typeRoots = [join(root, 'node_modules/@types')];
  const compilerOptions = { strict: true, module: 'preserve', typeRoots, types: ['node'] };
  writeFileSync(config, JSON.stringify({ compilerOptions, files }));
  const api = new API({ cwd: dir });
  try {
    const [{ program, checker }] = api.createSnapshot({ openProjects: [config] }).getProjects();
    const resolved = (symbol) => (symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
    const [old, today] = files.map((file) => {
      const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)));
      return new Map(exported.map((symbol) => [symbol.name, resolved(symbol)]));
    });
    const comparison = new Comparison(checker);
    for (const [name, symbol] of old) {
      const pair = [symbol, today.get(name)];
      if (!today.has(name)) comparison.changes.add(`${name} is missing`);
      else if (symbol.flags & SymbolFlags.Value)
        comparison.types(...pair.map((each) => checker.getTypeOfSymbol(each)), 'read', name);
      else comparison.types(...pair.map((each) => checker.getDeclaredTypeOfSymbol(each)), 'named', name);
    }
    return { exports: [...old.keys()], changes: [...comparison.changes].sort() };
  } finally {
    api.close();
  }
}
