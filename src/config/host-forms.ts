/** The short and the full form of a host's name. A resolver's search domain makes them one host. */
import { isAddress } from '../base/host-port.js';
import { hostKey, sameHost } from './hadoop/nameservice.js';

/** Each short name with its full name. One that begins several full names is left out. */
export function namePairs(names: readonly string[]): readonly (readonly [short: string, full: string])[] {
  const all = [...new Set(names.map(hostKey))].filter((name) => !isAddress(name) && name !== 'localhost');
  return all.flatMap((short) => {
    const [full, other] = all.filter((name) => name.split('.')[0] === short && name !== short);
    return full === undefined || other !== undefined ? [] : [[short, full] as const];
  });
}

/** The form of `name`, short or full, that `others` use. Without one, `name` itself. */
export function formAmong(name: string, others: readonly { readonly host: string }[]): string {
  const names = others.map(({ host }) => host);
  if (names.some((other) => sameHost(other, name))) return name;
  const pair = namePairs([name, ...names]).find((each) => each.includes(hostKey(name)));
  return names.find((other) => pair?.includes(hostKey(other))) ?? name;
}
