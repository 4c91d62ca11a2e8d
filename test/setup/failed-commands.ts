/** The output of a test's commands that exited with an error. An assertion on the exit code alone does not show it. */
export const failedCommands: string[] = [];
