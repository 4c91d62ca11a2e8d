/** The part of `node:process` that commander uses in the page's worker, to find that there is no terminal. */
export const env = {};
export const stdout = {};
export const stderr = {};
