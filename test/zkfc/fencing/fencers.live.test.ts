/** The shell fencer with real commands: their environment, and what counts as success. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { haTargetFrom, zkfcConfigFrom } from '../../../src/zkfc/config.js';
import { fence, hostWith, nn1, nn2 } from './fixture.js';

const shell = (command: string): string => `org.apache.hadoop.ha.ShellCommandFencer(${command})`;

let directory: string | undefined;
const scratch = (): string => (directory ??= mkdtempSync(join(tmpdir(), 'fence-')));
afterEach(() => {
  if (directory !== undefined) rmSync(directory, { recursive: true });
  directory = undefined;
});

describe('shell', () => {
  test('exit code 0 is success; output is logged, errors as warnings, under a short name', async () => {
    const { host, log } = hostWith();
    expect(await fence(host, 'shell(echo out; echo err >&2; echo more)')).toBe(
      'org.apache.hadoop.ha.ShellCommandFencer(echo <redacted>; echo <redacted> >&2; echo <redacted>)',
    );
    expect(log).toContain('info echo <re...redacted>: out');
    expect(log).toContain('warn echo <re...redacted>: err');
  });

  test('any other exit code is none, also that of a command in the middle', async () => {
    const { host } = hostWith();
    expect(await fence(host, 'shell(exit 3)')).toBeUndefined();
    expect(await fence(host, 'shell(false; true)')).toBeUndefined();
  });

  test('a script alone, with or without a line that names its shell; one that is not there is told of', async () => {
    const { host, log } = hostWith();
    const script = join(scratch(), 'fence.sh');
    for (const first of ['', '#!/bin/sh\n']) {
      writeFileSync(script, `${first}echo "for $target_host"\n`, { mode: 0o755 });
      expect(await fence(host, `shell(${script})`)).toBe(shell(script));
    }
    expect(log.filter((line) => line.endsWith(': for m1'))).toHaveLength(2);
    expect(await fence(host, 'shell(/no/such/script)')).toBeUndefined();
    expect(log.some((line) => line.startsWith('warn') && line.endsWith('No such file or directory'))).toBe(true);
  });

  test('the environment holds the configuration with underscores, and the target', async () => {
    const { host } = hostWith();
    const file = join(scratch(), 'env');
    await fence(host, `shell(env > ${file})`);
    const env = readFileSync(file, 'utf8').split('\n');
    expect(env).toEqual(
      expect.arrayContaining([
        'target_host=m1',
        'target_port=9000',
        'target_address=m1/127.0.1.1:9000',
        'target_nameserviceid=hdfs-cluster',
        'target_namenodeid=nn1',
        'dfs_nameservices=hdfs-cluster',
        'dfs_namenode_rpc-address_hdfs-cluster_nn2=m2:9000',
        'hadoop_http_staticuser_user=root',
        // The target's own value of what may be set for each NameNode.
        'dfs_namenode_name_dir=/data/of/nn1',
        'dfs_nameservice_id=hdfs-cluster',
        'dfs_ha_namenode_id=nn1',
        'fs_defaultFS=hdfs://m1:9000',
        // Hadoop's defaults, as they are written.
        'dfs_namenode_edits_dir=${dfs.namenode.name.dir}',
        'io_file_buffer_size=4096',
        'hadoop_security_service_user_name_key=',
      ]),
    );
    expect(env.some((line) => line.startsWith('source_'))).toBe(false);
  });

  test('in a ZKFC, what its own NameNode has and the target has not stands there, too', async () => {
    const own = configurationOf({
      'dfs.nameservices': 'ns',
      'dfs.ha.namenodes.ns': 'nn1,nn2',
      'dfs.namenode.rpc-address.ns.nn1': 'm1:9000',
      'dfs.namenode.rpc-address.ns.nn2': 'm2:9000',
      'dfs.namenode.http-address.ns.nn2': 'm2:50070',
      'dfs.namenode.name.dir.ns': '/data/of/both',
    });
    const { others } = zkfcConfigFrom(own, { nameserviceId: 'ns', nameNodeId: 'nn2' });
    const env = others[0]!.environment();
    expect(env['dfs_namenode_http-address']).toBe('m2:50070');
    expect(env['dfs_namenode_name_dir']).toBe('/data/of/both');
    expect(env['dfs_namenode_rpc-address']).toBe('m1:9000');
    expect(env['dfs_ha_namenode_id']).toBe('nn1');
  });

  test('a value with lines, quotes and equal signs arrives as it is', async () => {
    const value = ' a "b" $c\n  d=e\t';
    const target = haTargetFrom(
      configurationOf({ 'dfs.nameservices': 'ns', 'dfs.namenode.rpc-address.ns.nn1': 'm1:9000', 'lab.value': value }),
      'ns',
      'nn1',
    );
    const file = join(scratch(), 'value');
    const method = await fence(hostWith().host, `shell(printf %s "$lab_value" > ${file})`, { ...nn1, target });
    expect(method).toBe(shell(`printf <redacted> "$lab_value" > ${file}`));
    expect(readFileSync(file, 'utf8')).toBe(value);
  });

  test('its input is closed: a script that reads does not hang', async () => {
    const { host } = hostWith();
    expect(await fence(host, 'shell(! read -r line)')).toBe(shell('! read -r <redacted>'));
  });

  test(
    'in a failover by hand: first on the target, then on the source, each with its prefix ' + 'and its command',
    async () => {
      const { host } = hostWith();
      const file = join(scratch(), 'who');
      const commands = `echo "target $target_namenodeid" >> ${file},echo "source $source_namenodeid" >> ${file}`;
      const method = await fence(
        host,
        `shell(${commands})`,
        { ...nn1, transitionTo: 'STANDBY' },
        { ...nn2, transitionTo: 'ACTIVE' },
      );
      expect(method).toBe(shell(`echo <redacted> >> <redacted>,<redacted> <redacted> >> ${file}`));
      expect(readFileSync(file, 'utf8')).toBe('target nn2\nsource nn1\n');
    },
  );

  test('in a failover by hand: a target that cannot be fenced spares the source', async () => {
    const { host, log } = hostWith();
    const file = join(scratch(), 'who');
    expect(
      await fence(
        host,
        `shell(false,touch ${file})`,
        { ...nn1, transitionTo: 'STANDBY' },
        { ...nn2, transitionTo: 'ACTIVE' },
      ),
    ).toBeUndefined();
    expect(log).toContain('error ====== Fencing on target failed, skipping fencing on source ======');
    expect(() => readFileSync(file)).toThrow();
  });
});
