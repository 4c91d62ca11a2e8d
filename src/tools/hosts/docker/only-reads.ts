/** Whether a command line of docker only reads, builds or pulls. Pure. */
import type { CommandLine } from './command-line.js';

const READING = /^(diff|events|history|images|info|inspect|logs|ls|port|ps|search|stats|top|version)$/;
const READING_IN_GROUP = /^\w+ (df|events|history|inspect|list|logs|ls|ps|version)$/;
/** With these, a build can publish its result. */
const PUBLISHES = /^(--(push|output|cache-to)(=|$)|-\w*o)/;

export function onlyReads({ isCompose, globals, name, words }: CommandLine): boolean {
  // After an unknown option, its value could be taken for the command.
  if (globals.unknown.length > 0) return false;
  if (name === 'build') return !words.some((word) => PUBLISHES.test(word));
  // `docker config` manages the configs of a swarm.
  if (name === 'config') return isCompose;
  return name === 'pull' || READING.test(name) || READING_IN_GROUP.test(name);
}
