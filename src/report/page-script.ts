/** The report's one script: the table of events is filtered by words and by weight. The page is whole without it. */
export const PAGE_SCRIPT = `
(() => {
  const table = document.querySelector('.events');
  if (table === null) return;
  document.documentElement.classList.add('scripted');
  const words = document.querySelector('#words');
  const details = document.querySelector('#details');
  const count = document.querySelector('#count');
  const rows = [...table.tBodies[0].rows].map((row) => ({ row, text: row.textContent.toLowerCase() }));
  const filter = () => {
    const wanted = words.value.toLowerCase().split(/\\s+/).filter((word) => word !== '');
    let shown = 0;
    for (const { row, text } of rows) {
      const isWanted = wanted.every((word) => text.includes(word));
      const fits = isWanted && (details.checked || !row.classList.contains('detail'));
      row.hidden = !fits;
      if (fits) shown += 1;
    }
    count.textContent = shown + ' of ' + rows.length;
  };
  words.addEventListener('input', filter);
  details.addEventListener('change', filter);
  filter();
})();
`;
