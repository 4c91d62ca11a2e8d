/** Recognizes the command lines with which Ansible sends a module. A lab host cannot run them. */

/** Ansible appends this to every line that it wraps in a shell. It sends the line of `raw` as it is. */
const END = `['"]* && sleep 0'$`;
const FIRST_STEPS = [
  // It creates the directory for the module, before any transfer.
  String.raw`\bmkdir .*\bansible-tmp-\d.*`,
  String.raw`\becho ENDFOUND`,
  // With pipelining, the module is the interpreter's input.
  String.raw`(-c '|; +|=\S* )\S*python[\d.]*`,
];
const MODULE_STEP = new RegExp(`(${FIRST_STEPS.join('|')})${END}`, 's');

export const sendsAnsibleModule = (command: string): boolean =>
  command.endsWith(" && sleep 0'") && MODULE_STEP.test(command);
