/**
 * `hdfs oiv`: what an fsimage file holds, without a NameNode. Output and exit codes are those of
 * org.apache.hadoop.hdfs.tools.offlineImageViewer.OfflineImageViewerPB.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { LabError, messageOf } from '../../../base/errors.js';
import { parseHostPort } from '../../../base/host-port.js';
import type { Host } from '../../../host/host.js';
import { md5FileText } from '../../../wire/fsimage/container.js';
import { OutputFile, javaFileFault, type Console } from '../output-file.js';
import { onHost } from '../../shared/on-host.js';
import { OptionFault, posixOptions, type PosixLine, type PosixOption } from '../../shared/posix-options.js';
import { writeDistribution } from './distribution.js';
import { Image } from './image.js';
import { imageFromXml } from './reverse.js';
import { writeCorruptions, writeDelimited } from './text.js';
import { USAGE } from './usage.js';
import { serveImage } from './web.js';
import { writeXml } from './xml.js';

const FAILED = 255;
const OPTIONS: readonly PosixOption[] = [
  { short: 'i', long: 'inputFile', takes: 'many', required: true },
  { short: 'o', long: 'outputFile', takes: 'one' },
  { short: 'p', long: 'processor', takes: 'one' },
  { short: 'h', long: 'help' },
  { short: 'maxSize', takes: 'one' },
  { short: 'step', takes: 'one' },
  { short: 'format' },
  { short: 'addr', takes: 'one' },
  { short: 'delimiter', takes: 'one' },
  { short: 'sp' },
  { short: 't', long: 'temp', takes: 'one' },
];

const PROCESSORS: Readonly<
  Record<string, (image: Image, write: (text: string) => void, line: PosixLine) => string | undefined | void>
> = {
  XML: writeXml,
  DELIMITED: (image, write, { values }) =>
    writeDelimited(image, write, { delimiter: values.get('delimiter') ?? '\t', storagePolicy: values.has('sp') }),
  DETECTCORRUPTION: (image, write, { values }) =>
    writeCorruptions(image, write, { delimiter: values.get('delimiter') ?? '\t', storagePolicy: false }),
  FILEDISTRIBUTION: (image, write, { values }) => {
    const [maxSize, step] = ['maxSize', 'step'].map((name) => values.get(name) ?? '0') as [string, string];
    for (const text of [maxSize, step])
      if (!/^[+-]?\d+$/.test(text)) return `java.lang.NumberFormatException: For input string: "${text}"`;
    return writeDistribution(image, write, {
      maxSize: Number(maxSize),
      step: Number(step),
      format: values.has('format'),
    });
  },
};

/** Resolves with the exit code. `out` and `err` take what they are given as it is; `host` is for the Web processor. */
export async function oiv(argv: readonly string[], { out, err }: Console, host: () => Host): Promise<number> {
  if (argv.length === 0 || (argv.length === 1 && /^(-h|--help)$/i.test(argv[0]!))) {
    out(`${USAGE}\n`);
    return 0;
  }
  let line: PosixLine;
  try {
    line = posixOptions(OPTIONS, argv);
  } catch (error) {
    if (!(error instanceof OptionFault)) throw error;
    out(`Error parsing command-line options: \n${USAGE}\n`);
    return FAILED;
  }
  const { values } = line;
  if (values.has('h')) {
    out(`${USAGE}\n`);
    return FAILED;
  }
  const processor = values.get('p') ?? 'Web';
  const process = PROCESSORS[processor.toUpperCase()];
  const outputFile = onHost(values.get('o') ?? '-', 'write');
  if (/^reversexml$/i.test(processor)) return reverse(onHost(values.get('i')!), outputFile, err);
  const web = /^web$/i.test(processor);
  if (process === undefined && !web) {
    err(`Invalid processor specified : ${processor}\n`);
    out(`${USAGE}\n`);
    return FAILED;
  }
  try {
    const file = outputFile === '-' ? undefined : new OutputFile(outputFile);
    try {
      const image = (): Image => new Image(readFileSync(onHost(values.get('i')!)));
      const temp = /^(delimited|detectcorruption)$/i.test(processor) ? values.get('t') : undefined;
      // Nothing is put there: the tree has its place in memory. Hadoop's leaves its own behind.
      if (temp !== undefined && existsSync(temp)) {
        const remedy = 'Delete manually or provide another (not existing) directory!';
        err(`Encountered exception.  Exiting: Folder ${temp} already exists! ${remedy}\n`);
        return FAILED;
      }
      if (process === undefined) return await serve(host, image, values.get('addr') ?? 'localhost:5978', err);
      const wrong = process(image(), file?.write ?? out, line);
      if (wrong === undefined) return 0;
      err(`Exception in thread "main" ${wrong}\n`);
      return 1;
    } finally {
      file?.close();
    }
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    err(`Encountered exception.  Exiting: ${path === undefined ? messageOf(error) : javaFileFault(code, path)}\n`);
    return FAILED;
  }
}

function reverse(input: string, output: string, err: Console['err']): number {
  try {
    rmSync(`${output}.md5`, { force: true });
    const { bytes, md5 } = imageFromXml(readFileSync(input, 'utf8'));
    writeFileSync(output, bytes);
    writeFileSync(`${output}.md5`, md5FileText(md5, basename(output)));
    return 0;
  } catch (error) {
    // Java's newer file calls say no more than the path.
    err(`OfflineImageReconstructor failed: ${(error as NodeJS.ErrnoException).path ?? messageOf(error)}\n`);
    return 1;
  }
}

/** Resolves only if it cannot listen: people end it. */
async function serve(host: () => Host, image: () => Image, addr: string, err: Console['err']): Promise<number> {
  const address = parseHostPort(addr);
  if (address?.port === undefined) {
    const why = `java.lang.IllegalArgumentException: Does not contain a valid host:port authority: ${addr}`;
    err(`Exception in thread "main" ${why}\n`);
    return 1;
  }
  try {
    const { port } = await serveImage(host(), image(), { host: address.host, port: address.port });
    err(`WebImageViewer started. Listening on ${address.host}:${port}. Press Ctrl+C to stop the viewer.\n`);
    return await new Promise(() => {});
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const taken = error.code === 'ADDRESS_IN_USE' ? 'Address already in use' : error.message;
    err(`Encountered exception.  Exiting: ${taken}\n`);
    return FAILED;
  }
}
