/** One elector, nn1, driven by commands. It has 3 retries and a session timeout of 10 s. */
import { ErrorCode } from '../../src/wire/zookeeper/error-code.js';
import { ActiveStandbyElector } from '../../src/zkfc/elector.js';
import type { ElectorInput } from '../../src/zkfc/elector-messages.js';
import { TraceGroup } from '../trace.js';
import type { Command, MemberOptions } from '../trace.js';

/** `lockStat OK owner=0x22`: of client 1 unless `client=` says another. */
function inputOf({ name, args, options }: Command): ElectorInput {
  const client = Number(options.client ?? 1);
  const code = ErrorCode[args[0] as keyof typeof ErrorCode];
  switch (name) {
    case 'adopt':
    case 'connected':
      return { type: name, client, session: BigInt(args[0]), timeoutMs: Number(options.timeoutMs ?? 10_000) };
    case 'join':
      return { type: name, data: Buffer.from(options.data ?? 'nn1') };
    case 'quit':
    case 'release':
      return { type: name, needFence: args.includes('needFence') };
    case 'hold':
    case 'becameStandby':
      return { type: name };
    case 'disconnected':
    case 'expired':
    case 'authFailed':
    case 'closed':
    case 'lockDeleted':
    case 'lockChanged':
      return { type: name, client };
    case 'lockCreated':
    case 'breadcrumbWritten':
    case 'breadcrumbDeleted':
      return { type: name, client, code };
    case 'lockStat':
      return { type: name, client, code, owner: BigInt(options.owner ?? 0) };
    case 'breadcrumbRead': {
      const data = Buffer.from(options.data ?? '');
      return { type: name, client, code, data, version: Number(options.version ?? -1) };
    }
    case 'fenced':
    case 'becameActive':
      return { type: name, ok: args[0] === 'ok', reason: options.reason ?? '' };
    default:
      throw new Error(`no command ${name}`);
  }
}

/** The commands that lead to each situation. A name at the beginning stands for that situation's commands. */
const SITUATIONS = {
  out: 'adopt 0x11',
  connecting: 'join',
  reconnecting: 'connecting; timer elector connect; closed',
  creating: 'out; join',
  createLost: 'creating; disconnected; lockCreated CONNECTIONLOSS',
  standing: 'creating; lockCreated NODEEXISTS',
  asking: 'standing; becameStandby',
  askLost: 'asking; disconnected; lockStat CONNECTIONLOSS',
  standby: 'asking; lockStat OK owner=0x22',
  reading: 'creating; lockCreated OK',
  fencing: 'reading; breadcrumbRead OK data=nn2 version=4',
  writing: 'reading; breadcrumbRead NONODE',
  activating: 'writing; breadcrumbWritten OK',
  pausing: 'activating; becameActive reason=refused; closed',
  active: 'activating; becameActive ok; lockStat OK owner=0x11',
  yieldReading: 'active; quit',
  yieldDeleting: 'yieldReading; breadcrumbRead OK data=nn1 version=3',
  closing: 'active; quit needFence',
  held: 'active; hold',
};

export class Election {
  readonly elector = new ActiveStandbyElector(3, 10_000, '/ns/ActiveStandbyElectorLock');
  readonly #group = new TraceGroup();

  constructor(situation?: string, options: MemberOptions<unknown, unknown> = {}) {
    this.#group.add('elector', this.elector, options);
    if (situation !== undefined) this.run(situation);
  }

  /** Returns the command's effects. */
  execute(command: Command): readonly string[] {
    if (!this.#group.common(command)) this.#group.feed('elector', inputOf(command));
    return this.#group.take();
  }

  /** Executes commands that are separated by semicolons, and returns the effects of the last one. */
  run(script: string): readonly string[] {
    let effects: readonly string[] = [];
    for (const line of script.split('; ')) {
      const [name, ...args] = line.split(' ');
      const options = Object.fromEntries(args.filter((word) => word.includes('=')).map((word) => word.split('=')));
      effects = name in SITUATIONS ? this.run(SITUATIONS[name]) : this.execute({ name, args, options });
    }
    return effects;
  }
}
