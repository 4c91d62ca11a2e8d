/** Takes a scene out of the page: into the address bar, the clipboard or a file. */
import { fragmentOf, LONGEST_FRAGMENT, type PlaygroundScene } from '../../scene-link.js';
import { replaceAddress } from '../address.js';
import { html } from '../dom.js';

/** Returns false, and leaves the address, if the scene is too long for a link. */
export function showInAddress(scene: PlaygroundScene): boolean {
  const fragment = fragmentOf(scene);
  if (fragment.length > LONGEST_FRAGMENT) return false;
  replaceAddress(fragment);
  return true;
}

/** Resolves with the name of the text that reports the outcome. */
export async function copyLink(scene: PlaygroundScene): Promise<'copied' | 'notCopied' | 'tooLongToShare'> {
  if (!showInAddress(scene)) return 'tooLongToShare';
  try {
    await navigator.clipboard.writeText(location.href);
    return 'copied';
  } catch {
    return 'notCopied';
  }
}

export function downloadDrill(file: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/yaml' }));
  html('a', { href, download: file }).click();
  // Some browsers read the blob only after the user has chosen a folder.
  setTimeout(() => URL.revokeObjectURL(href), 600_000);
}
