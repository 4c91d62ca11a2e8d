/** Edits the texts of configuration files. */
export const FENCING = 'dfs.ha.fencing.methods';

/** Replaces the key's value, or adds the key at the end. */
export function withKey(xml: string, key: string, value: string): string {
  const present = new RegExp(`(<name>${key}</name>\\s*<value>)[^<]*`);
  if (present.test(xml)) return xml.replace(present, (_, before) => before + value);
  return xml.replace(
    '</configuration>',
    (end) => `<property><name>${key}</name><value>${value}</value></property>\n${end}`,
  );
}
