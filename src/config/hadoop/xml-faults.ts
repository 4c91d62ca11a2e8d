/**
 * What the parser here lets pass, and Hadoop's does not: a file with one of these ends each of its daemons. The text is
 * one that XMLValidator has found well-formed so far. Mirrors what Woodstox refuses for Configuration.
 */
import { REDACTED } from '../../base/shown/forms.js';

const TOKENS = new RegExp(
  [
    '<!--(?<comment>[^]*?)-->',
    '<!\\[CDATA\\[[^]*?\\]\\]>',
    '<\\?[^]*?\\?>',
    '<!DOCTYPE[^>[]*(?:\\[[^]*?\\]\\s*)?>',
    '</?(?<element>[^\\s/>]+)(?<attributes>(?:"[^"]*"|\'[^\']*\'|[^>"\'])*)>',
    '&(?<entity>[^#;][^;]*);',
    '(?<end>\\]\\]>)',
  ].join('|'),
  'g',
);
const ENTITY = /&([^#;][^;]*);/g;
// Editors do not show them.
const NO_CHARACTER = /[\0-\x08\v\f\x0e-\x1f]/;

/** The first one, and where it stands. */
export function xmlFault(text: string): { readonly at: number; readonly what: string } | undefined {
  const { index: hidden, 0: character = '' } = NO_CHARACTER.exec(text) ?? {};
  if (hidden !== undefined) return { at: hidden, what: `invalid XML character with code ${character.charCodeAt(0)}` };
  const declared = (pattern: RegExp): readonly string[] => [...text.matchAll(pattern)].map((match) => match[1]!);
  const entities = new Set(['lt', 'gt', 'amp', 'quot', 'apos', ...declared(/<!ENTITY\s+([^\s%]+)/g)]);
  const prefixes = new Set(['xml', ...declared(/\sxmlns:([^\s=]+)\s*=/g)]);
  for (const { index: at, groups = {} } of text.matchAll(TOKENS)) {
    const { comment, element, attributes = '', entity, end } = groups;
    if (comment !== undefined && /--|-$/.test(comment)) return { at, what: "'--' is not allowed within a comment" };
    if (end !== undefined) return { at, what: "']]>' is not allowed within text" };
    const named = [
      ...(entity === undefined ? [] : [entity]),
      ...[...attributes.matchAll(ENTITY)].map(([, name]) => name!),
    ];
    const unknown = named.find((name) => !entities.has(name));
    // Any other name may be the rest of a password with an ampersand.
    const shown = /^(nbsp|[lr][sd]quo|[mn]dash|copy|hellip)$/.test(unknown ?? '') ? unknown : REDACTED;
    if (unknown !== undefined) return { at, what: `the entity &${shown}; is not declared` };
    const prefix = element?.includes(':') === true ? element.split(':')[0]! : undefined;
    if (prefix !== undefined && !prefixes.has(prefix))
      return { at, what: `the prefix of <${element}> is not declared (xmlns:${prefix})` };
    if (/=\s*("[^"<]*<|'[^'<]*<)/.test(attributes)) return { at, what: "'<' is not allowed within an attribute" };
  }
  return undefined;
}
