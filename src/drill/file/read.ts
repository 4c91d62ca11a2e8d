/** Reads a drill from the disk. The parser itself runs in a browser too. */
import { resolve } from 'node:path';
import { readInputFile } from '../../config/input-file.js';
import { textIn } from '../../config/text-file.js';
import { parseDrill, type Drill } from './drill.js';
import { withProfileInForce } from './profile.js';

/** Throws LabError `CONFIG_MISSING`, `BAD_DRILL`. */
export function readDrill(file: string): Drill {
  const bytes = readInputFile(file, {
    limit: 'yamlBytes',
    allowPipe: true,
    remedy: 'Specify the name of a bundled drill (see `halab drill list`) or the path of a drill file.',
  });
  return withProfileInForce(parseDrill(textIn(bytes, file), resolve(file)));
}
