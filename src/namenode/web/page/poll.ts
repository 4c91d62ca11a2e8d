/** The part of the page's script that polls. Every tab shows only what its last poll confirmed. */
export const POLL = `
const PAGES = { overview, datanodes, startup, browse };
/* Of Hadoop's own pages, which old links mean: dfshealth.html#tab-datanode, explorer.html#/user. */
const OTHERWISE = { '': 'browse', 'tab-datanode': 'datanodes', 'tab-startup-progress': 'startup' };
const FIRST = location.pathname === '/explorer.html' ? '/' : 'overview';
const STATES = { active: 'good', standby: 'soft', observer: 'soft', checking: 'soft', initializing: 'warn' };
const REFRESH_MS = 2000;
const TIMEOUT_MS = 4000;
let shown = 0;

class NoAnswerError extends Error {}

/** Rejects with a NoAnswerError, with the NameNode's RemoteException, or with the status of another refusal. */
async function getJson(url) {
  let answer;
  let text;
  try {
    answer = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    text = await answer.text();
  } catch (error) {
    throw new NoAnswerError('The NameNode does not answer: ' +
      (error.name === 'TimeoutError' ? 'it sent nothing for ' + TIMEOUT_MS / 1000 + ' s.' : 'the connection failed.'));
  }
  const json = answer.headers.get('Content-Type')?.includes('json') && text !== '' ? JSON.parse(text) : undefined;
  if (answer.ok && json !== undefined) return json;
  throw json?.RemoteException ?? new Error('The NameNode answered with HTTP ' + answer.status + '. ' + text);
}

/** The beans by name, and the probe of the JournalNodes and DataNodes. The probe can be slow, so it comes first. */
async function observe() {
  const all = { probe: await getJson('/probe') };
  for (const bean of (await getJson('/jmx?qry=Hadoop:*')).beans) all[bean.name.replace(/^.*name=/, '')] = bean;
  return all;
}

/** An active that has written nothing since a failover does not know of it, but the JournalNodes do. */
function stateOf({ NameNodeStatus: { State }, probe: { journalNodes } }) {
  const count = (...states) => journalNodes.filter(({ state }) => states.includes(state)).length;
  if (State !== 'active' || journalNodes.length === 0) return [State];
  if (count('newer writer') > journalNodes.length / 2)
    return ['replaced', 'This NameNode still reports that it is active, but another one has taken over the ' +
      'JournalNodes. It will abort at its next write.'];
  if (count('in sync', 'behind', 'reachable') > journalNodes.length / 2) return [State];
  return ['active, no quorum', 'This NameNode reports that it is active, but cannot write to a majority of the ' +
    'JournalNodes. Another NameNode may have taken over.'];
}

function showState(text) {
  patch($('state'), [new Text(text)]);
  $('state').className = 'badge ' + (STATES[text] || 'bad');
  $('content').ariaBusy = text === 'checking';
}

/** Decodes once. A percent sign that begins no valid escape was typed by hand, and stays. */
const decoded = (text) => text.replace(/(%[0-9a-f]{2})+/gi, (escapes) => {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return escapes;
  }
});

const alarmNote = (text) => h('section', { class: 'wide note bad', 'data-key': 'alarm' }, text);

async function poll() {
  const turn = ++shown;
  const [typed, ...rest] = (location.hash.slice(1) || FIRST).split('/');
  const name = OTHERWISE[typed] || typed;
  const page = Object.hasOwn(PAGES, name) ? name : 'overview';
  const path = '/' + rest.filter(Boolean).map(decoded).join('/');
  for (const link of document.querySelectorAll('nav a'))
    link.toggleAttribute('aria-current', link.getAttribute('href') === '#' + page);
  let state;
  let content;
  try {
    const all = await observe();
    const [word, warning] = stateOf(all);
    state = word;
    content = [warning === undefined ? '' : alarmNote(warning), ...(await PAGES[page](all, path))];
  } catch (error) {
    state = error instanceof NoAnswerError ? 'no answer' : 'unknown';
    content = [alarmNote(error.message), page === 'browse' ? browser(path) : ''];
  }
  if (turn !== shown) return;
  showState(state);
  patch($('content'), content.filter((part) => part !== ''));
  document.body.dataset.ready = page;
  setTimeout(() => turn === shown && poll(), REFRESH_MS);
}

/** Discards the poll that is under way. A hidden page does not poll. */
function show() {
  shown++;
  showState('checking');
  if (!document.hidden) poll();
}
addEventListener('hashchange', show);
addEventListener('visibilitychange', show);
show();
`;
