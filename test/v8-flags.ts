/**
 * What V8 is told in processes that run tests: as in those that simulate (src/campaign/sim-thread.ts), most code runs
 * some dozens of times, too seldom to be optimized. A third less work where whole clusters are simulated. What is
 * optimized all the same is soon needed no more: without inlining that costs less, a tenth of all.
 */
export const V8_FLAGS: readonly string[] = ['--always-sparkplug', '--min-semi-space-size=16', '--no-turbo-inlining'];
