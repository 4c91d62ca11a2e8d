/** `<name>value</name>`; true is `<name/>`, false and what is not there are nothing. */
import { mangledWithEntities } from '../mangled.js';

type Value = string | number | bigint | boolean | undefined;

export function element(name: string, value: Value): string {
  if (value === undefined || value === false) return '';
  if (value === true) return `<${name}/>`;
  return `<${name}>${typeof value === 'string' ? mangledWithEntities(value) : value}</${name}>`;
}

export function elements(fields: Readonly<Record<string, Value>>): string {
  let all = '';
  for (const name in fields) all += element(name, fields[name]);
  return all;
}
