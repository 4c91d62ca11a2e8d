/** What every answer of a web face of Hadoop's comes with. Mirrors NoCacheFilter and setHeaders of HttpServer2. */
const PREFIX = 'hadoop.http.header.';

/** Those that the configuration decides. */
export function fixedHeaders(properties: ReadonlyMap<string, string>): Readonly<Record<string, string>> {
  const framed = properties.get('dfs.xframe.enabled')?.toLowerCase() !== 'false';
  const own = [...properties].filter(([key]) => key.startsWith(PREFIX));
  return {
    Pragma: 'no-cache',
    'Cache-Control': 'no-cache',
    'X-Content-Type-Options': 'nosniff',
    'X-XSS-Protection': '1; mode=block',
    ...(framed ? { 'X-FRAME-OPTIONS': properties.get('dfs.xframe.value') || 'SAMEORIGIN' } : {}),
    ...Object.fromEntries(own.map(([key, value]) => [key.slice(PREFIX.length), value])),
  };
}

/** It is out of date as soon as it is sent. */
export function datedHeaders(wallMs: number): Readonly<Record<string, string>> {
  const now = new Date(wallMs).toUTCString();
  return { Date: now, Expires: now };
}
