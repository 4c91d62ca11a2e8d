/** The overview on generated production clusters and terminals, against the simulator's roles. */
import { expect, test } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { isExtended } from '../extent.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { diceOf } from '../oracle/dice.mjs';
import { Truth } from '../oracle/headline-truth.js';
import { drawProduction, FIRST_PRODUCTION_SEED } from '../oracle/production/draw.mjs';
import { roleRowsOf, roleWordsOf } from '../oracle/role-words.js';
import { seedsOf } from '../oracle/seeds.js';
import { judgeSelection, judgeSpace } from './overview-judge.js';
import { SimScreen } from './sim-screen.js';

const FENCING = { 'dfs.ha.fencing.methods': 'sshfence\nshell(/opt/hadoop/bin/power-off.sh $target_host)' };
const SIZES = ['80x24', '100x30', '140x40'].map((size) => size.split('x').map(Number));
const STATES = ['active', 'standby', 'leader', 'follower', 'looking', 'standalone'];

function production(seed, changes) {
  const drawn = drawProduction(seed);
  return { ...drawn, files: 0, settings: { ...drawn.settings, ...FENCING }, ...changes };
}

/** The scene, and what the simulator's processes and logs show. */
class Witness {
  screen = new SimScreen();
  truth = new Truth();

  constructor(seed) {
    const { below } = diceOf(seed, 7);
    this.sizes = [...SIZES, ...Array.from({ length: 4 }, () => [60 + below(140), 18 + below(42)])];
  }

  get roles() {
    return this.truth.roles(this.arena);
  }

  *screens() {
    for (const [width, height] of this.sizes)
      yield { width, height, text: this.screen.text({ size: { width, height } }) };
  }
}

/** Each state is true. From 80x24 on, no NameNode, ZKFC or dead member of a quorum is missing. */
function judgeRoles({ text, width, height }, { arena, roles }) {
  const words = roleWordsOf(text, arena.map);
  for (const { id, kind, process, state } of roles) {
    const word = words.get(id)?.toLowerCase();
    const isNeeded = kind === 'namenode' || kind === 'zkfc' || (kind !== 'datanode' && process !== 'running');
    if (isNeeded && width >= 80 && height >= 24) expect(word, `${id}\n${text}`).toBeDefined();
    if (word === undefined) continue;
    const [stated] = word.replace('observer', 'standby').split(/[ ,]/);
    if (word === 'not healthy') expect(process === 'running' && state !== 'looking', `${id}\n${text}`).toBe(false);
    else expect(/^(dead|aborted)/.test(word), `${id}\n${text}`).toBe(process === 'down');
    if (STATES.includes(stated)) expect(stated, `${id}\n${text}`).toBe(state);
  }
}

function judgeQuorums({ text, width, height }, { roles }) {
  if (text.includes('┌') || width < 80 || height < 24) return;
  for (const [label, kind] of [
    ['Journal', 'journalnode'],
    ['ZooKeeper', 'zookeeper'],
  ]) {
    const members = roles.filter((role) => role.kind === kind);
    const up = members.filter(({ process }) => process === 'running').length;
    const quorum = 2 * up > members.length ? 'quorum' : 'no quorum';
    expect(text).toMatch(new RegExp(`^ ${label} +${up}/${members.length} up, ${quorum}(?! unknown)`, 'm'));
  }
}

function judgeStates(screen, witness) {
  judgeSpace(screen, witness.arena.map);
  judgeRoles(screen, witness);
  judgeQuorums(screen, witness);
}

/** From 80x24 on, the fence is on screen, and so is the lock unless a single row of cards has no line for it. */
function judge(witness, lock, fence) {
  for (const screen of witness.screens()) {
    const { text, width, height } = screen;
    judgeStates(screen, witness);
    if (width < 80 || height < 24) continue;
    const isOneRow = roleRowsOf(text).filter((row) => row.startsWith('┌')).length === 1;
    if (!isOneRow || text.includes(', breadcrumb ')) expect(text).toContain(lock);
    const fences = [...roleWordsOf(text, witness.arena.map)].filter(([, word]) => word.startsWith('fencing'));
    expect(fences, text).toEqual(fence ? [[fence.by, expect.toBeOneOf(['fencing', `fencing ${fence.target}`])]] : []);
  }
}

