#!/usr/bin/env node
/**
 * A protoc plugin around ts-proto that gives its code proto2's meaning of `required`: always written, even when zero;
 * typed as present; and a message that lacks one is refused when read, as Java refuses it. Optional fields stay
 * undefined when absent, and so does one whose number its enumeration does not have. What reads and writes the fields
 * is ours (wire/protobuf.ts), which looks at numbers itself.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import {
  CodeGeneratorRequestSchema,
  CodeGeneratorResponseSchema,
  FieldDescriptorProto_Label,
  FieldDescriptorProto_Type,
} from '@bufbuild/protobuf/wkt';

const plugin = join(dirname(createRequire(import.meta.url).resolve('ts-proto/package.json')), 'protoc-gen-ts_proto');
const input = readFileSync(0);
const request = fromBinary(CodeGeneratorRequestSchema, input);
const output = execFileSync(process.execPath, [plugin], { input, maxBuffer: 64 << 20 });
const response = fromBinary(CodeGeneratorResponseSchema, output);

/** `Outer_Inner` -> names of its required fields */
function requiredFields(messages, prefix, found) {
  for (const message of messages) {
    const name = prefix + message.name;
    const fields = message.field.filter((field) => field.label === FieldDescriptorProto_Label.REQUIRED);
    if (fields.some((field) => field.type === FieldDescriptorProto_Type.GROUP))
      throw new Error(`${name}: groups are not handled`);
    if (fields.length > 0)
      found.set(
        name,
        fields.map((field) => field.name),
      );
    requiredFields(message.nestedType, `${name}_`, found);
  }
  return found;
}

/** `.package.Outer.Name` -> the numbers of that enumeration */
const enumerations = new Map();
function findEnumerations({ enumType, messageType, nestedType }, prefix) {
  for (const { name, value } of enumType)
    enumerations.set(
      `${prefix}.${name}`,
      value.map(({ number }) => number),
    );
  for (const message of messageType ?? nestedType) findEnumerations(message, `${prefix}.${message.name}`);
}
for (const file of request.protoFile) findEnumerations(file, file.package === '' ? '' : `.${file.package}`);

/** The decoders of these messages take of an enumeration only the numbers that it has. */
function withKnownNumbers(text, messages, prefix) {
  let out = text;
  for (const message of messages) {
    const name = prefix + message.name;
    for (const field of message.field.filter(({ type }) => type === FieldDescriptorProto_Type.ENUM)) {
      const numbers = enumerations.get(field.typeName);
      if (numbers.some((number) => number < 0 || number > 30)) throw new Error(`${field.typeName}: beyond 0 to 30`);
      const read = `reader.enumeration(0b${numbers.reduce((bits, number) => bits | (1 << number), 0).toString(2)})`;
      const at = out.indexOf(`export const ${name}: MessageFns<${name}> = {`);
      const end = out.indexOf('return message;', at);
      const place = `message.${field.name}`;
      const decoder = out
        .slice(at, end)
        .replace(`${place} = reader.int32()`, `${place} = ${read}`)
        .replaceAll(
          new RegExp(`^( +)${place}\\.push\\(reader\\.int32\\(\\) as any\\);`, 'gm'),
          `$1const value = ${read};\n$1if (value !== undefined) ${place}.push(value as any);`,
        );
      out = out.slice(0, at) + decoder + out.slice(end);
    }
    out = withKnownNumbers(out, message.nestedType, `${name}_`);
  }
  return out;
}

function replaceOnce(text, pattern, replacement, what) {
  let count = 0;
  const out = text.replace(pattern, (...args) => {
    count += 1;
    return typeof replacement === 'function' ? replacement(...args) : replacement;
  });
  if (count !== 1) throw new Error(`${what}: ${count} places instead of one; has ts-proto's output changed?`);
  return out;
}

for (const file of response.file) {
  const source = request.protoFile.find((proto) => proto.name.replace(/\.proto$/, '.ts') === file.name);
  if (source === undefined) continue;
  let text = file.content.replaceAll(/export namespace \w+ \{\n(?: {2}export type .*\n)*\}\n\n?/g, '');
  text = replaceOnce(text, '"@bufbuild/protobuf/wire"', '"../../protobuf.js"', 'the import of the runtime')
    .replaceAll(/if \(BigInt\.as.*\{\n.*\n +\}\n +/g, '')
    .replaceAll('Buffer.from(reader.bytes())', 'reader.bytes()')
    // No message holds another of its kind: nobody need count how deep they lie.
    .replaceAll(
      / {4}const previousRecursionDepth = [^]*?try \{\n([^]*?) {4}\} finally \{\n.*\n {4}\}\n/g,
      (_all, body) => body.replaceAll(/^ {2}/gm, ''),
    );
  text = withKnownNumbers(text, source.messageType, '');
  if (text.includes('int32() as any')) throw new Error(`${file.name}: an enumeration is read as any number`);
  const required = requiredFields(source.messageType, '', new Map());
  for (const [message, fields] of required) {
    text = replaceOnce(
      text,
      new RegExp(`(export interface ${message} \\{\\n)([^}]*\\n)(\\}\\n)`),
      (_all, head, body, tail) => {
        let out = body;
        for (const field of fields) {
          out = replaceOnce(
            out,
            new RegExp(`^  ${field}\\??:\\s+([^;]*?)(\\s*\\|\\s*undefined)?;$`, 'm'),
            (_line, type) => `  ${field}: ${type};`,
            `${message}.${field}`,
          );
        }
        return head + out + tail;
      },
      `interface ${message}`,
    );
    text = replaceOnce(
      text,
      new RegExp(`(function createBase${message}\\(\\): ${message} \\{\\n  return [^;]*);`),
      (_all, head) => `${head} as unknown as ${message};`,
      `createBase${message}`,
    );
    const at = text.indexOf(`export const ${message}: MessageFns<${message}> = {`);
    const end = text.indexOf('return message;', at);
    if (at < 0 || end < 0) throw new Error(`decode of ${message} not found`);
    const test = fields.map((field) => `message.${field} === undefined`).join(' || ');
    text =
      `${text.slice(0, end)}if (${test}) {\n      throw new globalThis.Error("${message} lacks a required ` +
      `field");\n    }\n    ${text.slice(end)}`;
  }
  file.content = text;
}
process.stdout.write(toBinary(CodeGeneratorResponseSchema, create(CodeGeneratorResponseSchema, response)));
