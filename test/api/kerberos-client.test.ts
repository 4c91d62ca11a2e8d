import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { clientEnvironment } from '../../src/api/client-environment.js';
import { ensureRealm } from '../../src/cluster/kerberos/realm.js';
import { kerberosEnvironment } from '../../src/cluster/plan/kerberos.js';
import { credentialsIn, renderClient } from '../../src/cluster/plan/render.js';
import { kerberosFiles } from '../../src/cluster/state/state-dir.js';
import { kerberizedLab } from '../cluster/kerberos/fixture.js';
import { put, Sandbox } from '../cluster/sandbox-fixture.js';

async function labWithTicket(box = new Sandbox()) {
  const { lab, described } = await kerberizedLab(box);
  ensureRealm(lab, []);
  put(kerberosFiles(lab.dir).ticketCache, 'a ticket of HALAB.TEST');
  const out = join(box.home, 'out');
  return { lab, described, out, render: (directory = out) => renderClient(lab, described, directory) };
}

describe('the client files of a Kerberized lab', () => {
  test("name the lab's KDC, and include credentials that only their owner can read", async () => {
    const { lab, out, render } = await labWithTicket();
    const { config, keytab, ticketCache } = credentialsIn(out);
    expect(render()).toEqual(expect.arrayContaining([config, keytab, ticketCache]));
    expect(readFileSync(config, 'utf8')).toContain(`kdc = ${lab.plan.hosts.at(-1).address}:10088\n`);
    expect(readFileSync(keytab, 'latin1')).toMatch(/HALAB\.TEST..hdfs/s);
    expect(readFileSync(keytab, 'latin1')).not.toMatch(/krbtgt|HTTP/);
    expect([keytab, ticketCache].map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o600]);
  });

  test("name none of the user's principals, keytabs, tickets and tokens", async () => {
    const box = new Sandbox();
    box.set('dfs.namenode.kerberos.principal.hdfs-cluster.nn1', 'nn/_HOST@REAL');
    box.set('dfs.namenode.kerberos.principal.pattern', '*@REAL');
    box.set('dfs.namenode.keytab.file', '/REAL');
    box.set('hadoop.security.kerberos.ticket.cache.path', '/REAL');
    box.set('hadoop.token.files', '/REAL');
    const files = (await labWithTicket(box)).render().filter((file) => file.endsWith('.xml'));
    const text = files.map((file) => readFileSync(file, 'utf8')).join('');
    expect(text).not.toContain('REAL');
    expect(text).toMatch(/hadoop.security.authentication<\/name>\s*<value>kerberos</);
  });

  test('are written again with the newest ticket', async () => {
    const { lab, out, render } = await labWithTicket();
    const first = render();
    put(kerberosFiles(lab.dir).ticketCache, 'a later ticket of HALAB.TEST');
    expect(render()).toEqual(first);
    expect(readFileSync(credentialsIn(out).ticketCache, 'utf8')).toContain('later');
  });

  const NAMES = ['krb5.conf', 'halab.keytab', 'halab.ccache'];

  test.each(NAMES)("are not written beside the user's own %s", async (name) => {
    const { out, render } = await labWithTicket();
    const mine = put(join(out, name), 'mine, with HALAB.TEST');
    expect(render).toThrow(`${mine} already exists`);
    expect(readdirSync(out)).toEqual([name]);
    expect(readFileSync(mine, 'utf8')).toBe('mine, with HALAB.TEST');
  });

  test.each(NAMES)('do not overwrite a %s that the user has replaced', async (name) => {
    const { out, render } = await labWithTicket();
    render();
    const mine = put(join(out, name));
    expect(render).toThrow(`${mine} already exists`);
    expect(readFileSync(mine, 'utf8')).toBe('mine');
  });

  test.each(NAMES)('are not written through a dangling link named %s', async (name) => {
    const { out, render } = await labWithTicket();
    const target = join(mkdtempSync(join(tmpdir(), 'halab-link-')), 'target');
    mkdirSync(out);
    symlinkSync(target, join(out, name));
    expect(render).toThrow('already exists');
    expect(existsSync(target)).toBe(false);
  });

  test('are refused in a directory that KRB5_CONFIG cannot name', async () => {
    const { out, render } = await labWithTicket();
    expect(() => render(`${out}:2`)).toThrow('contains a colon');
    expect(existsSync(`${out}:2`)).toBe(false);
  });
});

describe("a client's variables", () => {
  test("lead to the lab's files, and to none of the user's", async () => {
    const { lab, described } = await labWithTicket();
    const files = ['KRB5_CONFIG', 'KRB5CCNAME', 'KRB5_KTNAME', 'KRB5_CLIENT_KTNAME', 'KRB5KEYTAB', 'KRB5PRINCIPAL'];
    const env = clientEnvironment(lab, described, {
      ...Object.fromEntries([...files, 'HADOOP_TOKEN_FILE_LOCATION', 'HADOOP_TOKEN'].map((name) => [name, '/REAL'])),
      JAVA_TOOL_OPTIONS: '-Djava.security.krb5.realm=REAL -Xmx1g -Djava.security.krb5.kdc=REAL',
      JDK_JAVA_OPTIONS: '"-Djava.security.krb5.conf=/my REAL" -Da="b  c"',
      HADOOP_OPTS: "-Da=b -Djava.security.auth.login.config='/my REAL' -Dhadoop.token.files=/REAL",
    });
    expect(JSON.stringify(env)).not.toContain('REAL');
    const { config, keytab, ticketCache } = credentialsIn(env.HADOOP_CONF_DIR);
    expect(env).toMatchObject({
      KRB5_CONFIG: config,
      KRB5CCNAME: `FILE:${ticketCache}`,
      HALAB_KEYTAB: keytab,
      HALAB_PRINCIPAL: 'hdfs@HALAB.TEST',
      JAVA_TOOL_OPTIONS: `-Xmx1g -Djava.security.krb5.conf=${config}`,
      JDK_JAVA_OPTIONS: '-Da="b  c"',
      HADOOP_OPTS: '-Da=b',
    });
  });

  test.each([
    ['/a', '/a/krb5.conf'],
    ["/a b'c", `"/a b'c/krb5.conf"`],
    [`/a"b'c`, `"/a"'"'"b'c/krb5.conf"`],
  ])('quote %s for Java, and are the same when applied twice', (directory, quoted) => {
    const env = kerberosEnvironment(credentialsIn(directory), {});
    expect(env.JAVA_TOOL_OPTIONS).toBe(`-Djava.security.krb5.conf=${quoted}`);
    expect(env).not.toHaveProperty('KRB5KEYTAB');
    expect(kerberosEnvironment(credentialsIn(directory), env)).toEqual(env);
  });

  test("keep the user's Kerberos settings in a lab without Kerberos", async () => {
    const { lab, described } = await kerberizedLab(new Sandbox());
    const own = { KRB5_CONFIG: '/mine', HADOOP_OPTS: '-Djava.security.krb5.conf=/mine' };
    const env = clientEnvironment({ ...lab, plan: { ...lab.plan, kerberos: undefined } }, described, own);
    expect(env).toMatchObject(own);
    expect(readdirSync(env.HADOOP_CONF_DIR)).not.toContain('krb5.conf');
  });
});
