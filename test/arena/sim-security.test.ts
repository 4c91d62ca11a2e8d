/** A cluster whose ZooKeeper takes nobody without a password: ZKFCs and observers have it from the JAAS file. */
import { cpSync, mkdtempSync, appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openSimArena, runInSim } from '../../src/arena/sim.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { sleep } from '../../src/host/host.js';

test('SASL is demanded of clients: the lock is held, seen, and changes hands', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-sasl-'));
  cpSync('configs/book', directory, { recursive: true });
  const provider = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
  appendFileSync(join(directory, 'zoo.cfg'), `\nauthProvider.1=${provider}\nsessionRequireClientSASLAuth=true\n`);
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  const jaas = join(directory, 'jaas.conf');
  writeFileSync(jaas, `Server { ${module} user_hdfs="pw"; };\nClient { ${module} username="hdfs" password="pw"; };\n`);
  const flag = `-Djava.security.auth.login.config=${jaas}`;
  writeFileSync(join(directory, 'java.env'), `SERVER_JVMFLAGS=${flag}\n`);
  writeFileSync(join(directory, 'hadoop-env.sh'), `export HDFS_ZKFC_OPTS=${flag}\n`);

  const arena = await openSimArena({ drafted: await draftPlan(directory), seed: 1 });
  await runInSim(arena, async () => {
    const [active] = await arena.resolve(['active']);
    expect((await arena.observe()).lockHolder?.id).toBe(active!.id);
    await arena.kill([active!]);
    const { clock } = arena.client('waiting');
    await sleep(clock, 60_000);
    const [next] = await arena.resolve(['active']);
    expect(next!.id).not.toBe(active!.id);
    expect((await arena.observe()).lockHolder?.id).toBe(next!.id);
  });
  await arena.close();
  rmSync(directory, { recursive: true, force: true });
});
