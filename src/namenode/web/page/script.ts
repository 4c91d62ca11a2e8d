/**
 * The first part of the page's script: elements, formats, and every tab but Files, which is in browse.ts. It is plain
 * JavaScript, and never takes text for HTML.
 */
export const SCRIPT = String.raw`
'use strict';
const about = JSON.parse(document.getElementById('about').textContent);
const $ = (id) => document.getElementById(id);

/** An element: h('td', { class: 'number' }, 'text', child...) */
function h(name, attributes, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) if (value !== undefined) element.setAttribute(key,
    value);
  element.append(...children.flat(Infinity).filter((child) => child !== undefined && child !== null && child !== ''));
  return element;
}
const section = (title, ...children) => h('section', { 'data-key': title }, h('h2', {}, title), ...children);
const wide = (title, ...children) =>
  h('section', { class: 'wide', 'data-key': title }, h('h2', {}, title), ...children);
const facts = (rows) =>
  h('dl', {}, rows.filter((row) => row[1] !== undefined).map(([name, value, kind]) =>
    [h('dt', { 'data-key': name }, name),
      h('dd', { class: kind, 'data-key': name }, value instanceof Node ? value : String(value))]));
/** The first cell identifies its row. */
const table = (heads, rows, empty) => rows.length === 0 ? h('p', { class: 'soft' }, empty) :
  h('div', { class: 'scroll' }, h('table', {},
    h('thead', {}, h('tr', {}, heads.map(([text, kind]) => h('th', { class: kind, scope: 'col' }, text)))),
    h('tbody', {}, rows.map((row) => h('tr', { 'data-key': row[0].textContent ?? row[0] }, row.map((cell, at) =>
      h('td', { class: heads[at][1] }, cell instanceof Node ? cell : String(cell))))))));
const bar = (...parts) => h('div', { class: 'bar' }, parts.map((part) =>
  h('i', { style: 'width:' + Math.max(0, Math.min(100, part)).toFixed(2) + '%' })));

const number = (value) => Number(value || 0).toLocaleString('en');
function size(bytes) {
  const unit = bytes < 1024 ? 0 : Math.min(5, Math.floor(Math.log2(bytes) / 10));
  return (unit === 0 ? bytes : (bytes / 1024 ** unit).toFixed(1)) + ' ' + ['B', 'KB', 'MB', 'GB', 'TB', 'PB'][unit];
}
function moment(ms) {
  return ms > 0 ? new Date(ms).toLocaleString() : 'never';
}
function span(ms) {
  const s = Math.round(ms / 1000);
  return ms < 10000 ? (ms / 1000).toFixed(1) + ' s' : s < 120 ? s + ' s' : s < 7200 ? Math.round(s / 60) + ' min' :
    s < 172800 ? Math.round(s / 3600) + ' h' : Math.round(s / 86400) + ' days';
}

const TONES = { 'in sync': 'good', 'In Service': 'good', 'reachable': 'soft', 'not written': 'soft', 'unknown': 'soft',
  'out of sync': 'bad', 'newer writer': 'bad', 'error': 'bad', 'no answer': 'bad', 'no heartbeat': 'bad' };
const stateWord = (text) => h('span', { class: TONES[text] ?? 'warn' }, text);
const dataNodeState = (all, address) => all.probe.dataNodes[address] ?? 'unknown';

function upgradeNote({ startTime, createdRollbackImages }) {
  return 'A rolling upgrade began ' + moment(startTime) + '. ' + (createdRollbackImages
    ? 'The rollback image is ready. Proceed, then finalize the upgrade.'
    : 'The rollback image is being saved. Wait for it.');
}

function journalRows(all) {
  const journals = JSON.parse(all.NameNodeInfo.NameJournalStatus);
  const segment = journals.find(({ manager }) => manager.startsWith('QJM'))?.stream.split('\n')[0] ?? '';
  const shared = all.probe.journalNodes.map(({ address, state, report }) =>
    ['QJM to ' + address, stateWord(state), report === undefined ? '' : segment + report]);
  const local = journals.filter(({ manager }) => !manager.startsWith('QJM')).map(({ manager, stream, disabled }) => [
    manager.replace(/^FileJournalManager\(root=(.*)\)$/, '$1'),
    stateWord(disabled === 'true' ? 'out of sync' : stream === 'null' ? 'not written' : 'in sync'),
    stream === 'null' ? '' : stream]);
  return [...shared, ...local];
}

function dataNodeCounts(all) {
  const states = Object.values(JSON.parse(all.NameNodeInfo.LiveNodes)).map((node) => dataNodeState(all, node.xferaddr));
  const count = (state) => states.filter((each) => each === state).length;
  const others = Object.entries({ 'no answer': 'not answering', 'no heartbeat': 'without a heartbeat',
    'unknown': 'unknown' }).filter(([state]) => count(state) > 0);
  const dead = all.FSNamesystem.NumDeadDataNodes;
  return h('p', {}, h('a', { href: '#datanodes' }, number(count('live')) + ' DataNodes live'), ', ',
    others.map(([state, text]) => [h('span', { class: TONES[state] }, number(count(state)) + ' ' + text), ', ']),
    h('span', { class: dead > 0 ? 'bad' : 'soft' }, number(dead) + ' dead'));
}

function overview(all) {
  const info = all.NameNodeInfo;
  if (info === undefined) return [section('Loading', 'The image is being loaded: see ', h('a', { href: '#startup' },
    'Start-up'), '.')];
  const system = all.FSNamesystem;
  const transactions = JSON.parse(info.JournalTransactionInfo);
  const directories = JSON.parse(info.NameDirStatuses);
  const alarm = (count) => number(count) + (count > 0 ? ' !' : '');
  return [
    info.Safemode ? h('section', { class: 'wide note' }, info.Safemode) : '',
    info.RollingUpgradeStatus ? h('section', { class: 'wide note' }, upgradeNote(info.RollingUpgradeStatus)) : '',
    info.UpgradeFinalized ? '' : h('section', { class: 'wide note' },
      'An upgrade is not finalized: hdfs dfsadmin -finalizeUpgrade ends it, hdfs namenode -rollback undoes it.'),
    system.MissingBlocks > 0 && !info.Safemode
      ? h('section', { class: 'wide note bad' }, number(system.MissingBlocks) +
        ' blocks have no replica that can be read. hdfs fsck / -list-corruptfileblocks names their files.') : '',
    section('Capacity',
      info.Total === 0 ? h('p', { class: 'soft' }, 'No DataNode has reported any.') : [
        bar(info.PercentUsed, 100 * info.NonDfsUsedSpace / info.Total),
        facts([['Used', size(info.Used) + ' (' + info.PercentUsed.toFixed(1) + ' %)'],
          ['Non-DFS used', size(info.NonDfsUsedSpace)], ['Free', size(info.Free)], ['All', size(info.Total)]])],
      dataNodeCounts(all)),
    section('Files and blocks', facts([
      ['Files and directories', number(system.FilesTotal)], ['Blocks', number(system.BlocksTotal)],
      ['Missing blocks', alarm(system.MissingBlocks), system.MissingBlocks > 0 ? 'bad' : undefined],
      ['Under-replicated blocks', number(system.UnderReplicatedBlocks)],
      ['Corrupt blocks', number(system.CorruptBlocks)], ['Files being written',
        number(system.NumFilesUnderConstruction)],
      ['Snapshots', number(system.Snapshots)]])),
    wide('Journal', facts([
      ['Last transaction', transactions.LastAppliedOrWrittenTxId],
      ['Last checkpoint', transactions.MostRecentCheckpointTxId + ', ' + moment(system.LastCheckpointTime)],
      ['Edits read', all.NameNodeStatus.State === 'active' ? undefined :
        span(system.MillisSinceLastLoadedEdits) + ' ago']]),
      h('p', {}), table([['Journal', 'name'], ['State'], ['Writing']], journalRows(all))),
    section('This NameNode', facts([
      ['Nameservice', about.nameservice], ['Cluster', info.ClusterId], ['Block pool', info.BlockPoolId],
      ['Version', info.SoftwareVersion], ['Started', moment(info.NNStartedTimeInMillis)],
      ['State since', all.NameNodeStatus.LastHATransitionTime ?
        moment(all.NameNodeStatus.LastHATransitionTime) : undefined]])),
    section('Directories', facts([
      ...Object.entries(directories.active).map(([path, kind]) => [kind.toLowerCase().replaceAll('_', ' '), path]),
      ...Object.keys(directories.failed).map((path) => ['failed', path, 'bad'])])),
  ];
}

function datanodes(all) {
  const info = all.NameNodeInfo;
  if (info === undefined) return [section('Loading', 'The image is being loaded.')];
  const live = Object.entries(JSON.parse(info.LiveNodes)).sort();
  const dead = Object.entries(JSON.parse(info.DeadNodes)).sort();
  return [
    wide('Registered', table(
      [['DataNode', 'name'], ['State'], ['Last heartbeat', 'number'], ['Used'], ['', 'number'], ['Blocks', 'number'],
        ['Rack'], ['Version']],
      live.map(([name, node]) => [
        h('a', { href: 'http://' + node.infoAddr + '/jmx' }, name),
        stateWord(dataNodeState(all, node.xferaddr) === 'live' ? node.adminState : dataNodeState(all, node.xferaddr)),
        node.lastContact + ' s ago', bar(100 * node.used / Math.max(1, node.capacity)),
        size(node.used) + ' of ' + size(node.capacity), number(node.numBlocks), node.location, node.version]),
      'No DataNode has registered.')),
    dead.length === 0 ? '' : wide('Dead', table(
      [['DataNode', 'name'], ['Admin state'], ['Last contact', 'number'], ['Address']],
      dead.map(([name, node]) => [h('span', { class: 'bad' }, name), node.adminState,
        span(node.lastContact * 1000) + ' ago',
        node.xferaddr]), '')),
  ];
}

async function startup() {
  const progress = await getJson('/startupProgress');
  return [wide('Start-up: ' + Math.round(progress.percentComplete * 100) + ' % in ' + span(progress.elapsedTime),
    table([['Phase'], [''], ['Took', 'number'], ['']], progress.phases.map((phase) => [
      phase.desc, bar(phase.percentComplete * 100), phase.status === 'PENDING' ? '' : span(phase.elapsedTime),
      phase.file ? phase.file + ' (' + size(phase.size) + ')' : phase.steps.map((step) => step.desc + ' ' +
        number(step.count) + ' of ' + number(step.total)).join(', ')])))];
}
`;
