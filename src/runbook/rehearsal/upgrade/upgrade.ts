/** Upgrade is what a rehearsal with two releases does besides the printed steps: it stores data and checks it. */
import type { Arena } from '../../../arena/arena.js';
import { assert, hasCode, LabError, messageOf } from '../../../base/errors.js';
import { envOf, type Lab } from '../../../cluster/plan/plan.js';
import { userName } from '../../../cluster/plan/surroundings.js';
import type { Clients } from '../../../drill/runner/workload.js';
import { RollingUpgradeActionProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import { type Task, task, unexpected } from '../task.js';
import { DataCheck } from './data-check.js';
import { Installations } from './installations.js';
import type { Releases } from './releases.js';
import type { Difference } from './report.js';

/** `prepare` saves an image of the first set. The new release finds the second only in the edit log. */
const SETS = { image: 'in-image', edits: 'in-edits' } as const;
const QUOTED_DIFFERENCES = 3;

export const differenceText = ({ kind, path, before = 'nothing', after = 'nothing' }: Difference): string =>
  `${path} (${kind}): ${before} before, ${after} after`;

/** A client's error after the upgrade is a result. Before it, the same error makes the rehearsal broken. */
const checking = (text: string, perform: (arena: Arena) => Promise<unknown>): Task =>
  task(text, (arena) =>
    perform(arena).catch((error: unknown) => {
      throw error instanceof LabError && !hasCode(error, 'UNEXPECTED_RESULT') ? unexpected(messageOf(error)) : error;
    }),
  );

export class Upgrade {
  readonly releases: Releases;
  readonly direction: 'forward' | 'back' | 'down';
  readonly installations: Installations;
  readonly data: DataCheck;
  /** The directory of the rehearsal's writer. */
  readonly writerPath: string;
  /** Set once a rollback was seen to have discarded them. */
  discardedWrites: number | undefined;
  /** Wall clock. Between `prepare` and the rollback image, a write may be on either side. */
  readonly #moments = { preparedMs: Infinity, imageMs: Infinity, stoppedMs: Infinity };

  constructor(lab: Lab, arena: Arena, releases: Releases, direction: Upgrade['direction']) {
    this.releases = releases;
    this.direction = direction;
    this.installations = new Installations(lab, releases.from);
    // The user's own metadata can be from an earlier rehearsal.
    const directory = `/halab-upgrade-${arena.clock.wallMs().toString(36)}`;
    this.writerPath = `${directory}/writer`;
    const user = userName(envOf(lab));
    const { version } = releases.from;
    this.data = new DataCheck(arena, { version, user, root: `${directory}/samples`, except: this.writerPath });
  }

  get beforePrepare(): readonly Task[] {
    const text = 'store files, snapshots, ACLs, extended attributes, quotas and an open file';
    return [task(text, () => this.data.store(SETS.image)), ...(this.direction === 'back' ? [this.#note] : [])];
  }

  /** The rollback image exists, and every daemon still runs the old release. */
  get afterPrepare(): readonly Task[] {
    const { data } = this;
    const store = task('store them again and change the first ones, which only the edit log records', async (arena) => {
      this.#moments.imageMs = arena.clock.wallMs();
      const { rollingUpgradeInfo: info } = await data.withClient(({ call }) =>
        call('rollingUpgrade', { action: RollingUpgradeActionProto.QUERY }),
      );
      assert(info !== undefined, 'the upgrade is prepared');
      this.#moments.preparedMs = Number(info.startTime);
      await data.store(SETS.edits);
      await data.change(SETS.image);
    });
    return [store, ...(this.direction === 'back' ? [] : [this.#note])];
  }

  /** Between the backup and the procedure of the runbook that is rehearsed. */
  afterBackup(clients: () => Clients): readonly Task[] {
    if (this.direction !== 'back') return this.direction === 'forward' ? this.afterPrepare : [];
    return [
      task('note the writes since prepare, which the rollback must discard', async (arena) => {
        const moments = this.#moments;
        moments.stoppedMs = arena.clock.wallMs();
        clients().discard(moments.preparedMs, moments.stoppedMs);
      }),
    ];
  }

  afterCheck(clients: () => Clients): readonly Task[] {
    const discarded = checking('check that the writes since prepare are gone', () => this.#checkDiscarded(clients()));
    return [this.#compare, ...(this.direction === 'back' ? [discarded] : [])];
  }

  get afterFailover(): readonly Task[] {
    const recover = checking('recover the open files, and check that nothing differed', async () => {
      await this.data.recoverOpenFiles();
      const { differences } = this.data;
      if (differences.length === 0) return;
      const quoted = differences.slice(0, QUOTED_DIFFERENCES).map(differenceText);
      throw unexpected([`the namespace differs in ${differences.length} places, such as:`, ...quoted].join('\n'));
    });
    return [this.#compare, recover];
  }

  get #note(): Task {
    return {
      ...task('note the whole namespace', async () => {}),
      perform: async () => `${await this.data.note()} paths`,
    };
  }

  get #compare(): Task {
    return checking("compare the active NameNode's namespace and the stored files", () => this.data.compare());
  }

  async #checkDiscarded({ acknowledged }: Clients): Promise<void> {
    const { preparedMs, imageMs, stoppedMs } = this.#moments;
    const names = await this.data.namesIn(this.writerPath);
    const since = acknowledged.filter(({ ackedAtMs }) => ackedAtMs >= preparedMs && ackedAtMs <= stoppedMs);
    const kept = since.filter(({ path }) => names.has(path.slice(this.writerPath.length + 1)));
    const late = kept.find(({ issuedAtMs }) => issuedAtMs > imageMs);
    if (late !== undefined) throw unexpected(`${late.path} was written after the rollback image, but still exists`);
    this.discardedWrites = since.length - kept.length;
  }
}
