/** Whether a command line of kubectl only reads. */

const WITH_VALUE = /^(-[ns]|--(cluster|context|kubeconfig|namespace|server|user))$/;
const COMPLETE = /=|^(-[Ah]|-n.+|--(all-namespaces|help|insecure-skip-tls-verify|version))$/;
const READING = /^(|api-.*|cluster-info|completion|describe|diff|events|explain|get|help|logs|top|version|wait)$/;
const READING_PAIR = /^(auth can-i|config (current-.*|get-.*|view)|rollout (history|status))$/;

export function kubectlReads(argv: readonly string[]): boolean {
  let at = 0;
  for (; argv[at]?.startsWith('-'); at++) {
    const option = argv[at] ?? '';
    if (WITH_VALUE.test(option)) at++;
    // The value of an unknown option could be taken for the command.
    else if (!COMPLETE.test(option)) return false;
  }
  const [command = '', next = ''] = argv.slice(at);
  return READING.test(command) || READING_PAIR.test(`${command} ${next}`);
}
