/**
 * What V8 is told in processes that run tests: as in those that simulate (src/campaign/sim-thread.ts), most code runs
 * some dozens of times, too seldom to be optimized. A third less work where whole clusters are simulated. What is
 * optimized all the same is soon needed no more, and costs less to compile with little inlining.
 */
export const V8_FLAGS: readonly string[] = [
  '--always-sparkplug',
  '--min-semi-space-size=48',
  '--max-semi-space-size=48',
  // A worker returns to the same code in file after file.
  '--no-flush-bytecode',
  '--max-inlined-bytecode-size=60',
  '--max-inlined-bytecode-size-cumulative=200',
];
