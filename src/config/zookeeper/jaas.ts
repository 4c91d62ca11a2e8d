/**
 * The file that `-Djava.security.auth.login.config` names: sections with login modules and their options. Mirrors
 * sun.security.provider.ConfigFile, as far as ZooKeeper looks at it.
 */
import { LabError } from '../../base/errors.js';
import { unreadableReason, type Files } from '../files.js';

export interface LoginModule {
  readonly className: string;
  readonly options: ReadonlyMap<string, string>;
}

export const JAAS_PROPERTY = 'java.security.auth.login.config';

const REMEDY = 'write Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_NAME="password"; };';

/** Sections by their names. Throws LabError `BAD_CONFIG`. */
export function parseJaas(text: string, file: string): ReadonlyMap<string, readonly LoginModule[]> {
  // Comments are blanked, so that lines keep their numbers; a quoted text may look like one.
  const plain = text.replace(/"(?:[^"\\\n]|\\.)*"|\/\/[^\n]*|#[^\n]*|\/\*[\s\S]*?\*\//g, (part) =>
    part.startsWith('"') ? part : part.replace(/[^\n]/g, ' '),
  );
  const tokens = [...plain.matchAll(/"((?:[^"\\\n]|\\.)*)"|[{};=]|[^\s{};="]+/g)];
  let at = 0;
  const peek = (): string | undefined => tokens[at]?.[0];
  const next = (what: string, expected?: string): string => {
    const token = tokens[at++];
    if (token === undefined || (expected !== undefined && token[0] !== expected)) {
      const line = plain.slice(0, token?.index ?? plain.length).split('\n').length;
      throw new LabError('BAD_CONFIG', `${file}: line ${line}: ${what} is missing`, { remedy: REMEDY });
    }
    return token[1] === undefined ? token[0] : token[1].replace(/\\(.)/g, '$1');
  };
  const sections = new Map<string, LoginModule[]>();
  while (peek() !== undefined) {
    const name = next('a name');
    const modules: LoginModule[] = [];
    next('"{"', '{');
    while (peek() !== '}') {
      const className = next('the class of a login module');
      next('"required"');
      const options = new Map<string, string>();
      while (peek() !== ';' && peek() !== '}') {
        const key = next('an option');
        // Without "=", the word may be the rest of a password.
        next('"=" after an option', '=');
        options.set(key, next(`the value of ${key}`));
      }
      next('";"', ';');
      modules.push({ className, options });
    }
    next('"}"', '}');
    next('";" after "}"', ';');
    sections.set(name, modules);
  }
  return sections;
}

/**
 * All options of a section of the file that `-Djava.security.auth.login.config` names; undefined where there is no such
 * section. `from`: where the path comes from. Throws LabError `BAD_CONFIG`.
 */
export function jaasSection(
  files: Files,
  path: string,
  from: string,
  name: string,
): LoginModule['options'] | undefined {
  const file = path.replace(/^=/, '').replace(/^file:/, '');
  let text: string;
  try {
    text = files.read(file).toString('utf8');
  } catch (error) {
    throw new LabError('BAD_CONFIG', `${from}: ${unreadableReason(error)}`, {
      remedy: `give the path of a file: ${REMEDY}`,
    });
  }
  const modules = parseJaas(text, file).get(name);
  const kerberos = modules?.find(({ className }) => /Krb5LoginModule$/.test(className));
  if (kerberos !== undefined)
    throw new LabError('BAD_CONFIG', `${file}: ${name}: ${kerberos.className}: Kerberos is not supported`, {
      remedy: 'use org.apache.zookeeper.server.auth.DigestLoginModule',
    });
  return modules && new Map(modules.flatMap(({ options }) => [...options]));
}
