/** `halab conf DIR`: configuration with which Apache's own programs and Prometheus reach the lab. */
import { join, resolve } from 'node:path';
import { shellWord } from '../../base/shell-word.js';
import { describeLab } from '../../cluster/host-conf/apply.js';
import { kerberosEnvironment } from '../../cluster/plan/kerberos.js';
import { credentialsIn, renderClient } from '../../cluster/plan/render.js';
import { SCRAPE_FILE, unscrapedLines } from '../../cluster/plan/scrape-config.js';
import { labScripts } from '../../cluster/state/script-choice.js';
import { selectedLab } from '../selected-lab.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { print, printJson } from '../../tools/shared/terminal.js';
import { followOriginals } from '../../cluster/follow-originals.js';

export async function conf(directory: string, options: PlaceOptions & { json?: boolean }): Promise<void> {
  const lab = selectedLab(options);
  await followOriginals(lab);
  const described = await describeLab({ lab, scripts: labScripts(lab.dir) });
  const files = renderClient(lab, described, resolve(directory));
  const target = shellWord(resolve(directory));
  const env = lab.plan.kerberos && kerberosEnvironment(credentialsIn(resolve(directory)), process.env);
  const scrapeFile = join(resolve(directory), SCRAPE_FILE);
  const notes = files.includes(scrapeFile)
    ? unscrapedLines(lab, described)
    : [`${scrapeFile} was not written by \`halab conf\`, and is left as it is`];
  if (options.json === true) return printJson({ name: lab.plan.name, files, env, notes });
  const exports = Object.entries(env ?? {}).map(([name, value]) => `  export ${name}=${shellWord(value)}`);
  print(
    [
      ...files,
      ...notes,
      ...(env === undefined ? [] : ["To log in to the lab's realm:", ...exports]),
      `To use them with Apache's tools: hdfs --config ${target} haadmin -getAllServiceState`,
    ].join('\n'),
  );
}
