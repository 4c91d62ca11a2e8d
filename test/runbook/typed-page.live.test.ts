/** Each repair page, typed as printed and without a pause, repairs its problem within its stated impact. */
import { readRunbook } from '../../src/runbook/file.js';
import { isExtended } from '../extent.js';
import { REPAIR_IDS } from './clusters.js';
import { chosenCase } from './generated/cases.js';
import { expectInvariant, testCases } from './generated/suite.js';
import { typedPage } from './typed-page.js';

/** Between them, these copy, fetch, rename, wait and compare. */
const MAIN_PATHS = ['replace-journal-disk', 'restore-formatted-journal'];

const VARIATIONS = [
  ...REPAIR_IDS.filter((id) => !MAIN_PATHS.includes(id)).map((id) => chosenCase(id, [])),
  chosenCase('rebuild-standby', ['several directories', 'a gap in the edits']),
];

testCases([...MAIN_PATHS.map((id) => chosenCase(id, [])), ...(isExtended ? VARIATIONS : [])], (given) =>
  expectInvariant(given, { runbook: typedPage(readRunbook(given.id).runbook) }),
);
