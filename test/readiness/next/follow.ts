/** Follows the step that `halab check` prints, and only that. The same code drives simulated and live labs. */

const MAX_STEPS = 30;
/** Longer than any wait that ends by itself in these clusters. */
const WAIT_LIMIT_MS = 300_000;

/** The first step in the text, and the command below it. */
function stepIn(text) {
  const [, nextStep, command] = /Next step +(.*)(?:\n {15}(?!halab ).*)*(?:\n {15}halab (.*))?/.exec(text) ?? [];
  return { nextStep, command: command?.startsWith('logs ') ? undefined : command };
}

const announcedFailuresIn = (text) =>
  /may fail to start (.*?)\./.exec(text.replace(/\s+/g, ' '))?.[1].split(', ') ?? [];

const keyOf = ({ nextStep, command }) => command ?? nextStep?.replace(/[\d.]+ \w+/, 'N');

/**
 * Resolves with the outcome: `ready`, `person` for advice without a command, or else how the advice failed. A command
 * must succeed, apart from a start whose failure the step announces, and lead to another step. So must waiting. With
 * `mayFail`, a start may fail and reveal a damaged file.
 * A cure that discards data is a person's decision, unless `acceptsCure` is set.
 */
export async function followNext({ halab, pass }, { mayFail = false, acceptsCure = false, typingMs = 2000 } = {}) {
  const trail = [];
  const check = async () => {
    const { exitCode, stdout } = await halab('check');
    return { isReady: exitCode === 0, text: stdout, ...stepIn(stdout) };
  };
  let now = await check();
  const end = (outcome) => ({ outcome, trail, text: now.text });
  while (!now.isReady) {
    const step = now;
    if (step.nextStep === undefined) return end('no step is printed');
    if (trail.push(step.command ?? step.nextStep) > MAX_STEPS) return end('the steps do not end');
    if (step.nextStep.startsWith('The usual cure') && !acceptsCure) return { ...end('person'), isExplicit: true };
    if (step.command !== undefined) {
      const { exitCode, stdout, stderr } = await halab(step.command);
      const [, failed] = /(\S+) exited during startup/.exec(stdout + stderr) ?? [];
      const isAnnounced = announcedFailuresIn(step.text).includes(failed);
      const isTolerated = isAnnounced || (mayFail && /^((re)?start|heal)/.test(step.command));
      if (exitCode !== 0 && !isTolerated) return { ...end('a command fails'), error: stdout + stderr };
      await pass(typingMs);
      now = await check();
      if (keyOf(now) === keyOf(step)) return end('a command changes nothing');
    } else if (step.nextStep.startsWith('Wait')) {
      for (let waitedMs = 0; keyOf(now) === keyOf(step);) {
        if (waitedMs > WAIT_LIMIT_MS) return end('waiting does not help');
        const pauseMs = Math.max(typingMs, waitedMs / 2);
        await pass(pauseMs);
        waitedMs += pauseMs;
        now = await check();
      }
    } else return { ...end('person'), isExplicit: step.nextStep.startsWith('A person must decide') };
  }
  return end('ready');
}
