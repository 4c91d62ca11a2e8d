/** A rehearsal reports the commands of the JSON. The generated runs have every runbook. */
import { expect, test } from 'vitest';
import { rehearse } from '../../src/api/rehearse.js';
import { rehearseRunbook } from '../../src/index.js';
import { readRunbook } from '../../src/runbook/file.js';
import { SECTIONS } from '../../src/runbook/runbook.js';
import { LIMIT_MS, topologyFor } from './clusters.js';

const SAMPLE = ['restore-formatted-namenode', 'rolling-restart', 'resync-zookeeper'];

test.each(SAMPLE)('%s restores service and loses nothing', { timeout: LIMIT_MS }, async (id) => {
  const { verdict, reason, steps, drill } = await rehearseRunbook(id, { topology: topologyFor(id) });
  expect({ verdict, reason }).toEqual({ verdict: 'passed', reason: undefined });
  expect(drill.client).toMatchObject({ readBack: true, lostCount: 0, outageOpen: false });
  expect(drill.steps).toHaveLength(steps.length);
  const { runbook } = readRunbook(id);
  for (const section of SECTIONS) {
    const run = steps
      .filter(({ part }) => part === section)
      .flatMap(({ text }) => /^\S+\$ (.*)/s.exec(text)?.[1] ?? []);
    const commandsOf = (kind) =>
      runbook[section].flatMap((step) =>
        step.kind === kind && !step.byHand
          ? step.commands.flatMap(({ command, byHand }) => (byHand ? [] : command))
          : [],
      );
    const always = [...commandsOf('commands'), ...runbook[section].flatMap((step) => step.condition ?? [])];
    expect(always.filter((command) => !run.includes(command))).toEqual([]);
    expect(run.filter((command) => ![...always, ...commandsOf('conditional')].includes(command))).toEqual([]);
  }
});

test.each(['add-namenode', 'change-rpc-address'])('%s passes where hosts share an address', async (id) => {
  const env = { ...process.env, HALAB_ONE_ADDRESS: '1' };
  const { verdict, reason } = await rehearseRunbook(id, { topology: topologyFor(id), env });
  expect({ verdict, reason }).toEqual({ verdict: 'passed', reason: undefined });
});

test('a JournalNode cannot be moved between hosts that share an address', async () => {
  const options = { topology: topologyFor('move-journalnode'), env: { ...process.env, HALAB_ONE_ADDRESS: '1' } };
  await expect(rehearseRunbook('move-journalnode', options)).rejects.toMatchObject({ code: 'UNSUPPORTED' });
});

// `predict` cites the runbook for this change, which its own rehearsal does not make.
test('reset-election applies a first ACL', { timeout: LIMIT_MS }, async () => {
  const file = readRunbook('reset-election');
  const settings = {
    'ha.zookeeper.auth': 'digest:hauser:hapass',
    'ha.zookeeper.acl': 'digest:hauser:n6ELNiw2qUglLXQsh8dTVmN2kW8=:rwcda',
  };
  const cause = [{ ...file.scenario.cause.find(({ kind }) => kind === 'configure'), settings }];
  const changed = { ...file, scenario: { ...file.scenario, cause } };
  const { verdict, reason } = await rehearse(changed, { topology: topologyFor('reset-election') });
  expect({ verdict, reason }).toEqual({ verdict: 'passed', reason: undefined });
});
