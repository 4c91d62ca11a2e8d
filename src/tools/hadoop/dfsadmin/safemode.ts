/** `hdfs dfsadmin -safemode`: asks each NameNode of a nameservice in turn, and stops at the first that fails. */
import { sleep } from '../../../host/host.js';
import { SafeModeActionProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import type { Admin } from './admin.js';
import { usageOf } from './usage.js';

const WAIT_MS = 5000;

const ACTIONS: Readonly<Record<string, SafeModeActionProto>> = {
  leave: SafeModeActionProto.SAFEMODE_LEAVE,
  enter: SafeModeActionProto.SAFEMODE_ENTER,
  get: SafeModeActionProto.SAFEMODE_GET,
  wait: SafeModeActionProto.SAFEMODE_GET,
  forceexit: SafeModeActionProto.SAFEMODE_FORCE_EXIT,
};

type Ask = (action: SafeModeActionProto) => Promise<boolean>;

export async function safemode(admin: Admin, [word = '']: readonly string[]): Promise<number> {
  const { out, err } = admin.world;
  const name = word.toLowerCase();
  const action = Object.hasOwn(ACTIONS, name) ? ACTIONS[name]! : undefined;
  if (action === undefined) {
    // Hadoop's ends well here, too.
    err(usageOf('-safemode'));
    return 0;
  }
  const isOn = async (ask: Ask): Promise<string> => {
    let on = await ask(action);
    while (on && name === 'wait') {
      await sleep(admin.world.host.clock, WAIT_MS);
      on = await ask(SafeModeActionProto.SAFEMODE_GET);
    }
    return `Safe mode is ${on ? 'ON' : 'OFF'}`;
  };
  const fs = await admin.fileSystem();
  if (fs.nameservice === undefined) {
    out(await isOn(async (asked) => (await admin.ask(fs, 'setSafeMode', { action: asked, checked: false })).result));
    return 0;
  }
  for (const nameNode of await admin.nameNodes(fs.nameservice)) {
    const ask: Ask = async (asked) => (await nameNode.call('setSafeMode', { action: asked, checked: false })).result;
    out(`${await isOn(ask)} in ${nameNode.text}`);
  }
  return 0;
}
