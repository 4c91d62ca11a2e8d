/** Copies JSON data with every string changed. The strings of an array have the array's field name. */
export function mapStrings<T>(value: T, field: string, change: (text: string, field: string) => string): T {
  if (typeof value === 'string') return change(value, field) as T;
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, field, change)) as T;
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapStrings(item, key, change)])) as T;
}
