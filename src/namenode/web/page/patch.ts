/** The part of the page's script that updates the document in place, which keeps the selection, focus and input. */
export const PATCH = `
const keyOf = (node) => node.nodeName + ' ' + (node.dataset?.key ?? '');

/** Makes the children of parent equal to wanted. Nodes with the same name and data-key are kept, in their order. */
function patch(parent, wanted) {
  const old = Map.groupBy(parent.childNodes, keyOf);
  const nodes = wanted.map((node) => {
    const kept = old.get(keyOf(node))?.shift();
    if (kept instanceof Text) patchText(kept, node.data);
    else if (kept !== undefined) patchElement(kept, node);
    return kept ?? node;
  });
  for (const node of [...old.values()].flat()) node.remove();
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
}

function patchElement(kept, wanted) {
  for (const name of kept.getAttributeNames()) if (!wanted.hasAttribute(name)) kept.removeAttribute(name);
  for (const { name, value } of wanted.attributes)
    if (kept.getAttribute(name) !== value) kept.setAttribute(name, value);
  patch(kept, [...wanted.childNodes]);
}

/** Replaces only the part that differs. */
function patchText(kept, text) {
  const { data } = kept;
  if (data === text) return;
  const most = Math.min(data.length, text.length);
  let start = 0;
  let end = 0;
  while (start < most && data[start] === text[start]) start++;
  while (start + end < most && data.at(-1 - end) === text.at(-1 - end)) end++;
  kept.replaceData(start, data.length - start - end, text.slice(start, text.length - end));
}
`;
