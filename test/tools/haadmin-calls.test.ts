/**
 * `hdfs haadmin` against scripted NameNodes: the calls that it makes, how long it waits, and how it finds its own
 * nameservice. Hosts m1 to m3 are in a lab; `far` has an address outside the loopback network.
 */
import { hostname } from 'node:os';
import { describe, expect, test } from 'vitest';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { runHaadmin } from '../../src/tools/hadoop/haadmin/haadmin.js';
import { parseFlags } from '../../src/tools/hadoop/haadmin/options.js';
import { thisMachine } from '../../src/tools/hadoop/haadmin/this-machine.js';
import { HAServiceStateProto } from '../../src/wire/hadoop/gen/ha-service-protocol.js';
import { haServiceProtocol } from '../../src/wire/hadoop/protocols/ha-service.js';
import { zkfcProtocol } from '../../src/wire/hadoop/protocols/zkfc.js';
import { bindProtocol, createRpcServer } from '../../src/wire/hadoop/rpc/server.js';
import { simulated } from '../ground.js';

const ADDRESSES = { m1: '127.0.1.1', m2: '127.0.1.2', m3: '127.0.1.3', far: '192.0.2.1' };

/** The settings of nameservices, given as the hosts of their NameNodes nn1, nn2 and so on. */
const nameservices = (hostsByName) => ({
  'dfs.nameservices': Object.keys(hostsByName).join(),
  ...Object.fromEntries(
    Object.entries(hostsByName).flatMap(([name, hosts]) => [
      [`dfs.ha.namenodes.${name}`, hosts.map((_, index) => `nn${index + 1}`).join()],
      ...hosts.flatMap((host, index) => (host ? [[`dfs.namenode.rpc-address.${name}.nn${index + 1}`, host]] : [])),
    ]),
  ),
});
const PAIR = nameservices({ ns: ['m1:9000', 'm2:9000'] });
const AUTOMATIC = { ...PAIR, 'dfs.ha.automatic-failover.enabled': 'true', 'dfs.ha.zkfc.port': '9000' };

/**
 * Runs haadmin on m3. Port 9000 of every host is a standby NameNode and its ZKFC. `delays` has the time that a method
 * takes, in milliseconds.
 */
const haadmin = (line, { settings = PAIR, delays = {}, ...options } = {}) =>
  simulated(async (ground) => {
    const result = { stdout: '', stderr: '', calls: [], log: [] };
    for (const [name, address] of Object.entries(ADDRESSES)) {
      const host = ground.host(name, address);
      const handler = (method) => (_request, call) => {
        result.calls.push(`${call.user} ${method} ${name}`);
        host.clock.after(delays[method] ?? 0, () => call.reply({ state: HAServiceStateProto.STANDBY }));
      };
      const protocols = [haServiceProtocol, zkfcProtocol].map((spec) =>
        bindProtocol(spec, Object.fromEntries(Object.keys(spec.methods).map((method) => [method, handler(method)]))),
      );
      result[name] = await createRpcServer(host, { host: name, port: 9000 }, { protocols });
    }
    const logAt = (level) => (message) => result.log.push(`${level} ${message}`);
    const host = { ...ground.host('client', ADDRESSES.m3), log: { warn: logAt('WARN'), error: logAt('ERROR') } };
    const io = {
      out: (text) => (result.stdout += text),
      err: (text) => (result.stderr += text),
      lines: { next: async () => options.answer },
    };
    const beganMs = host.clock.nowMs();
    const exitCode = await runHaadmin(host, configurationOf(settings), line.split(' '), io, options);
    const seconds = Math.round((host.clock.nowMs() - beganMs) / 1000);
    await ground.pass(100);
    return { ...result, exitCode, seconds, openConnections: result.m1.openConnections };
  });

test.each([
  ['nn1 -force nn2 --force', ['nn1', 'nn2'], 2],
  ['--force -- --force -- -x', ['--force', '--', '-x'], 1],
  ['- nn-1', ['-', 'nn-1'], 0],
])('the words "%s" are split into arguments and flags', (line, args, flagCount) => {
  expect(parseFlags(['force'], line.split(' '))).toEqual({
    args,
    flagCount,
    flags: new Set(flagCount ? ['force'] : []),
  });
});

test('the real machine has its host name and a loopback address', () => {
  expect(thisMachine().name).toBe(hostname());
  expect(thisMachine().addresses()).toContain('127.0.0.1');
});

test('calls are made as the given user, and connections are closed at the end', async () => {
  expect(await haadmin('-transitionToActive nn1', { user: 'alice' })).toMatchObject({
    exitCode: 0,
    calls: ['alice getServiceStatus m2', 'alice transitionToActive m1'],
    openConnections: 0,
  });
});

describe('timeouts', () => {
  test.each([
    ['-transitionToActive nn1', 'getServiceStatus', PAIR, { exitCode: 255, seconds: 5, calls: { length: 1 } }],
    ['-transitionToActive nn1', 'transitionToActive', PAIR, { exitCode: 0, seconds: 100 }],
    ['-getAllServiceState', 'getServiceStatus', PAIR, { exitCode: 0, seconds: 40 }],
    ['-failover nn1 nn2', 'gracefulFailover', AUTOMATIC, { exitCode: 255, seconds: 60 }],
  ])('%s, if %s takes 100 seconds', async (line, method, settings, expected) => {
    expect(await haadmin(line, { settings, delays: { [method]: 100_000 } })).toMatchObject(expected);
  });
});

