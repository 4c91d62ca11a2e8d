/**
 * `hdfs oev`: the operations of an edits file as XML, and back, and how many there are of each. Output and exit codes
 * are those of org.apache.hadoop.hdfs.tools.offlineEditsViewer.OfflineEditsViewer.
 */
import { readFileSync } from 'node:fs';
import { messageOf } from '../../../base/errors.js';
import { GENERIC_USAGE } from '../../shared/generic-options.js';
import { OutputFile, type Console } from '../output-file.js';
import { onHost } from '../../shared/on-host.js';
import { OptionFault, posixOptions, type PosixLine, type PosixOption } from '../../shared/posix-options.js';
import { layoutVersionOf, readBinaryEdits, type TxOp } from './binary-input.js';
import { USAGE } from './usage.js';
import { binaryVisitor, statisticsVisitor, xmlVisitor, type Visitor } from './visitors.js';
import { readXmlEdits } from './xml-input.js';

const FAILED = 255;
const OPTIONS: readonly PosixOption[] = [
  { short: 'o', long: 'outputFilename', takes: 'many', required: true },
  { short: 'i', long: 'inputFilename', takes: 'many', required: true },
  { short: 'p', long: 'processor', takes: 'one' },
  { short: 'v', long: 'verbose' },
  { short: 'f', long: 'fix-txids' },
  { short: 'r', long: 'recover' },
  { short: 'h', long: 'help' },
];

/** Gives the exit code. `out` and `err` take what they are given as it is. */
export function oev(argv: readonly string[], console: Console): number {
  const { out, err } = console;
  const help = `${USAGE}\n\n${GENERIC_USAGE}`;
  if (argv.length === 0 || (argv.length === 1 && /^(-h|--help)$/i.test(argv[0]!))) {
    out(help);
    return 0;
  }
  let line: PosixLine;
  try {
    line = posixOptions(OPTIONS, argv);
  } catch (error) {
    if (!(error instanceof OptionFault)) throw error;
    out(`Error parsing command-line options: ${error.message}\n${help}`);
    return FAILED;
  }
  const { values } = line;
  if (values.has('h')) {
    out(help);
    return FAILED;
  }
  const [input, output] = [onHost(values.get('i')!), onHost(values.get('o')!, 'write')];
  const processor = values.get('p') ?? 'xml';
  if (values.has('v')) out(`input  [${input}]\noutput [${output}]\n`);
  const xmlInput = input.toLowerCase().endsWith('.xml');
  const kind = processor.toLowerCase();
  if (xmlInput ? kind === 'xml' : kind === 'binary') {
    const [format, by] = xmlInput ? ['XML', 'XML'] : ['Binary', 'Binary'];
    err(`${format} format input file is not allowed to be processed by ${by} processor.\n`);
    return FAILED;
  }
  try {
    convert(line, { input, output, xmlInput, kind, processor }, console);
    return 0;
  } catch (error) {
    // Java's newer file calls say no more than the path.
    err(`Encountered exception. Exiting: ${(error as NodeJS.ErrnoException).path ?? messageOf(error)}\n`);
    return FAILED;
  }
}

interface Files {
  readonly input: string;
  readonly output: string;
  readonly xmlInput: boolean;
  readonly kind: string;
  readonly processor: string;
}

function convert({ values }: PosixLine, { input, output, xmlInput, kind, processor }: Files, { out }: Console): void {
  if (!['xml', 'binary', 'stats'].includes(kind))
    throw new Error(`Unknown processor ${processor} (valid processors: xml, binary, stats)`);
  const file = new OutputFile(output);
  try {
    const write = (text: string): void => {
      file.write(text);
      if (values.has('v')) out(text);
    };
    const visitor: Visitor =
      kind === 'binary' ? binaryVisitor(file.bytes) : kind === 'xml' ? xmlVisitor(write) : statisticsVisitor(write);
    const source = readFileSync(input);
    const version = xmlInput ? undefined : layoutVersionOf(source);
    try {
      const edits =
        version === undefined
          ? readXmlEdits(source.toString('utf8'))
          : { version, ops: readBinaryEdits(source, values.has('r')) };
      visitor.start(edits.version);
      for (const operation of values.has('f') ? renumbered(edits.ops) : edits.ops) visitor.visit(operation);
      visitor.close();
    } catch (error) {
      visitor.close(error as Error);
      throw error;
    }
  } finally {
    file.close();
  }
}

/** Without holes, from the first one's own id, or 1. */
function* renumbered(ops: Iterable<TxOp>): Generator<TxOp> {
  let next: bigint | undefined;
  for (const { txid, op } of ops) {
    next ??= txid > 0n ? txid : 1n;
    yield { txid: next, op };
    next += 1n;
  }
}
