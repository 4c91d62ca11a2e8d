/** The order of releases. */

/** Negative if `a` is the older version. */
export const compareVersions = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });
