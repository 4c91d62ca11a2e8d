/** Whether a command line of kubectl only reads. */

const WITH_VALUE = /^(-[ns]|--(cluster|context|kubeconfig|namespace|server|user))$/;
const READING = /^(|api-.*|cluster-info|completion|describe|diff|events|explain|get|help|logs|top|version|wait)$/;
const READING_PAIR = /^(auth can-i|config (current-.*|get-.*|view)|rollout (history|status))$/;

/** After an unknown option, its value counts as the command. */
export function kubectlReads(argv: readonly string[]): boolean {
  let at = 0;
  while (argv[at]?.startsWith('-')) at += WITH_VALUE.test(argv[at] ?? '') ? 2 : 1;
  const [command = '', next = ''] = argv.slice(at);
  return READING.test(command) || READING_PAIR.test(`${command} ${next}`);
}
