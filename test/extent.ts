/** False under `--mode gate`, in which .ci/run uses fewer seeds and cases. */
export const isExtended = process.env.TESTS_MODE !== 'gate';

/** True under `npm run test:mutation`. */
export const isMutationRun = process.env.MUTATION_RUN !== undefined;
