/** The part of the page's script that downloads a file. A plain link would hide a failure from the page. */
export const DOWNLOAD = `
const DOWNLOAD_IDLE_MS = 15000;
/** The notice about the latest download of each path. */
const downloads = new Map();

function downloadNotice(path) {
  const { text, failed } = downloads.get(path) ?? {};
  return h('p', { id: 'download', 'data-path': path, role: failed ? 'alert' : 'status',
    class: failed ? 'bad' : 'soft' }, text);
}

function reportDownload(path, notice) {
  downloads.set(path, notice);
  if ($('download')?.dataset.path === path) patchElement($('download'), downloadNotice(path));
}

function downloadLink(path) {
  const anchor = h('a', { href: webhdfs(path, { op: 'OPEN' }) }, 'Download');
  anchor.addEventListener('click', (event) => {
    event.preventDefault();
    if (!downloads.get(path)?.running) download(path);
  });
  return [h('p', {}, anchor), downloadNotice(path)];
}

async function download(path) {
  reportDownload(path, { text: 'Downloading…', running: true });
  try {
    const { dataNodes } = await getJson('/probe');
    const silent = Object.keys(dataNodes).filter((address) => dataNodes[address] === 'no answer');
    const { Location } = await ask(path, 'OPEN',
      { noredirect: true, ...(silent.length > 0 && { excludedatanodes: silent.join() }) });
    const content = await receive(Location);
    const url = URL.createObjectURL(content);
    h('a', { href: url, download: path.split('/').pop() }).click();
    setTimeout(() => URL.revokeObjectURL(url), 60000);
    reportDownload(path, { text: 'Received ' + size(content.size) + '.' });
  } catch (error) {
    reportDownload(path, { text: 'The download failed. ' + error.message, failed: true });
  }
}

/** Rejects unless the DataNode delivers the whole file. */
async function receive(url) {
  const idle = new AbortController();
  let timer;
  const restart = () => {
    clearTimeout(timer);
    timer = setTimeout(() => idle.abort(), DOWNLOAD_IDLE_MS);
  };
  let refusal = '';
  try {
    restart();
    const answer = await fetch(url, { signal: idle.signal });
    if (answer.ok) {
      const watch = new TransformStream({ transform: (chunk, out) => (restart(), out.enqueue(chunk)) });
      return await new Response(answer.body.pipeThrough(watch), { headers: answer.headers }).blob();
    }
    refusal = ': HTTP ' + answer.status;
  } catch {
    if (idle.signal.aborted) refusal = ': it sent nothing for ' + span(DOWNLOAD_IDLE_MS);
  } finally {
    clearTimeout(timer);
  }
  throw new Error('The DataNode at ' + new URL(url).host + ' did not deliver the file' + refusal + '.');
}
`;
