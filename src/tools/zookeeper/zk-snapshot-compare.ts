/**
 * `zkSnapshotComparer.sh -l FILE -r FILE -b BYTES -n NODES`: where the trees of two snapshots differ by more than so
 * many bytes or nodes, depth after depth; `-i` lets depth or path be typed. Output and exit codes are those of
 * org.apache.zookeeper.server.SnapshotComparer of 3.8.4.
 */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { DataTree } from '../../zookeeper/tree/data-tree.js';
import { OptionFault, posixOptions, type PosixOption } from '../shared/posix-options.js';
import { Exit, notice, print, report } from '../shared/terminal.js';
import { typedLines, type Typed } from '../shared/typed-lines.js';
import { onHost } from '../shared/on-host.js';
import { readSnapshot } from './zk-files/snapshot-tree.js';

const OPTIONS: readonly PosixOption[] = [
  { short: 'l', long: 'left', takes: 'one', required: true },
  { short: 'r', long: 'right', takes: 'one', required: true },
  { short: 'b', long: 'bytes', takes: 'one', required: true },
  { short: 'n', long: 'nodes', takes: 'one', required: true },
  { short: 'd', long: 'debug' },
  { short: 'i', long: 'interactive' },
];
const USAGE = `usage: java -cp <classPath> org.apache.zookeeper.server.SnapshotComparer
 -b,--bytes <BYTETHRESHOLD>   (Required) The node data delta size threshold, in bytes, for printing the node.
 -d,--debug                   Use debug output.
 -i,--interactive             Enter interactive mode.
 -l,--left <LEFT>             (Required) The left snapshot file.
 -n,--nodes <NODETHRESHOLD>   (Required) The descendant node delta size threshold, in nodes, for printing the node.
 -r,--right <RIGHT>           (Required) The right snapshot file.`;
const MENU = `- Press enter to move to print current depth layer;
- Type a number to jump to and print all nodes at a given depth;
- Enter an ABSOLUTE path to print the immediate subtree of a node. Path must start with '/'.`;

/** `lines`: what is typed under `-i`. */
export async function main(argv: readonly string[], lines: Typed = typedLines()): Promise<void> {
  try {
    process.exitCode = await compare(argv, lines);
  } catch (error) {
    process.exitCode = report(error, 'zkSnapshotComparer.sh');
  }
}

async function compare(argv: readonly string[], lines: Typed): Promise<number> {
  let values: ReadonlyMap<string, string>;
  try {
    ({ values } = posixOptions(OPTIONS, argv));
  } catch (error) {
    if (!(error instanceof OptionFault)) throw error;
    notice(error.message);
    print(USAGE);
    return Exit.USAGE;
  }
  const [left, right] = [onHost(values.get('l')!), onHost(values.get('r')!)];
  const limits = [values.get('b')!, values.get('n')!];
  const wrong =
    limits.filter((text) => !/^[+-]?\d{1,9}$/.test(text)).map((text) => `"${text}" is not a number`)[0] ??
    [left, right].filter((path) => !existsSync(path)).map((path) => `${path} (No such file or directory)`)[0];
  if (wrong !== undefined) {
    notice(wrong);
    return Exit.FAILED;
  }
  print('Successfully parsed options!');
  const trees = [await layersOf(left), await layersOf(right)] as const;
  for (const tree of trees) print(summary(tree));
  const [bytes, nodes] = limits.map(Number) as [number, number];
  const comparison = new Comparison(trees, { bytes, nodes, debug: values.has('d'), all: values.has('i') });
  return values.has('i') ? ask(comparison, lines) : everyDepth(comparison);
}

/** A node with all that is below it. */
interface Branch {
  readonly path: string;
  readonly children: readonly Branch[];
  /** Bytes of data, its own among them. */
  readonly size: number;
  readonly descendants: number;
}

interface Layers {
  readonly depths: readonly (readonly Branch[])[];
  readonly byPath: ReadonlyMap<string, Branch>;
}

const seconds = (since: number): string => ((performance.now() - since) / 1000).toFixed(6);

async function layersOf(path: string): Promise<Layers> {
  let since = performance.now();
  const { tree } = await readSnapshot(path);
  print(`Deserialized snapshot in ${basename(path)} in ${seconds(since)} seconds`);
  since = performance.now();
  const layers = layered(tree);
  print(`Processed data tree in ${seconds(since)} seconds`);
  return layers;
}

function layered(tree: DataTree): Layers {
  const depths: Branch[][] = [];
  const byPath = new Map<string, Branch>();
  const visit = (path: string, depth: number): Branch => {
    const node = tree.node(path)!;
    const children = node.children.map((name) => visit(`${path}/${name}`, depth + 1));
    let [size, descendants] = [node.dataLength, children.length];
    for (const child of children) {
      size += child.size;
      descendants += child.descendants;
    }
    const branch = { path, children, size, descendants };
    (depths[depth] ??= []).push(branch);
    byPath.set(path, branch);
    return branch;
  };
  visit('', 0);
  return { depths, byPath };
}

