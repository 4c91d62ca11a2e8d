/** All that there is to say of a configuration before it is run, worst first, and the user's own settings first. */
import { LabError } from '../base/errors.js';
import { conditionOf, type ConditionRef } from '../conditions/catalogue.js';
import { stepsToChange } from '../conditions/changes.js';
import { THE_LAB } from '../config/hadoop/for-lab.js';
import { COMMAND_LINE } from '../config/hadoop/load.js';
import { isRefusedByApache } from './apache-refusals.js';
import { SEVERITIES, type Finding, type Rule, type Said } from './finding.js';
import { CLASS_RULES } from './rules/classes.js';
import { DISK_RULES } from './rules/disks.js';
import { FENCING_RULES } from './rules/fencing.js';
import { HEALTH_RULES } from './rules/health.js';
import { LATER_RELEASE_RULES } from './rules/later-releases.js';
import { NAME_RULES } from './rules/names.js';
import { OVERRIDE_RULES } from './rules/overrides.js';
import { QUORUM_RULES } from './rules/quorum.js';
import { SECURITY_RULES } from './rules/security.js';
import { SESSION_RULES } from './rules/session.js';
import { STANDBY_RULES } from './rules/standby.js';
import { VALUE_RULES } from './rules/values.js';
import { ZOO_SECURITY_RULES } from './rules/zoo-security.js';
import { ZOO_SYNTAX_RULES } from './rules/zoo-syntax.js';
import { ZOOKEEPER_RULES } from './rules/zookeeper.js';
import { shownWhere, type Subject } from './subject.js';

export const RULES: readonly Rule[] = [
  // What is not read as it was meant comes first, because it can cause the other findings.
  ...ZOO_SYNTAX_RULES,
  ...VALUE_RULES,
  ...OVERRIDE_RULES,
  ...NAME_RULES,
  ...CLASS_RULES,
  ...SECURITY_RULES,
  ...ZOO_SECURITY_RULES,
  ...FENCING_RULES,
  ...QUORUM_RULES,
  ...DISK_RULES,
  ...SESSION_RULES,
  ...HEALTH_RULES,
  ...ZOOKEEPER_RULES,
  ...STANDBY_RULES,
  ...LATER_RELEASE_RULES,
];

/** `more`: what was refused elsewhere, for example when a lab was to be made of the files. */
export function findingsOf(
  subject: Subject,
  more: readonly LabError[] = [],
  moreRules: readonly Rule[] = [],
): readonly Finding[] {
  return findingsBy([...RULES, ...moreRules], subject, more);
}

/** What these rules find, and what could not be read. */
export function findingsBy(
  rules: readonly Rule[],
  subject: Subject,
  more: readonly LabError[] = [],
): readonly Finding[] {
  const refused = [...subject.refused];
  const found: Finding[] = [];
  const seen = new Set<string>();
  for (const { id, severity, condition, look } of rules) {
    try {
      for (const said of look(subject)) {
        const identity = JSON.stringify([id, said.title, said.where]);
        const isRepeated = seen.has(identity);
        seen.add(identity);
        if (!isRepeated && isAboutFiles(subject, said))
          found.push({
            id,
            severity: severity === 'error' && mayWork(said) ? 'warning' : severity,
            origin: severity === 'error' ? 'files' : (said.origin ?? originOf(subject, said)),
            ...textsOf(condition, said),
          });
      }
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      refused.push(error);
    }
  }
  const told = new Map<string, Finding>();
  // Of what is refused elsewhere, a rule has mostly told already, and better.
  const explaining = found.filter(({ id, severity }) => EXPLAINS.has(id) && severity === 'error');
  const untold = more.filter(
    ({ message }) => !explaining.some(({ where }) => where.some(({ key }) => message.includes(key))),
  );
  for (const finding of [...refused, ...untold].map((error) => refusal(error, isRefusedByApache(error, subject)))) {
    // Several roles refuse the same line, each in its own words.
    const [where] = finding.where;
    const place = where?.key ? `${where.file} ${where.line} ${where.key}` : finding.title;
    if (!told.has(place)) told.set(place, finding);
  }
  const rank = ({ severity, origin }: Finding): number =>
    2 * SEVERITIES.indexOf(severity) + Number(origin === 'defaults');
  return [...told.values(), ...found].sort((a, b) => rank(a) - rank(b));
}

/** What the cluster's hosts may fill in: `${X}`, `{{ x }}`, `{% x %}`, `<%= x %>`, `@X@`, `%X%`, `__X__`. */
const OPEN_VALUE = /\$\{|\{[{%]|<%|(@|%|__)\w+\1/;

const mayWork = (said: Said): boolean =>
  said.mayWork === true || said.where.some(({ value = '' }) => OPEN_VALUE.test(value));

/** Whether a finding fails `predict --strict`. Files that a lab refuses cannot be judged completely. */
export const failsStrictCheck = ({ id, severity }: Finding): boolean => severity === 'error' || id === 'refused';

function textsOf(ref: ConditionRef, said: Said): Omit<Finding, 'id' | 'severity' | 'origin'> {
  const { title, where, detail, values, correction, changes = '' } = said;
  const general = conditionOf(said.condition ?? ref, values);
  const steps = stepsToChange(changes);
  const condition = { ...general, remedies: [...general.remedies, ...steps] };
  const remedy = (correction === undefined ? condition.remedies : [correction, ...steps]).join(' ');
  const why = [detail, condition.consequence].filter(Boolean).join(' ');
  return { title, why, where: where.map(shownWhere), remedy, condition };
}

/** Rules that find what a lab refuses too, and explain it better. */
const EXPLAINS: ReadonlySet<string> = new Set([
  'quorum-names-nobody',
  'journal-of-another',
  'servers-stand-alone',
  'one-namenode',
]);

/** False of a value that the lab supplies, or that a daemon set in itself before it wrote its /conf page. */
function isAboutFiles({ conf }: Subject, { where }: Said): boolean {
  const isProgrammatic = /^programm?atically$/.test(conf.resourceOf(where[0]?.key ?? '') ?? '');
  return !isProgrammatic && !where.some(({ key }) => conf.sourceOf(key) === THE_LAB);
}

function originOf({ conf }: Subject, { where }: Said): Finding['origin'] {
  const isSet = where.some(({ key, line }) => line !== undefined && !conf.resourceOf(key)?.endsWith('-default.xml'));
  return isSet || where.some(({ file }) => file === COMMAND_LINE) || where.length === 0 ? 'files' : 'defaults';
}

/** `file: line N: key: problem`, or `key in file: line N: problem`. */
function refusal(error: LabError, byApache: boolean): Finding {
  const found = /^(.*?): line (\d+): (?:([\w.*-]+): )?(.*)$/s.exec(
    error.message.replace(/^([\w.-]+) in (.*?: line \d+): /, '$2: $1: '),
  );
  return {
    id: 'refused',
    severity: byApache ? 'error' : 'warning',
    origin: 'files',
    ...textsOf('invalid-configuration', {
      title: found === null ? error.message : found[3] === undefined ? found[4]! : `${found[3]}: ${found[4]}`,
      detail: byApache
        ? "Apache's programs refuse these files."
        : "The lab refuses these files. Apache's programs may accept them.",
      where: found === null ? [] : [{ key: found[3] ?? '', value: undefined, file: found[1], line: Number(found[2]) }],
      correction: error.remedy,
    }),
  };
}
