/** `halab runbook ID --cluster CONFDIR --script` and `--ansible`. They read the files, and contact nothing. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { LabError, messageOf } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import { readWatchTarget } from '../../observe/watch/target.js';
import { givenValues } from '../../runbook/cluster/inspect.js';
import { scriptTargetOf } from '../../runbook/cluster/script-target.js';
import { type Runbook, scriptNameOf } from '../../runbook/runbook.js';
import { ansibleFiles } from '../../runbook/script/ansible.js';
import { runbookScript } from '../../runbook/script/script.js';
import { specifiableIn } from '../../runbook/script/variables.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { Exit, print } from '../../tools/shared/terminal.js';
import type { ClusterOptions } from './status-cluster.js';

export interface ScriptFileOptions {
  readonly var?: readonly string[];
  readonly script?: string | true;
  readonly ansible?: string | true;
}

/** A file may have been edited, or belong to a run that is under way, so none is replaced. */
function writeFiles(files: ReadonlyMap<string, string>): void {
  try {
    for (const [path, text] of files)
      if (existsSync(path) && readFileSync(path, 'utf8') !== text)
        throw new LabError('USAGE', `${path} exists, and has other contents`, {
          remedy: 'Specify another name, or remove it. A run that is under way needs the script that began it.',
        });
    for (const [path, text] of files) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
    }
  } catch (error) {
    if (error instanceof LabError) throw error;
    throw new LabError('USAGE', messageOf(error), { remedy: 'Specify a path that you can write.' });
  }
}

export function writeRunbookScript(runbook: Runbook, options: ClusterOptions & ScriptFileOptions): number {
  const given = givenValues(runbook.id, specifiableIn(runbook), options.var ?? []);
  const target = scriptTargetOf(runbook, readWatchTarget(options.cluster, commandEnv(), options.ns), given);
  const name = scriptNameOf(runbook);
  if (options.ansible !== undefined) {
    const directory = options.ansible === true ? name : options.ansible;
    const files = ansibleFiles(runbook, target);
    writeFiles(new Map([...files].map(([file, text]) => [join(directory, file), text])));
    print(`Wrote ${[...files.keys()].join(', ')} into ${directory}. Check the user in the inventory, and run:`);
    const paths = ['inventory.yml', 'playbook.yml'].map((file) => shellWord(join(directory, file)));
    print(`  ansible-playbook -i ${paths.join(' ')}`);
    return Exit.OK;
  }
  const script = runbookScript(runbook, target);
  if (options.script === true && !process.stdout.isTTY) {
    print(script.trimEnd());
    return Exit.OK;
  }
  const path = typeof options.script === 'string' ? options.script : `${name}.sh`;
  writeFiles(new Map([[path, script]]));
  const open = runbook.choices.filter((each) => target.values[each.name] === undefined);
  print(`Wrote ${path}. Copy it to the hosts, and run it on one as the user that runs the daemons:`);
  print(`  ${['bash', shellWord(basename(path)), ...open.map((each) => `${each.name}=...`), '--check'].join(' ')}`);
  print('Without --check, it makes the changes.');
  return Exit.OK;
}
