/** Runs before each test file of a mutation run, and tells switches.cjs which test is running. */
import { aroundEach } from 'vitest';

globalThis.mutation.beginFile();

aroundEach(async (runTest, { task }) => {
  globalThis.mutation.begin(task.id);
  await runTest();
  globalThis.mutation.begin('');
});
