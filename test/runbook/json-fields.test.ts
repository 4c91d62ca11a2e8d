/**
 * `halab runbook ID --json` keeps every field that it has had in a release. Most fields are optional, so removing a
 * step can remove one. json-fields.json lists each object's fields since 0.7.0. Never remove a released one from it.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fieldsOf } from '../compat/surface.mjs';
import { PROCEDURES } from './scripts.js';

const RECORDED = JSON.parse(readFileSync(new URL('json-fields.json', import.meta.url), 'utf8'));
const CURRENT = new Map(PROCEDURES.map((runbook) => [runbook.variant ?? runbook.id, runbook]));

const recordedFields = (name) =>
  Object.entries(RECORDED[name] ?? {}).flatMap(([object, names]) => names.split(' ').map((it) => `${object}.${it}`));

const currentFields = (name) =>
  fieldsOf(JSON.stringify(CURRENT.get(name) ?? {}))
    .map((field) => field.split(' ')[0])
    .filter((path) => !path.endsWith('[]'));

const without = (fields, others) => fields.filter((field) => !others.includes(field));

test.for(Object.keys(RECORDED))('%s has lost no field', (name) => {
  expect(without(recordedFields(name), currentFields(name))).toEqual([]);
});

test.for([...CURRENT.keys()])('json-fields.json has every field of %s', (name) => {
  expect(without(currentFields(name), recordedFields(name))).toEqual([]);
});
