/**
 * A user's program that calls the whole API. It prints what it found as JSON, whose fields are recorded for each
 * release like those of a command. Values that must not change, such as error codes, are printed as field names.
 */
import { createRequire } from 'node:module';

const halab = createRequire(`${process.cwd()}/`)('halab');

/** The releases were recorded on Node 20, where this symbol had another description. */
const nameOf = (key) => (key === Symbol.asyncDispose ? 'Symbol(nodejs.asyncDispose)' : String(key));

/** Lists inherited members too, so that an object may become the instance of a class. */
function membersOf(object) {
  const members = {};
  for (let owner = object; owner !== Object.prototype && owner !== null; owner = Object.getPrototypeOf(owner))
    for (const key of Reflect.ownKeys(owner))
      if (key !== 'constructor' && key !== '__esModule') members[nameOf(key)] = { [typeof object[key]]: true };
  return members;
}

const failureOf = (promise) =>
  promise.then(
    () => ({ resolved: true }),
    (error) => ({ [error instanceof halab.LabError ? error.code : error.name]: error.message }),
  );

async function useLab(lab) {
  const found = { members: membersOf(lab), net: membersOf(lab.net), disk: membersOf(lab.disk) };
  found.endpoints = lab.endpoints;
  found.env = Object.fromEntries(Object.entries(lab.env).filter(([name]) => /^HA(LAB|DOOP)_/.test(name)));
  const wait = { timeout: '4m' };
  found.waitForActive = await lab.waitForActive(wait);
  found.check = await lab.check({ wait: '4m' });
  found.status = await lab.status();
  found.logs = await lab.logs('zk1');
  for await (const event of lab.events({ since: 0 })) {
    found.event = { [event.type]: event };
    if (event.type === 'BecameActive') break;
  }
  found.failover = await lab.failover(wait);
  found.killActive = await lab.killActive({ with: 'halab kill $HALAB_ACTIVE', on: 'client', rounds: 1, ...wait });

  // The faults affect only DataNodes, so that no result depends on a failover.
  const options = { for: '10m' };
  const faults = {
    cut: () => lab.net.cut('dn1', 'dn2', { oneWay: true }),
    isolate: () => lab.net.isolate('dn3', options),
    halves: () => lab.net.halves('dn1', ['dn2', 'dn3']),
    bridge: () => lab.net.bridge('dn1', 'dn2', { over: 'dn3' }),
    delay: () => lab.net.delay('dn1', 'dn2', '1ms', { jitter: 1 }),
    loss: () => lab.net.loss('dn1', 'dn2', 0.5),
    bandwidth: () => lab.net.bandwidth('dn1', 'dn2', 1000),
    refuse: () => lab.net.refuse('dn3', { from: 'dn1', port: 9866 }),
    halfOpen: () => lab.net.halfOpen('dn1', 'dn2'),
    unresolve: () => lab.net.unresolve('dn3', { from: 'dn1' }),
    slow: () => lab.disk.slow('dn3', 1, options),
    full: () => lab.disk.full('dn3'),
    readOnly: () => lab.disk.readOnly('dn3'),
    failSync: () => lab.disk.failSync('dn3'),
    loseUnsynced: () => lab.disk.loseUnsynced('dn3'),
    stepClock: () => lab.stepClock('dn3', 1000),
    inject: () => lab.inject({ type: 'slowDisk', on: ['dn3'], delayMs: 1 }),
    hold: () => lab.hold('safe-mode', options),
  };
  for (const [name, inject] of Object.entries(faults)) {
    const fault = await inject();
    found[name] = { [fault.fault.type]: fault };
    await lab.heal(fault);
  }
  for (const name of ['pause', 'resume', 'kill', 'start', 'restart', 'terminate'])
    found[name] = { [(await lab[name]('dn3')).join()]: true };
  found.wipe = await lab.disk.wipe('dn3');
  found.expire = await lab.expire('zkfc');
  found.unknownTarget = await failureOf(lab.kill('no-such-role'));
  found.readdress = await failureOf(lab.net.readdress('dn3'));
  found.badDuration = await failureOf(lab.disk.slow('dn1', 'soon'));
  return found;
}

const lab = await halab.startLab({ profile: 'fast', timeout: '4m' });
const used = await useLab(lab).finally(() => lab.stop());
const found = {
  exports: membersOf(halab),
  heldStates: Object.fromEntries(halab.HELD_STATES.map((state) => [state, true])),
  lab: used,
  stoppedLab: await failureOf(lab.status()),
  missingTopology: await failureOf(halab.startLab({ topology: 'no-such-file.yaml' })),
  runDrill: await halab.runDrill('kill-active', { sim: true, seed: 1 }),
  simulate: await halab.simulate({ scenarios: ['qjm'], runs: 1 }),
  predict: await halab.predict('configs/book', { failures: ['active-killed'], runs: 1, jobs: 1 }),
  explain: await halab.explain('logs'),
  runbooks: await halab.runbooks(),
  unknownRunbook: await failureOf(halab.rehearseRunbook('no-such-runbook')),
};
console.log(JSON.stringify(found, (_key, value) => (typeof value === 'bigint' ? { bigint: true } : value)));
