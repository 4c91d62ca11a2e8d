import { expect } from 'vitest';
import { causeText } from '../../src/account/parts.js';

/** Matches a cause that is printed as `text`. */
export const called = (text) => expect.toSatisfy((cause) => causeText(cause) === text, text);
