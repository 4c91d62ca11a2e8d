/** `-setrep`, `-truncate`, `-concat`. Mirrors SetReplication, Truncate and Concat. */
import { sleep } from '../../../host/host.js';
import { options, type Commands, type Shell } from './command.js';
import { CommandFault, IS_DIRECTORY, LineFault, PathFault } from './fault.js';
import { isDirectory, statusAt, wholePath, type Item } from './items.js';

const ERASURE_CODED_FLAG = 4;
const REPLICATION_PAUSE_MS = 10_000;
const TRUNCATE_PAUSE_MS = 1000;

export const commands: Commands = {
  setrep(words, shell) {
    const given = options(words, { least: 2, flags: ['R', 'w'] });
    const replication = numberOf(words.shift()!, 32767, 'Illegal replication, a positive integer expected', shell);
    if (replication < 1) throw new LineFault('replication must be >= 1');
    const changed: Item[] = [];
    return {
      recursive: true,
      async visit(item) {
        if (isDirectory(item.status)) return;
        if (((item.status!.flags ?? 0) & ERASURE_CODED_FLAG) !== 0) {
          shell.print(`Did not set replication for: ${item.shown}, because it's an erasure coded file.`);
          return;
        }
        const { result } = await item.fs.call('setReplication', { src: item.path, replication });
        if (!result) throw new CommandFault(`Could not set replication for: ${item.shown}`);
        shell.print(`Replication ${replication} set: ${item.shown}`);
        changed.push(item);
      },
      async all(_items, each) {
        await each();
        if (given.has('w')) for (const item of changed) await replicated(item, replication, shell);
      },
    };
  },
  truncate(words, shell) {
    const wait = options(words, { least: 2, flags: ['w'] }).has('w');
    const length = numberOf(words.shift()!, 2 ** 63, 'Illegal length, a non-negative integer expected', shell);
    if (length < 0) throw new LineFault('length must be >= 0');
    const underWay: Item[] = [];
    return {
      async visit(item) {
        if (isDirectory(item.status)) throw new PathFault(item.shown, IS_DIRECTORY);
        const old = item.status!.length;
        if (length > old)
          throw new LineFault(`Cannot truncate to a larger file size. Current size: ${old}, truncate size: ${length}.`);
        const { clientName } = await item.fs.data();
        const { result } = await item.fs.call('truncate', { src: item.path, newLength: BigInt(length), clientName });
        if (result) shell.print(`Truncated ${item.shown} to length: ${length}`);
        else if (wait) underWay.push(item);
        else {
          shell.print(
            `Truncating ${item.shown} to length: ${length}. ` +
              'Wait for block recovery to complete before further updating this file.',
          );
        }
      },
      async all(_items, each) {
        await each();
        for (const item of underWay) {
          shell.print(`Waiting for ${item.shown} ...`);
          while ((await statusAt(item.fs, item.path))?.length !== BigInt(length))
            await sleep(shell.host.clock, TRUNCATE_PAUSE_MS);
          shell.print(`Truncated ${item.shown} to length: ${length}`);
        }
      },
    };
  },
  concat: () => ({
    async all(items) {
      const usage = '<target path> <src path> <src path> ...';
      const [target, ...sources] = items;
      if (target === undefined) throw new CommandFault(`Target path not specified. ${usage}`);
      if (sources.length < 2) throw new CommandFault(`The number of source paths is less than 2. ${usage}`);
      if (target.status === undefined || isDirectory(target.status))
        throw new CommandFault(`Target path ${wholePath(target)} does not exist or is not file.`);
      for (const source of sources) {
        if (source.status === undefined || isDirectory(source.status))
          throw new CommandFault(`${wholePath(source)} does not exist or is not file.`);
      }
      await target.fs.call('concat', { trg: target.path, srcs: sources.map(({ path }) => path) });
    },
  }),
};

/** Throws LineFault, after a word of what was expected. */
function numberOf(typed: string, limit: number, expected: string, { warn }: Shell): number {
  const value = /^[+-]?\d+$/.test(typed) ? Number(typed) : NaN;
  if (value <= limit && value >= -limit - 1) return value;
  warn(expected);
  throw new LineFault(
    Number.isNaN(value) || limit > 2 ** 32
      ? `For input string: "${typed}"`
      : `Value out of range. Value:"${typed}" Radix:10`,
  );
}

async function replicated(item: Item, wanted: number, shell: Shell): Promise<void> {
  await shell.write(`Waiting for ${item.shown} ...`);
  let warned = false;
  for (;;) {
    const length = (await statusAt(item.fs, item.path))?.length ?? 0n;
    const { locations } = await item.fs.call('getBlockLocations', { src: item.path, offset: 0n, length });
    const wrong = locations?.blocks.find(({ locs }) => locs.length !== wanted);
    if (wrong === undefined) break;
    if (!warned && wrong.locs.length > wanted) {
      shell.print('\nWARNING: the waiting time may be long for DECREASING the number of replications.');
      warned = true;
    }
    await shell.write('.');
    await sleep(shell.host.clock, REPLICATION_PAUSE_MS);
  }
  shell.print(' done');
}
