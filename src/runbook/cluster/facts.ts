/** Decides the preconditions that can be seen from outside. Without evidence, the answer is `unknown`. */
import { isMajority } from '../../base/zxid.js';
import { getSuffixed, keySet, nameserviceIds, SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import type { RoleState } from '../../observe/cluster-state.js';
import type { Fact } from '../vocabulary.js';
import { type ClusterView, daemonsOf, isDown, isHeld, quorumJournalOf, type Seen, type Settled } from './view.js';

export interface Verdict {
  readonly result: 'true' | 'false' | 'unknown';
  readonly evidence: string;
  /** It cannot be seen from outside at all. */
  readonly needsShell?: true;
}

interface Question {
  readonly view: ClusterView;
  readonly values: Settled;
  /** The step's hosts, if they are known. */
  readonly hosts: readonly string[] | undefined;
}

const yes = (evidence: string): Verdict => ({ result: 'true', evidence });
const no = (evidence: string): Verdict => ({ result: 'false', evidence });
const unknown = (evidence: string): Verdict => ({ result: 'unknown', evidence });

/** All must hold. The evidence is that of the worst ones. */
function all(verdicts: readonly Verdict[]): Verdict {
  const result = (['false', 'unknown'] as const).find((each) => verdicts.some((it) => it.result === each)) ?? 'true';
  const evidence = verdicts.filter((each) => each.result === result).map((each) => each.evidence);
  return { result, evidence: evidence.join('; ') || 'there is no such host' };
}

const nameOf = ({ state, host }: Seen): string => `${state.id} on ${host}`;
const stateOf = (seen: Seen): string => `${nameOf(seen)} is ${seen.state.haState?.toLowerCase()}`;
const silent = (seen: Seen): Verdict =>
  isDown(seen) ? no(`${nameOf(seen)} is down`) : unknown(`${nameOf(seen)} could not be read: ${seen.state.detail}`);

/** Asks about the daemons of a kind on the step's hosts. */
const onHosts =
  (kind: RoleState['kind'], decide: (seen: Seen, question: Question) => Verdict) =>
  (question: Question): Verdict => {
    const { view, hosts } = question;
    const daemons = daemonsOf(view, kind);
    if (daemons.length === 0) return unknown('the files name no such daemon');
    if (hosts === undefined) return unknown('its hosts depend on a variable that is not set');
    return all(daemons.filter(({ host }) => hosts.includes(host)).map((seen) => decide(seen, question)));
  };

function hasState({ view, values }: Question, variable: 'ACTIVE_ID' | 'STANDBY_ID', haState: string): Verdict {
  const nameNodes = daemonsOf(view, 'namenode');
  const named = nameNodes.find(({ nameNodeId }) => nameNodeId === values[variable]);
  const decide = (seen: Seen): Verdict => {
    if (seen.state.haState === undefined) return silent(seen);
    return (seen.state.haState === haState ? yes : no)(stateOf(seen));
  };
  if (named !== undefined) return decide(named);
  const verdicts = nameNodes.map(decide);
  const evidence = verdicts.map((each) => each.evidence).join('; ');
  const matching = verdicts.filter(({ result }) => result === 'true').length;
  const isRuledOut = verdicts.every(({ result }) => result === 'false') || (haState === 'ACTIVE' && matching > 1);
  return isRuledOut ? no(evidence) : unknown(`${variable} is not set`);
}

/** A poll sends no health check, because that would hide whether the ZKFC's checks arrive. */
function isReady(seen: Seen): Verdict {
  const { safeMode, haState } = seen.state;
  if (haState === undefined) return silent(seen);
  if (safeMode === true) return no(`${nameOf(seen)} is in safe mode`);
  if (safeMode === undefined) return unknown(`the safe mode of ${nameOf(seen)} could not be read`);
  return unknown(`${nameOf(seen)} is not in safe mode, but its health was not checked`);
}

function takesPart(seen: Seen): Verdict {
  const { answers, formatted, inSync } = seen.state;
  if (!answers) return silent(seen);
  if (formatted === false) return no(`${nameOf(seen)} is not formatted`);
  if (inSync === true) return yes(`${nameOf(seen)} takes edits`);
  return unknown(`${nameOf(seen)} is not known to take edits; the step's roll may bring it back`);
}

function sharesJournalNodes({ view }: Question): Verdict {
  const { conf, target } = view;
  const own = target.daemons.filter(({ kind }) => kind === 'journalnode').map(({ endpoint }) => endpoint.host);
  const editsOf = (id: string): string => conf.get(keySet(conf, SHARED_EDITS, id)) ?? '';
  const sharing = nameserviceIds(conf).filter((id) => {
    const uri = quorumJournalOf(editsOf(id));
    return uri?.journal !== target.map.journal && uri?.nodes.some(({ host }) => own.includes(host));
  });
  if (sharing.length > 0) return no(`the JournalNodes also serve ${sharing.join(', ')}`);
  return unknown("the files name no other journal, but the JournalNodes' disks were not read");
}

function hasMajority({ view }: Question): Verdict {
  const nodes = daemonsOf(view, 'journalnode');
  const answering = nodes.filter(({ state }) => state.answers).length;
  const evidence = `${answering} of ${nodes.length} JournalNodes answer`;
  if (isMajority(answering, nodes.length)) return yes(evidence);
  const possible = nodes.filter((node) => !isDown(node)).length;
  return nodes.length > 0 && !isMajority(possible, nodes.length) ? no(evidence) : unknown(evidence);
}

function isManual({ view }: Question): Verdict {
  const nameNodes = daemonsOf(view, 'namenode');
  const held = nameNodes.filter(({ state }) => isHeld(state));
  if (held.length > 0)
    return unknown(`${held.map(nameOf).join(', ')}: the reason fits, but block reports were not read`);
  const isKnown = (seen: Seen): boolean => isDown(seen) || seen.state.safeMode === false || !!seen.state.safeModeReason;
  return nameNodes.every(isKnown)
    ? no('no NameNode is in safe mode only because it was entered manually or for lack of space')
    : unknown('the safe mode of a NameNode could not be read');
}

function serves(seen: Seen): Verdict {
  const { mode } = seen.state;
  if (mode === undefined) return silent(seen);
  return mode === 'looking' ? no(`${nameOf(seen)} has no leader`) : yes(`${nameOf(seen)} is ${mode}`);
}

/** One server that serves is enough, but the step checks more than that. */
function zooKeeperAnswers({ view }: Question): Verdict {
  const verdicts = daemonsOf(view, 'zookeeper').map(serves);
  const isLost = verdicts.length > 0 && verdicts.every(({ result }) => result === 'false');
  return isLost ? all(verdicts) : unknown("the lock's owner is compared only on the host");
}

const FROM_FILES = 'in the files that were read';

const DECIDERS: Readonly<Record<Fact, (question: Question) => Verdict>> = {
  'active-is-active': (question) => hasState(question, 'ACTIVE_ID', 'ACTIVE'),
  'standby-is-standby': (question) => hasState(question, 'STANDBY_ID', 'STANDBY'),
  'is-not-active': onHosts('namenode', (seen) => {
    if (seen.state.haState === undefined) return unknown(`${nameOf(seen)} does not answer`);
    return (seen.state.haState === 'ACTIVE' ? no : yes)(stateOf(seen));
  }),
  'namenode-is-ready': onHosts('namenode', isReady),
  'observers-are-listed': onHosts('namenode', (seen, { values }) => {
    const { haState } = seen.state;
    if (haState === undefined) return unknown(`${nameOf(seen)} does not answer`);
    if (haState !== 'OBSERVER') return yes(stateOf(seen));
    const isListed = values.OBSERVER_IDS?.split(',').includes(seen.nameNodeId ?? '');
    if (isListed === undefined) return unknown('OBSERVER_IDS is not set');
    return isListed ? yes(stateOf(seen)) : no(`${stateOf(seen)}, but is not in OBSERVER_IDS`);
  }),
  'zkfc-runs': onHosts('zkfc', (seen) => (seen.state.answers ? yes(`${nameOf(seen)} answers`) : silent(seen))),
  'fencing-is-configured': onHosts('namenode', (seen, { view: { conf, target } }) =>
    getSuffixed(conf, 'dfs.ha.fencing.methods', target.map.nameservice, seen.nameNodeId)
      ? yes(`it is set for ${nameOf(seen)} ${FROM_FILES}`)
      : unknown(`it is not set for ${nameOf(seen)} ${FROM_FILES}`),
  ),
  'old-active-is-down': ({ view, values }) => {
    const old = daemonsOf(view, 'namenode').find(({ nameNodeId }) => nameNodeId === values.ACTIVE_ID);
    if (old === undefined) return unknown('ACTIVE_ID is not set');
    if (old.state.haState !== undefined) return no(`${stateOf(old)}, and answers`);
    return unknown(`${nameOf(old)} does not answer, which a network partition would also explain`);
  },
  'safe-mode-is-manual': isManual,
  'edits-are-on-journalnodes': ({ values: { SHARED_EDITS: edits } }) => {
    if (edits === undefined) return unknown(`${SHARED_EDITS} is not set ${FROM_FILES}`);
    return (quorumJournalOf(edits) === undefined ? no : yes)(`the shared edits are ${edits}`);
  },
  'three-journalnodes': ({ view }) => {
    const { length } = daemonsOf(view, 'journalnode');
    return length === 0 ? unknown('the files name no JournalNode') : (length >= 3 ? yes : no)(`there are ${length}`);
  },
  'journal-has-majority': hasMajority,
  'journal-takes-part': onHosts('journalnode', takesPart),
  'only-one-journal': sharesJournalNodes,
  'only-one-nameservice': ({ view: { conf } }) => {
    const ids = conf.get('dfs.internal.nameservices') || nameserviceIds(conf).join(',');
    return (ids.includes(',') ? no : yes)(`the cluster has ${ids} ${FROM_FILES}`);
  },
  'tails-finalized-segments': ({ view: { conf } }) =>
    conf.getBoolean('dfs.ha.tail-edits.in-progress')
      ? no(`dfs.ha.tail-edits.in-progress is true ${FROM_FILES}`)
      : unknown(`it is not enabled ${FROM_FILES}, but the NameNodes may have others`),
  'no-missing-blocks': () => NEEDS_SHELL,
  'zookeeper-serves': onHosts('zookeeper', serves),
  'zookeeper-answers': zooKeeperAnswers,
};

const NEEDS_SHELL: Verdict = { ...unknown('it needs a shell on the host'), needsShell: true };

export const decide = (fact: Fact | undefined, question: Question): Verdict =>
  fact === undefined ? NEEDS_SHELL : DECIDERS[fact](question);
