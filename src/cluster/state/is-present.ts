/** Whether a path is taken. Unlike `existsSync`, it counts a dangling symbolic link. */
import { lstatSync } from 'node:fs';

export const isPresent = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;
