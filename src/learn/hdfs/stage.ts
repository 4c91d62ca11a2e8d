/** An HA cluster for a lesson: the production ZooKeeper, JournalNodes, NameNodes and ZKFCs, with mock ssh and bash. */
import { sshd } from '../../arena/sim-fencing.js';
import type { SimLab } from '../../arena/sim-lab.js';
import { LabError } from '../../base/errors.js';
import { namesLostDependency } from '../../checks/aborts.js';
import type { Check, Report } from '../../checks/check.js';
import { ha } from '../../checks/ha.js';
import { qjm } from '../../checks/qjm.js';
import { rolesLive } from '../../checks/roles.js';
import type { Connection, Decoder, Leadership, Stage } from '../engine/stage.js';
import type { Write } from '../types.js';
import { HdfsClient } from './client.js';
import { electorDecoder } from './elector-messages.js';
import { describeHdfsEvent } from './events.js';
import { httpDecoder } from './http-messages.js';
import { CLIENT, JOURNAL_NODES, NAME_NODES, PORTS } from './layout.js';
import { nameNodeLeadership } from './leadership.js';
import { rpcDecoder } from './rpc-messages.js';
import { settingProblem } from './settings.js';
import { sshDecoder } from './ssh-messages.js';
import { HdfsStates } from './states.js';
import { HdfsWrites } from './writes.js';

const QUIET_MS = 300;

/** Every other port speaks Hadoop RPC. */
const DECODERS: Readonly<Record<number, (connection: Connection) => Decoder>> = {
  [PORTS.ssh]: sshDecoder,
  [PORTS.zooKeeper]: electorDecoder,
  [PORTS.journalHttp]: httpDecoder,
  [PORTS.nameNodeHttp]: httpDecoder,
};

export class HdfsStage implements Stage {
  readonly checks: readonly Check[];
  readonly settleMs: number;
  readonly describe = describeHdfsEvent;
  readonly #states: HdfsStates;
  /** The processes between which messages are decoded. The others run faster without that. */
  readonly #tapped: readonly string[];
  readonly #lab: SimLab;
  readonly #writes: HdfsWrites;
  #client: HdfsClient | undefined;

  constructor(lifelines: readonly string[], settleMs: number, lab: SimLab, report: Report) {
    const acknowledged = new Map<bigint, string>();
    this.settleMs = settleMs;
    // Decoded messages take longer, so hidden JournalNodes would form every majority before a visible one answers.
    this.#tapped = lifelines.flatMap((id) => (JOURNAL_NODES.includes(id) ? JOURNAL_NODES : id));
    this.#lab = lab;
    this.#states = new HdfsStates(lab, acknowledged);
    this.#writes = new HdfsWrites(lab, this.#states);
    this.checks = [
      ha(report, { fencingWorks: false }),
      qjm(JOURNAL_NODES.length, acknowledged, report),
      rolesLive(namesLostDependency, report),
    ];
    for (const { sshd: id, machine } of NAME_NODES) lab.addProgram(id, machine, sshd(lab.world.machine(machine)).main);
    lab.addProgram(CLIENT, CLIENT, (host) => {
      this.#client = new HdfsClient(
        host,
        lab.conf.saying({ properties: Object.entries(lab.settings.get(CLIENT) ?? {}) }),
      );
    });
  }

  async setUp(): Promise<void> {
    await this.#lab.setUp('active');
    // The last messages of the start must not appear in the lesson.
    await new Promise<void>((resolve) => this.#lab.world.at(QUIET_MS, resolve));
  }

  decoder(connection: Connection): Decoder | undefined {
    if (!this.#tapped.includes(connection.client) || !this.#tapped.includes(connection.server)) return undefined;
    return (DECODERS[connection.port] ?? rpcDecoder)(connection);
  }

  state(node: string): ReturnType<Stage['state']> {
    return this.#states.state(node);
  }

  sessions(): ReadonlyMap<string, bigint> {
    return new Map([...this.#lab.sessions].filter(([, session]) => !this.#states.hasEnded(session)));
  }

  leadership(): Leadership {
    return nameNodeLeadership(this.#states);
  }

  writes(): readonly Write[] {
    return this.#writes.list();
  }

  /** `set KEY VALUE` changes a process's configuration from its next start. Other commands are the client's. */
  run(node: string, command: string): Promise<string> {
    const [, key, value] = /^set (\S+)\s+(.+)$/s.exec(command) ?? [];
    if (key !== undefined && value !== undefined) {
      const problem = settingProblem(key);
      if (problem !== undefined) throw new LabError('USAGE', problem.message, { remedy: problem.remedy });
      this.#lab.settings.set(node, { ...this.#lab.settings.get(node), [key]: value });
      return Promise.resolve('OK');
    }
    if (node === CLIENT && this.#client !== undefined && this.#lab.serving.has(CLIENT))
      return this.#client.run(command, (path) => this.#writes.track(command, path));
    throw new LabError('USAGE', `${node} is not a running client`, {
      remedy: `Run mkdir and ls on ${CLIENT}. Other nodes accept only \`set KEY VALUE\`.`,
    });
  }
}