function summary({ depths, byPath }: Layers): string {
  return [
    `Node count: ${byPath.size}`,
    `Total size: ${byPath.get('')!.size}`,
    `Max depth: ${depths.length}`,
    ...depths.map((layer, depth) => `Count of nodes at depth ${depth}: ${layer.length}`),
    '',
  ].join('\n');
}

interface Asked {
  readonly bytes: number;
  readonly nodes: number;
  /** Each comparison is told. */
  readonly debug: boolean;
  /** What stays below the limits is told too. */
  readonly all: boolean;
}

class Comparison {
  readonly depths: number;
  readonly #trees: readonly [Layers, Layers];
  readonly #asked: Asked;

  constructor(trees: readonly [Layers, Layers], asked: Asked) {
    this.#trees = trees;
    this.#asked = asked;
    this.depths = Math.max(...trees.map(({ depths }) => depths.length));
  }

  tellLimits(): void {
    const { bytes, nodes } = this.#asked;
    const limits = `nodes difference larger than ${bytes} bytes or node count difference larger than ${nodes}`;
    print(`Printing analysis for ${limits}.`);
  }

  tellDepth(depth: number): void {
    print(`Analysis for depth ${depth}`);
    const [left, right] = this.#trees.map(({ depths }) => depths[depth] ?? []);
    this.#tell(left!, right!);
  }

  /** The nodes right below `path`. */
  tellBelow(path: string): void {
    print(`Analysis for node ${path}`);
    const [left, right] = this.#trees.map(({ byPath }) => byPath.get(path));
    if (left === undefined && right === undefined) print(`Path ${path} is neither found in left tree nor right tree.`);
    else this.#tell(left?.children ?? [], right?.children ?? []);
  }

  #tell(left: readonly Branch[], right: readonly Branch[]): void {
    const [ours, theirs] = [sorted(left), sorted(right)];
    for (let [at, there] = [0, 0]; at < ours.length || there < theirs.length;) {
      const [one, other] = [ours[at], theirs[there]];
      const order = one === undefined ? 1 : other === undefined ? -1 : compared(one, other);
      if (this.#asked.debug && one !== undefined && other !== undefined)
        print(`Comparing ${one.path} to ${other.path}\n${['left is less', 'same', 'right is less'][order + 1]}`);
      if (order === 0) this.#tellBoth(one!, other!);
      else this.#tellOne(order < 0 ? one! : other!, order < 0 ? 'left' : 'right');
      if (order <= 0) at++;
      if (order >= 0) there++;
    }
  }

  #isLarge(bytes: number, nodes: number): boolean {
    return bytes > this.#asked.bytes || nodes > this.#asked.nodes;
  }

  #tellOne({ path, size, descendants }: Branch, side: string): void {
    if (this.#isLarge(size, descendants))
      print(`Node ${path} found only in ${side} tree. Descendant size: ${size}. Descendant count: ${descendants}`);
    else this.#tellSmall(`Filtered ${side} node ${path} of size ${size}`);
  }

  #tellBoth(left: Branch, right: Branch): void {
    const [bytes, nodes] = [right.size - left.size, right.descendants - left.descendants];
    if (this.#isLarge(Math.abs(bytes), Math.abs(nodes)))
      print(`Node ${left.path} found in both trees. Delta: ${bytes} bytes, ${nodes} descendants`);
    else this.#tellSmall(`Filtered node ${left.path} of left size ${left.size}, right size ${right.size}`);
  }

  #tellSmall(text: string): void {
    if (this.#asked.debug || this.#asked.all) print(text);
  }
}

const compared = (one: Branch, other: Branch): number => (one.path < other.path ? -1 : one.path === other.path ? 0 : 1);
const sorted = (branches: readonly Branch[]): readonly Branch[] => [...branches].sort(compared);

function everyDepth(comparison: Comparison): number {
  comparison.tellLimits();
  for (let depth = 0; depth < comparison.depths; depth++) comparison.tellDepth(depth);
  print('All layers compared.');
  return Exit.OK;
}

/** As there, a depth that was jumped to is still the current one. */
async function ask(comparison: Comparison, lines: Typed): Promise<number> {
  const last = comparison.depths - 1;
  for (let depth = 0; depth <= last;) {
    print(`Current depth is ${depth}\n${MENU}`);
    const typed = await lines.next();
    if (typed === undefined) return Exit.FAILED;
    comparison.tellLimits();
    if (typed === '') comparison.tellDepth(depth++);
    else if (typed.startsWith('/')) comparison.tellBelow(typed);
    else if (!/^[+-]?\d{1,9}$/.test(typed))
      print(
        `Input ${typed} is not valid. Depth must be in range [0, ${last}]. ` +
          `Path must be an absolute path which starts with '/'.`,
      );
    else if (Number(typed) < 0 || Number(typed) > last) {
      print(`Depth must be in range [0, ${last}]`);
      continue;
    } else {
      depth = Number(typed);
      comparison.tellDepth(depth);
    }
    print('');
  }
  print('All layers compared.');
  return Exit.OK;
}
