/**
 * The page's look around the file system, over WebHDFS: directories, and where a file's blocks are. Part of script.ts.
 */
export const BROWSE = String.raw`
const webhdfs = (path, query) => '/webhdfs/v1' + path.split('/').map(encodeURIComponent).join('/') + '?' +
  new URLSearchParams({ ...query, ...(user() ? { 'user.name': user() } : {}) });
const user = () => localStorage.getItem('user') || '';
const link = (path) => '#browse' + path.split('/').map(encodeURIComponent).join('/');

async function ask(path, op) {
  const answer = await (await fetch(webhdfs(path, { op }))).json();
  if (answer.RemoteException) throw answer.RemoteException;
  return answer;
}

function mode(status) {
  const bits = parseInt(status.permission, 8);
  const letters = [...'rwxrwxrwx'].map((letter, at) => (bits & (256 >> at) ? letter : '-'));
  if (bits & 512) letters[8] = letters[8] === 'x' ? 't' : 'T';
  return (status.type === 'DIRECTORY' ? 'd' : '-') + letters.join('') + (status.aclBit ? '+' : '');
}

function crumbs(path) {
  const names = path.split('/').filter(Boolean);
  return h('h2', {}, h('a', { href: link('/') }, 'root'), names.map((name, at) =>
    [' / ', h('a', { href: link('/' + names.slice(0, at + 1).join('/')) }, name)]));
}

function asking(path) {
  const form = h('form', {}, h('input', { name: 'path', value: path, 'aria-label': 'Path', autocomplete: 'off' }),
    h('input', { name: 'user', value: user(), placeholder: 'as ' + about.staticUser, size: 10, 'aria-label': 'User' }),
      h('button', {}, 'Go'));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    localStorage.setItem('user', form.user.value.trim());
    const to = link('/' + form.path.value.trim().replace(/^\/+/, ''));
    if (location.hash === to) show();
    else location.hash = to;
  });
  return form;
}

async function browse(all, typed) {
  const path = typed.split('/').map(decodeURIComponent).join('/').replace(/(.)\/+$/, '$1');
  try {
    const status = (await ask(path, 'GETFILESTATUS')).FileStatus;
    return [h('section', { class: 'wide' }, crumbs(path), asking(path),
      status.type === 'DIRECTORY' ? await directory(path) : await file(path, status))];
  } catch (error) {
    const standby = error.exception === 'StandbyException';
    return [h('section', { class: 'wide' }, crumbs(path), asking(path),
      h('p', { class: standby ? 'soft' : 'bad' }, standby ? 'A standby serves no files. Ask the active NameNode: ' :
        error.message, standby ? about.others.map(({ id, url }) => [h('a', { href: url + link(path) }, id),
          ' ']) : ''))];
  }
}

async function directory(path) {
  const entries = (await ask(path, 'LISTSTATUS')).FileStatuses.FileStatus;
  const under = path === '/' ? '/' : path + '/';
  return table([['Permission'], ['Owner'], ['Group'], ['Size', 'number'], ['Replicas', 'number'], ['Changed'],
    ['Name']],
    entries.map((entry) => [h('code', {}, mode(entry)), entry.owner, entry.group,
      entry.type === 'DIRECTORY' ? '' : size(entry.length), entry.replication || '', moment(entry.modificationTime),
      h('a', { href: link(under + entry.pathSuffix) }, entry.pathSuffix + (entry.type === 'DIRECTORY' ? '/' : ''))]),
    'This directory is empty.');
}

async function file(path, status) {
  const blocks = (await ask(path, 'GET_BLOCK_LOCATIONS')).LocatedBlocks.locatedBlocks;
  return [facts([['Permission', h('code', {}, mode(status))], ['Owner', status.owner + ':' + status.group],
      ['Size', size(status.length)], ['Replication', status.replication], ['Changed',
        moment(status.modificationTime)]]),
    h('p', {}, h('a', { href: webhdfs(path, { op: 'OPEN' }), download: path.split('/').pop() }, 'Download')),
    table([['Block'], ['Size', 'number'], ['Replicas on']], blocks.map((located) => [
      'blk_' + located.block.blockId, size(located.block.numBytes),
      located.locations.map((node) => node.hostName).join(', ') || h('span', { class: 'bad' }, 'nowhere')]),
      'It has no blocks.')];
}
`;