/** Healthy, during a fence, after the failover, and without each quorum. `more` adds checks for a stage. */
function rehearse(seed, options, more = {}) {
  const witness = new Witness(seed);
  const { screen, truth } = witness;
  const work = async ({ arena, pass }) => {
    witness.arena = arena;
    const until = async (holds) => {
      for (let left = 600; !holds(); left--) {
        if (left === 0) expect.unreachable(screen.text());
        await pass(500);
      }
    };
    const mapped = (id) => mappedRoles(arena.map).find((role) => role.id === id);
    const active = () => mapped(witness.roles.find(({ state }) => state === 'active')?.id);
    const locks = (lock, breadcrumb) => `lock ${lock}, breadcrumb ${breadcrumb}`;
    const stage = (name, ...stated) => {
      judge(witness, ...stated);
      more[name]?.(screen.text());
    };
    await screen.watch(arena);
    await pass(5000);
    const old = active();
    stage('healthy', locks(old.nameNodeId, old.nameNodeId));

    await arena.losePower([old.host]);
    await until(() => truth.attempting.size > 0);
    await pass(2000);
    const fencer = mapped([...truth.attempting][0]);
    stage('fencing', locks(fencer.nameNodeId, old.nameNodeId), { by: fencer.id, target: old.nameNodeId });
    judgeSelection(screen.scene, [SIZES[0], witness.sizes.at(-1)]);

    await until(active);
    await pass(5000);
    const { nameNodeId } = active();
    stage('failedOver', locks(nameNodeId, nameNodeId));

    for (const kind of ['journalnode', 'zookeeper']) {
      const running = witness.roles.filter((role) => role.kind === kind && role.process === 'running');
      const count = mappedRoles(arena.map).filter((role) => role.kind === kind).length;
      await arena.kill(running.slice(count >> 1).map(({ id }) => mapped(id)));
      await pass(4000);
      for (const each of witness.screens()) judgeStates(each, witness);
      if (kind === 'zookeeper' && !screen.text().includes('┌'))
        expect(screen.text()).toContain(locks('unknown', 'unknown'));
      more[kind]?.(screen.text());
    }
    screen.stopProbing();
  };
  return inCase(seed, work, { listeners: [screen, truth], fencing: { unknownExitCode: 0 }, ...options });
}

test('nine hosts at 80x24 show all roles, full host names, the lock, the breadcrumb and the fence', () => {
  const counts = { nameNodes: 3, observers: 1, journalNodes: 5, zookeepers: 5, dataNodes: 1 };
  const settings = { ...FENCING, 'dfs.ha.automatic-failover.enabled': 'true' };
  const shape = production(1, { vendor: 'ambari', layout: 'quorums', styles: ['fullNames'], settings, ...counts });
  const isWhole = (text) => {
    const roles = roleRowsOf(text).join('\n');
    expect(new Set(roles.match(/\b(nn|zkfc|jn|zk|dn)\d\b/g)).size, text).toBe(17);
    expect(roles).toMatch(/^.nn3 observer .* hdp-namenode03\.dc1\.example\.net$/m);
    expect(text).toMatch(/─ Timeline.*\n +nn1 .*\n +nn2 /);
  };
  const fencing = (text) => {
    isWhole(text);
    expect(text).toContain('zkfc2 ◆ fencing nn1');
    expect(text).toMatch(/zkfc2 is waiting for sshfence to fence nn1: \d+ s left/);
  };
  return rehearse(1, { shape }, { healthy: isWhole, fencing, failedOver: isWhole, journalnode: isWhole });
});

test('the default cluster keeps its cards, and has the breadcrumb during a fence', () =>
  rehearse(
    2,
    { shape: { ...DEFAULT_SHAPE, files: 0, settings: FENCING } },
    { fencing: (text) => expect(text).toMatch(/┌ m1 [\s\S]*◆ fencing nn1[\s\S]*lock nn2, breadcrumb nn1/) },
  ));

// In seed 6, a ZKFC fences while there is no room for the states.
test.for(isExtended ? seedsOf(1, 12) : [...seedsOf(1, 3), 6])(
  'a drawn cluster fits drawn terminals: seed %i',
  (seed) => {
    const drawn = production(FIRST_PRODUCTION_SEED + seed);
    // EMR's files have five addresses for each group of hosts.
    const dataNodes = diceOf(seed, 8).pick(drawn.vendor === 'emr' ? [1, 5] : [1, 3, 6, 22]);
    return rehearse(seed, { shape: { ...drawn, dataNodes } });
  },
);
