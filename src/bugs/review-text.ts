/** The known bugs of a cluster's releases for a terminal, the most harmful first. */
import { PRODUCTS } from '../cluster/plan/releases.js';
import { foldedText, HARM_TEXTS, rankBugs } from './rank.js';
import type { ExposedBug, ReleaseBugs } from './release-bugs.js';
import type { TextPage } from '../report/text-page.js';

const CAVEATS: Readonly<Record<ReleaseBugs['basis'], string>> = {
  release: '',
  line: 'This is a line of releases, so each bug may be in only some of them. Specify the full version.',
  vendor:
    "This is not Apache's build. Vendors backport fixes and features, so the number proves nothing: the list is " +
    "that of Apache's nearest release. Ask the vendor.",
  unlisted: 'The catalogue does not cover this release. The list is that of the nearest that it covers, if any.',
};
const INCOMPLETE = 'The catalogue has only bugs that halab has reproduced. Every release has others.';

export interface BugsView {
  /** Lists every bug, with its settings, effect and remedies. */
  readonly isVerbose: boolean;
  /** Adds each bug's nameservices. */
  readonly isFederated?: boolean;
}

export function addKnownBugs(page: TextPage, releases: readonly ReleaseBugs[], view: BugsView): void {
  if (releases.length === 0) return;
  page.gap();
  for (const { product, version, basis, roles, bugs } of releases) {
    const { name } = PRODUCTS[product];
    if (version === null) {
      page.paragraph('', [`Known bugs of ${name}:`, 'strong'], ' unknown, because no daemon reported its release.');
      continue;
    }
    const isMixed = releases.filter((each) => each.product === product).length > 1;
    const release = `${name} ${version}${isMixed ? ` (${roles.join(', ')})` : ''}`;
    const heading = `Known bugs that ${release} ${basis === 'release' ? 'has' : 'may have'} with these settings:`;
    const none = basis === 'release' ? ' none in the catalogue' : ' unknown';
    page.paragraph('', [heading, 'strong'], bugs.length === 0 ? none : '');
    const isUpgrading = releases.some((each) => each.product === product && (each.version ?? version) !== version);
    const { listed, folded } = rankBugs(bugs, { ...view, isUpgrading });
    for (const bug of listed) addBug(page, bug, view);
    if (folded.length > 0) page.paragraph('  ', foldedText(folded));
    if (basis !== 'release') page.paragraph('  ', CAVEATS[basis]);
  }
  page.paragraph('', INCOMPLETE);
  if (releases.some(({ bugs }) => bugs.length > 0)) page.line('For details and workarounds, run `halab bugs ID`.');
}

function addBug(page: TextPage, bug: ExposedBug, { isVerbose, isFederated }: BugsView): void {
  const { id, title, harm, fixedIn, exposedBy, nameservices, condition } = bug;
  const where = isFederated === true ? ` [${nameservices.join(', ')}]` : '';
  const fix = fixedIn === null ? 'no fix known' : `fixed in ${fixedIn}`;
  page.paragraph([`  ${id}: `, 'warn'], `${title} (${HARM_TEXTS[harm]}; ${fix})${where}`);
  if (!isVerbose) return;
  if (exposedBy.length > 0) page.paragraph('    Exposed by: ', exposedBy.join('; '));
  page.paragraph('    ', condition.consequence);
  page.paragraph('    Fix: ', condition.remedies.join(' '));
}