describe('a refused connection', () => {
  const settings = nameservices({ ns: ['m1:1', 'm2:1'] });

  test.each(['-getServiceState nn1', '-checkHealth nn1', '-transitionToStandby nn1'])(
    'is retried once by %s, which logs the retry unless it is quiet',
    async (line) => {
      const retries = async (quiet) => (await haadmin(line, { settings, quiet })).stderr.match(/ INFO .*\n/g);
      expect(await retries(false)).toEqual([
        expect.stringContaining('Retrying connect to server: m1/127.0.1.1:1. Already tried 0 time(s)'),
      ]);
      expect(await retries(true)).toBeNull();
    },
  );

  const machine = { name: 'm2', addresses: () => [] };
  test.each([
    ['a host of the lab', { hostName: 'm3' }, 'm3/127.0.1.3'],
    ["a host that uses another's configuration", { hostName: 'm3', confHost: 'm1' }, 'm3/127.0.1.3'],
    ['the machine', { machine }, 'm2/127.0.1.2'],
    ['a machine outside the lab, without a lookup of its name', { machine, confHost: 'm1' }, 'm2/127.0.0.1'],
    ['a host whose name does not resolve', { hostName: 'unknown' }, 'unknown/127.0.0.1'],
    ['localhost by default', {}, 'localhost/127.0.0.1'],
  ])('names as its origin %s', async (_name, options, origin) => {
    const { stderr } = await haadmin('-checkHealth nn1', { settings, ...options });
    expect(stderr).toContain(`Operation failed: Call From ${origin} to m1:1 failed`);
  });
});

describe('without -ns, -getAllServiceState', () => {
  const federation = (a, b, more = {}) => ({ ...nameservices({ a, b }), ...more });
  const NONE = 'Failed to get service IDs\n';
  const SEVERAL =
    "Illegal argument: Configuration has multiple addresses that match local node's address. " +
    'Please configure the system with dfs.nameservice.id and dfs.ha.namenode.id\n';
  const NEEDS_NS = /^Illegal argument: Unable to determine the name service ID/;
  const machine = { name: 'far', addresses: () => [ADDRESSES.far] };

  test('uses the only nameservice, wherever its NameNodes are', async () => {
    const { stdout } = await haadmin('-getAllServiceState', { settings: nameservices({ ns: ['far:9000'] }) });
    expect(stdout).toMatch(/^far:9000 +standby +\n$/);
  });

  // Hadoop takes the ids from the local nameservice, but resolves an id only if there is one nameservice or -ns.
  test.each([
    ['no local NameNode', federation(['far:1', 'unknown:1'], [undefined]), {}, NONE],
    ['a loopback address', federation(['far:1'], ['m1:1']), {}, NEEDS_NS],
    ['two loopback addresses', federation(['m2:1'], ['m1:1']), {}, SEVERAL],
    ["the machine's address and a loopback address", federation(['far:1'], ['m1:1']), { machine }, SEVERAL],
    ['a NameNode on this host of a lab', federation(['m2:1'], ['m1:1']), { hostName: 'm1' }, NEEDS_NS],
    ['no NameNode on this host of a lab', federation(['m2:1'], ['m1:1']), { hostName: 'm3' }, NONE],
    ['dfs.nameservice.id', federation(['m2:1'], ['m1:1'], { 'dfs.nameservice.id': 'c' }), {}, NONE],
    ['dfs.ha.namenode.id', federation(['m2:1', 'm3:1'], ['m1:1'], { 'dfs.ha.namenode.id': 'nn2' }), {}, NEEDS_NS],
    ['an address without a port', federation(['m2'], ['m1:1']), {}, /given: dfs.namenode.rpc-address.a.nn1/],
  ])('in a federation with %s', async (_name, settings, options, stderr) => {
    expect(await haadmin('-getAllServiceState', { settings, ...options })).toMatchObject({
      exitCode: 255,
      stderr: typeof stderr === 'string' ? stderr : expect.stringMatching(stderr),
    });
  });
});

test('-failover accepts all three of its flags at once', async () => {
  const { stderr } = await haadmin('-failover --forcefence --forceactive --forcemanual nn1 nn2', { answer: 'y' });
  expect(stderr).toMatch(/\(Y or N\) Illegal argument: failover requires a fencer\n$/);
});

test.each([
  ['y', 0, /^WARN Proceeding with manual HA state management .* is enabled for NameNode at m1\/127.0.1.1:9000$/],
  ['n', 255, /^ERROR Aborted$/],
])('the answer %s to --forcemanual is logged', async (answer, exitCode, line) => {
  expect(await haadmin('-transitionToStandby --forcemanual nn1', { settings: AUTOMATIC, answer })).toMatchObject({
    exitCode,
    log: [expect.stringMatching(line)],
  });
});
