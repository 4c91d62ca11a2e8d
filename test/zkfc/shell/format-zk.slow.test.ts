/** `hdfs zkfc -formatZK` on znodes that already exist. */
import { expect, test } from 'vitest';
import { formatZk } from '../../../src/zkfc/format-zk.js';
import { parseAcls } from '../../../src/zkfc/zookeeper-security.js';
import { LoneZkfc } from './lone-zkfc.js';

const OPEN = 'world:anyone:rwcda';
const FORCE = { force: true, nonInteractive: true, confirm: () => Promise.resolve(false) };

async function withRootAcl(acl: string, settings = {}) {
  const lab = await LoneZkfc.formatted(settings);
  await lab.settle(lab.session.setAcl('/hadoop-ha', parseAcls(acl)));
  return lab;
}
const format = (lab: LoneZkfc, options = FORCE) => lab.settle(formatZk(lab.process.host, lab.config, options));

test.each([
  [`${OPEN},ip:127.0.1.9:r`, `ip:127.0.1.9:r,${OPEN}`, 0],
  [`${OPEN},ip:127.0.1.9:r`, OPEN, 1],
  [OPEN, `${OPEN},ip:127.0.1.9:r`, 1],
  [`${OPEN},ip:127.0.1.9:r`, `${OPEN},ip:127.0.1.9:rw`, 1],
  [`${OPEN},digest:a:b:r`, `${OPEN},digest:a:c:r`, 1],
])("an ancestor's ACL %s, with %s configured, is written %i times", async (present, configured, writes) => {
  const lab = await withRootAcl(present, { 'ha.zookeeper.acl': configured });
  expect(await format(lab)).toBe(0);
  const { acl, stat } = await lab.settle(lab.session.getAcl('/hadoop-ha'));
  expect([acl, stat.aversion]).toEqual([parseAcls(writes === 0 ? present : configured), 1 + writes]);
});

test('an ancestor whose ACL cannot be changed fails the format', async () => {
  await expect(format(await withRootAcl('world:anyone:rwcd'))).rejects.toMatchObject({
    code: 'ZOOKEEPER_FAILED',
    message: "Couldn't set ACLs on parent ZNode: /hadoop-ha: KeeperErrorCode = NoAuth for /hadoop-ha",
    cause: { code: 'NoAuth' },
  });
});

test('an ACL that ZooKeeper rejects is not blamed on missing credentials', async () => {
  const lab = await LoneZkfc.formatted({ 'ha.zookeeper.acl': 'nonesuch:x:r' });
  await expect(format(lab)).rejects.toMatchObject({ cause: { code: 'InvalidACL' }, remedy: undefined });
});

test('a parent znode that cannot be deleted gives exit code 1', async () => {
  const lab = await withRootAcl('world:anyone:rwca');
  expect(await format(lab)).toBe(1);
  expect(lab.log.at(-1)).toMatch(/^error Unable to clear zk parent znode: .* \/hadoop-ha\/ns: .*NoAuth/);
});

test("a confirmed format warns and logs in Apache's words, and closes its session", async () => {
  const lab = await LoneZkfc.formatted();
  const confirm = async (warning: string) => lab.log.push(warning) > 0;
  await format(lab, { force: false, nonInteractive: false, confirm });
  expect(lab.log).toEqual(
    expect.arrayContaining([
      'info Failover controller configured for NameNode NameNode at m1/127.0.1.1:9000',
      expect.stringMatching(
        /^={47}\n.*\nWARNING: .* all HDFS services and\nfailover controllers are stopped!\n={47}$/s,
      ),
      'info Recursively deleting /hadoop-ha/ns from ZK...',
      'info Successfully deleted /hadoop-ha/ns from ZK.',
      'info Successfully created /hadoop-ha/ns in ZK.',
    ]),
  );
  await lab.pass(100);
  expect(lab.world.machine('m1').stack.streams.size).toBe(0);
});
