// Without this file, vitest would use the configuration of a parent directory, such as halab's own.
export default {};
