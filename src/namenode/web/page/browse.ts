/**
 * The page's look around the file system, over WebHDFS: directories, and where a file's blocks are. Part of script.ts.
 */
export const BROWSE = String.raw`
const webhdfs = (path, query) => '/webhdfs/v1' + path.split('/').map(encodeURIComponent).join('/') + '?' +
  new URLSearchParams({ ...query, ...(user() ? { 'user.name': user() } : {}) });
const user = () => localStorage.getItem('user') || '';
const link = (path) => '#browse' + path.split('/').map(encodeURIComponent).join('/');

const ask = (path, op, more) => getJson(webhdfs(path, { op, ...more }));

function mode(status) {
  const bits = parseInt(status.permission, 8);
  const letters = [...'rwxrwxrwx'].map((letter, at) => (bits & (256 >> at) ? letter : '-'));
  if (bits & 512) letters[8] = letters[8] === 'x' ? 't' : 'T';
  return (status.type === 'DIRECTORY' ? 'd' : '-') + letters.join('') + (status.aclBit ? '+' : '');
}

function crumbs(path) {
  const names = path.split('/').filter(Boolean);
  return h('h2', { class: 'name' }, h('a', { href: link('/') }, 'root'), names.map((name, at) =>
    [' / ', h('a', { href: link('/' + names.slice(0, at + 1).join('/')) }, name)]));
}

function asking(path) {
  const form = h('form', {}, h('input', { name: 'path', value: path, 'aria-label': 'Path', autocomplete: 'off' }),
    h('input', { name: 'user', value: user(), placeholder: 'as ' + about.staticUser, size: 10, 'aria-label': 'User' }),
      h('button', {}, 'Go'));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    localStorage.setItem('user', form.user.value.trim());
    const to = link('/' + form.path.value.replace(/^\s*\/*/, ''));
    if (location.hash === to) show();
    else location.hash = to;
  });
  return form;
}

/** The key gives each path its own form and listeners. */
const browser = (path, ...content) =>
  h('section', { class: 'wide', 'data-key': path }, crumbs(path), asking(path), content);

async function browse(all, path) {
  try {
    const status = (await ask(path, 'GETFILESTATUS')).FileStatus;
    return [browser(path, status.type === 'DIRECTORY' ? await directory(path) : await file(all, path, status))];
  } catch (error) {
    if (error instanceof NoAnswerError) throw error;
    return [browser(path, error.exception === 'StandbyException'
      ? h('p', { class: 'soft' }, 'A standby serves no files. Ask the active NameNode: ',
        about.others.map(({ id, url }) => [h('a', { href: url + link(path) }, id), ' ']))
      : h('p', { class: 'bad' }, error.message))];
  }
}

/** How many parts of dfs.ls.limit entries are shown, by path. Each poll lists them again. */
const shownParts = new Map();

async function directory(path) {
  const parts = shownParts.get(path) ?? 1;
  let entries = [];
  let remaining = Infinity;
  for (let part = 0; part < parts && remaining > 0; part++) {
    const after = part === 0 ? {} : { startAfter: entries.at(-1).pathSuffix };
    const listing = (await ask(path, 'LISTSTATUS_BATCH', after)).DirectoryListing;
    entries = entries.concat(listing.partialListing.FileStatuses.FileStatus);
    remaining = listing.remainingEntries;
  }
  const more = h('button', {}, 'Show more');
  more.addEventListener('click', () => {
    shownParts.set(path, (shownParts.get(path) ?? 1) + 1);
    show();
  });
  const under = path === '/' ? '/' : path + '/';
  return [table([['Name', 'name'], ['Size', 'number'], ['Permission'], ['Owner'], ['Group'], ['Replicas', 'number'],
    ['Changed']],
    entries.map((entry) => [
      h('a', { href: link(under + entry.pathSuffix) }, entry.pathSuffix + (entry.type === 'DIRECTORY' ? '/' : '')),
      entry.type === 'DIRECTORY' ? '' : size(entry.length), h('code', {}, mode(entry)), entry.owner, entry.group,
      entry.replication || '', moment(entry.modificationTime)]),
    'This directory is empty.'),
    remaining > 0 ? h('p', {}, number(remaining) + (remaining === 1 ? ' more entry. ' : ' more entries. '), more) : ''];
}

function replicas(all, nodes) {
  if (nodes.length === 0) return h('span', { class: 'bad' }, 'nowhere');
  return h('span', {}, nodes.map(({ hostName, ipAddr, xferPort }, at) => {
    const state = dataNodeState(all, ipAddr + ':' + xferPort);
    return [at > 0 ? ', ' : '',
      h('span', { class: TONES[state] }, state === 'live' ? hostName : hostName + ' (' + state + ')')];
  }));
}

async function file(all, path, status) {
  const blocks = (await ask(path, 'GET_BLOCK_LOCATIONS')).LocatedBlocks.locatedBlocks;
  return [facts([['Permission', h('code', {}, mode(status))], ['Owner', status.owner + ':' + status.group],
      ['Size', size(status.length)], ['Replication', status.replication], ['Changed',
        moment(status.modificationTime)]]),
    downloadLink(path),
    table([['Block'], ['Size', 'number'], ['Replicas on', 'name']], blocks.map((located) => [
      'blk_' + located.block.blockId, size(located.block.numBytes), replicas(all, located.locations)]),
      'It has no blocks.')];
}
`;
