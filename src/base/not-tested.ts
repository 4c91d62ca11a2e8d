/** What a verdict does not cover, because a stub replaced a script or a command. */

export interface NotTested {
  /** The script or the command line. */
  readonly what: string;
  /** How to test it. */
  readonly remedy: string;
}

export interface StubGaps {
  /** Present if the verdict rests on a stub. */
  readonly notTested?: readonly NotTested[];
}

const EFFECT = 'It then runs on this machine, and can reach real hosts.';

export const STUB_REMEDIES = {
  /** The decision is read whenever the script is called. */
  repeat: `To test it, add --scripts run. ${EFFECT}`,
  /** The roles read the script when they start. */
  restart: `To test it, start the lab with --scripts run. ${EFFECT}`,
  simulated: `To test it, use a live lab with --scripts run. ${EFFECT}`,
} as const;

/** The field for a result. Of equal items, the first is kept. */
export function stubGaps(items: readonly NotTested[]): StubGaps {
  const notTested = items.filter(({ what }, at) => items.findIndex((each) => each.what === what) === at);
  return notTested.length === 0 ? {} : { notTested };
}

/** One line for each remedy. */
export function notTestedLines(items: readonly NotTested[] = []): readonly string[] {
  const distinct = stubGaps(items).notTested ?? [];
  return [...new Set(distinct.map(({ remedy }) => remedy))].map((remedy) => {
    const names = distinct.flatMap((each) => (each.remedy === remedy ? each.what : []));
    return `Not tested, because a stub replaced it: ${names.join('; ')}. ${remedy}`;
  });
}
