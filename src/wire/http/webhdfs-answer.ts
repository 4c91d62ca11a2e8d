/**
 * WebHDFS's answers: JSON as Jackson writes Hadoop's sorted maps, and exceptions as RemoteException with the status
 * that Hadoop gives their kind. Mirrors JsonUtil and ExceptionHandler.
 */
import { messageOf } from '../../base/errors.js';
import { remoteClassName } from '../hadoop/rpc/exceptions.js';
import type { HttpResponse } from './server.js';

export type Json =
  | string
  | number
  | bigint
  | boolean
  | null
  | undefined
  | readonly Json[]
  | ReadonlyMap<string, Json>
  | { readonly [key: string]: Json };

/** Keys are sorted, those of a Map not; what has no value is left out. */
export function jsonText(value: Json): string {
  if (typeof value === 'bigint') return value.toString();
  if (value === null || typeof value !== 'object') return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(jsonText).join(',')}]`;
  const entries: readonly (readonly [string, Json])[] =
    value instanceof Map ? [...value] : Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  const rows = entries
    .filter(([, held]) => held !== undefined)
    .map(([key, held]) => `${JSON.stringify(key)}:${jsonText(held)}`);
  return `{${rows.join(',')}}`;
}

export function jsonAnswer(value: Json, status = 200, type = 'application/json'): HttpResponse {
  return { status, headers: { 'Content-Type': type }, body: jsonText(value) };
}

const done = (type: string): HttpResponse => ({ status: 200, headers: { 'Content-Type': type }, body: '' });

/** Done, and there is nothing to say. */
export const DONE = done('application/octet-stream');
/** The same where Hadoop names no type, and gets its default. */
export const DONE_IN_UTF8 = done('application/octet-stream; charset=utf-8');

/** A path of a file as Java puts it in a URI. */
export const pathInUri = (path: string): string => encodeURI(path).replace(/[?#]/g, encodeURIComponent);

const BAD_REQUEST = /\.(IllegalArgument|HadoopIllegalArgument|InvalidPath|NumberFormat|UnsupportedOperation)Exception$/;
const INTERNAL = /\.(NullPointer|IllegalState|Runtime)Exception$|Error$/;

export const isIoException = (javaClassName: string): boolean =>
  !BAD_REQUEST.test(javaClassName) && !INTERNAL.test(javaClassName);

export function exceptionAnswer(error: unknown, type?: string): HttpResponse {
  const javaClassName = remoteClassName(error) ?? 'java.io.IOException';
  const status = javaClassName.endsWith('.FileNotFoundException')
    ? 404
    : BAD_REQUEST.test(javaClassName)
      ? 400
      : INTERNAL.test(javaClassName)
        ? 500
        : 403;
  const exception = javaClassName.slice(Math.max(javaClassName.lastIndexOf('.'), javaClassName.lastIndexOf('$')) + 1);
  const message = messageOf(error) || null;
  if (!javaClassName.endsWith('.AuthorizationException'))
    return jsonAnswer({ RemoteException: { exception, javaClassName, message } }, status, type);
  // The filter in front, which refuses who must not speak for another, has a hand of its own.
  const body = JSON.stringify({ RemoteException: { message, exception, javaClassName } }, undefined, 2);
  return { ...jsonAnswer(null, status), body: body.replaceAll('": ', '" : ') };
}
