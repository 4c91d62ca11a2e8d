/**
 * The exception with which Apache's program fails where ours throws a LabError. The programs that imitate Apache's
 * print it below our explanation, because it is what users search for.
 */
import { LabError } from './errors.js';
import { showsOnlySymptoms } from './symptoms.js';

const exceptions = new WeakMap<LabError, string>();

/**
 * `exception` is the class and the message, as Java prints them. Returns `error`. Where only symptoms are shown, the
 * exception replaces our explanation, and `place` follows it.
 */
export function withJavaException(error: LabError, exception: string | undefined, place = ''): LabError {
  if (exception === undefined) return error;
  if (showsOnlySymptoms()) error.message = exception + place;
  else exceptions.set(error, exception);
  return error;
}

/** `text`, followed by the exception of `error` if it has one. */
export function withExceptionBelow(text: string, error: unknown): string {
  const exception = error instanceof LabError ? exceptions.get(error) : undefined;
  return exception === undefined ? text : `${text}\n${exception}`;
}
