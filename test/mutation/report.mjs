/** The survivors and the score of a mutation run, as text. */
import { CORE, folderOf } from './core.mjs';

const WIDTH = 70;

function short(code) {
  const line = code.replace(/\s+/g, ' ');
  return line.length > WIDTH ? `${line.slice(0, WIDTH - 3)}...` : line;
}

export const isCaught = ({ caughtBy }) => caughtBy !== undefined;

export const percentOf = (mutants) => (100 * mutants.filter(isCaught).length) / mutants.length;

function survivorLine({ file, line, column, original, replacement, isReached }) {
  const change = `${short(original)}  ->  ${short(replacement)}`;
  return `${file}:${line}:${column}  ${change}${isReached ? '' : '  (not reached)'}`;
}

function scoreLine(name, mutants) {
  const count = `${mutants.filter(isCaught).length} of ${mutants.length}`;
  return `${name.padEnd(36)}${count.padStart(14)}${percentOf(mutants).toFixed(0).padStart(6)} %`;
}

export function report(mutants) {
  const survivors = mutants.filter((mutant) => !isCaught(mutant));
  survivors.sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line || a.column - b.column);
  const folders = Object.keys(CORE)
    .map((folder) => [folder, mutants.filter(({ file }) => folderOf(file) === folder)])
    .filter(([, members]) => members.length > 0);
  return [
    ...survivors.map(survivorLine),
    '',
    ...folders.map(([folder, members]) => scoreLine(folder, members)),
    scoreLine('Caught', mutants),
  ].join('\n');
}
