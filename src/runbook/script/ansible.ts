/** A playbook and an inventory that run a runbook's script on its hosts. The script decides the order. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { LabError } from '../../base/errors.js';
import { RUNBOOKS_DIRECTORY } from '../file.js';
import { numberedSteps, type Runbook, scriptNameOf } from '../runbook.js';
import { expand } from '../vocabulary.js';
import { runbookScript, type ScriptTarget } from './script.js';

/** Only those that have a step, so that an unrelated host may be down. */
function hostsOf(runbook: Runbook, target: ScriptTarget): readonly string[] {
  const { DATANODE_HOSTS = '', NEW_HOST = '' } = target.values;
  const has = (pattern: RegExp): boolean => numberedSteps(runbook).some(({ step }) => pattern.test(step.on));
  const hosts = has(/zookeeper/)
    ? target.zooKeeperHosts
    : [
        ...target.nameNodeHosts,
        ...(has(/journalnode|all/) ? target.journalNodeHosts : []),
        ...(has(/datanode|all/) ? DATANODE_HOSTS.split(',') : []),
        ...(has(/new/) ? [NEW_HOST] : []),
      ];
  return [...new Set(hosts)];
}

/** The files by name. Throws LabError `USAGE` if a choice is open. */
export function ansibleFiles(runbook: Runbook, target: ScriptTarget): ReadonlyMap<string, string> {
  const open = runbook.choices.find(({ name }) => target.values[name] === undefined);
  if (open !== undefined)
    throw new LabError('USAGE', `a playbook for ${runbook.id} needs --var ${open.name}=...`, {
      remedy: `${open.name}: ${expand(open.meaning, (name) => name)}.`,
    });
  const script = `${scriptNameOf(runbook)}.sh`;
  const hosts = hostsOf(runbook, target);
  const inventory = {
    runbook: {
      hosts: Object.fromEntries(hosts.map((host) => [host, {}])),
      vars: {
        runbook_script: script,
        runbook_directory: '~',
        ansible_become: true,
        ansible_become_user: runbook.id === 'resync-zookeeper' ? 'zookeeper' : 'hdfs',
      },
    },
  };
  const copied = (name: string): readonly [string, string] => [
    name,
    readFileSync(join(RUNBOOKS_DIRECTORY, 'ansible', name), 'utf8'),
  ];
  return new Map([
    [script, runbookScript(runbook, target)],
    [
      'inventory.yml',
      `# Set ansible_become_user to the user that runs the daemons.\n${stringify(inventory, { version: '1.1' })}`,
    ],
    copied('playbook.yml'),
    copied('visit.yml'),
  ]);
}
