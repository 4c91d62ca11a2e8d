/** The Znodes view: the tree with data and Stat. HA znodes are decoded, and ephemerals name their owner. */
import { isUtf8 } from 'node:buffer';
import { zxidText } from '../../base/zxid.js';
import type { Znode } from '../../cluster/inspect/inspection.js';
import { servicesOf } from '../../observe/cluster-state.js';
import type { Stat } from '../../wire/zookeeper/data/stat.js';
import { agoText, countText, whenText, zxidParts } from '../protocol/format.js';
import {
  BREADCRUMB,
  LOCK,
  MEANINGS,
  activeNodeFields,
  activeNodeInfo,
  baseName,
  treeOf,
} from '../protocol/ha-znodes.js';
import { cut, detailPage, heading, note, sections, table, type Column, type Content } from '../protocol/layout.js';
import { localId, rolesOfKind } from '../protocol/roles.js';
import { ownerOf } from '../protocol/sessions.js';
import type { ViewInput } from '../protocol/view-input.js';
import { span, type Line, type Span } from '../text.js';
import type { ViewRow } from './view.js';
import { haZnodeRows } from './znodes-ha.js';

/** A row of the tree: a znode, or with `omitted` the number of its children that were not read. */
interface Entry {
  readonly znode: Znode;
  readonly indent: string;
  readonly omitted?: number;
}

export function znodesView(input: ViewInput): readonly ViewRow[] {
  const { status, width, nowMs } = input;
  if (rolesOfKind(status, 'zookeeper').length === 0)
    return note(width, 'This cluster has no ZooKeeper servers, and therefore no znodes.');
  const tree = treeOf(input);
  if (tree === undefined) return withoutTree(input);
  const entries = entriesOf(tree.root, '', '');
  const column = (title: string, value: (stat: Stat) => Content): Column<Entry> => ({
    title,
    value: ({ znode, omitted }) => (omitted === undefined && znode.stat !== undefined ? value(znode.stat) : ''),
  });
  const count = entries.filter(({ omitted }) => omitted === undefined).length;
  return [
    heading(
      width,
      'Znodes',
      span(`${count} ${count === entries.length ? 'in all' : 'shown'}`, 'dim'),
      span(`read from ${tree.server}`, 'dim'),
      span('◆ ephemeral', 'dim'),
    ),
    ...table<Entry>(
      width,
      [
        { title: 'ZNODE', value: (entry) => nameLine(entry, Math.max(30, Math.floor(width * 0.45))) },
        column('OWNER', (stat) => span(ownerText(input, stat) ?? '', 'mark')),
        { ...column('VER', (stat) => stat.version), align: 'right', optional: 1 },
        { ...column('BYTES', (stat) => stat.dataLength), align: 'right', optional: 2 },
        { ...column('CZXID', (stat) => zxidText(stat.czxid)), optional: 5 },
        { ...column('MZXID', (stat) => zxidText(stat.mzxid)), optional: 4 },
        { ...column('MODIFIED', (stat) => (stat.mtime ? agoText(nowMs, Number(stat.mtime)) : '')), optional: 3 },
        { title: 'DATA', value: ({ znode, omitted }) => (omitted ? '' : dataSummary(znode, width)), minWidth: 22 },
      ],
      entries,
      ({ znode, omitted }) => {
        if (omitted !== undefined) return {};
        const role = znode.stat && ownerOf(input, znode.stat.ephemeralOwner);
        return { id: znode.path, ...(role === undefined ? {} : { role }), details: () => znodeDetails(input, znode) };
      },
    ),
  ];
}

function withoutTree(input: ViewInput): readonly ViewRow[] {
  const { status, inspection, width } = input;
  const znodes = inspection?.znodes;
  if (inspection !== undefined && znodes === undefined) return note(width, 'Reading the znode tree…');
  const reason =
    znodes !== undefined && 'problem' in znodes
      ? note(width, `The znode tree cannot be read: ${znodes.problem}.`, 'wait')
      : note(width, 'The znode tree is not recorded. These HA znodes are derived from the events.');
  const services = servicesOf(status).filter(
    ({ nameservice, electionUnreadable }) =>
      electionUnreadable === undefined && rolesOfKind(status, 'zkfc', nameservice).length > 0,
  );
  return sections(
    reason,
    ...services.map((service) => [
      heading(width, `HA znodes of ${service.nameservice}`),
      ...haZnodeRows(input, service),
    ]),
  );
}

function entriesOf(znode: Znode, indent: string, below: string): readonly Entry[] {
  const omitted = (znode.stat?.numChildren ?? 0) - znode.children.length;
  const children = znode.children.flatMap((child, index) => {
    const isLast = omitted <= 0 && index === znode.children.length - 1;
    return entriesOf(child, `${below}${isLast ? '└ ' : '├ '}`, `${below}${isLast ? '  ' : '│ '}`);
  });
  return [{ znode, indent }, ...children, ...(omitted > 0 ? [{ znode, indent: `${below}└ `, omitted }] : [])];
}

function nameLine({ znode, indent, omitted }: Entry, maxWidth: number): Line {
  const name = omitted === undefined ? span(baseName(znode.path) || '/') : span(`… ${omitted} more`, 'dim');
  const line = [span(indent, 'dim'), name];
  return cut(line, maxWidth);
}

/** ZooKeeper marks containers and TTL znodes with reserved values of ephemeralOwner. */
function kindOf({ ephemeralOwner }: Stat): 'persistent' | 'container' | 'TTL' | 'ephemeral' {
  if (ephemeralOwner === 0n) return 'persistent';
  if (ephemeralOwner === -(1n << 63n)) return 'container';
  return ephemeralOwner >> 56n === -1n ? 'TTL' : 'ephemeral';
}

function ownerText(input: ViewInput, stat: Stat): string | undefined {
  const kind = kindOf(stat);
  if (kind !== 'ephemeral') return kind === 'persistent' ? undefined : kind;
  const session = stat.ephemeralOwner;
  const id = zxidText(session);
  const owner = ownerOf(input, session);
  return `◆ ${owner ? localId(owner) : input.width < 100 ? `…${id.slice(-6)}` : id}`;
}

/** UTF-8 without control characters as text, and anything else in hexadecimal. */
function dataText(data: Buffer): string {
  const text = data.toString('utf8');
  return isUtf8(data) && !/[^\P{Cc}\t\r\n]/u.test(text)
    ? text
    : `hex ${data.toString('hex').replace(/..(?!$)/g, '$& ')}`;
}

function dataSummary(znode: Znode, width: number): Span {
  const { data, stat } = znode;
  if (stat === undefined) return span('its ACL denies reading', 'wait');
  if (data === undefined) return span(`${countText(stat.dataLength, 'byte')}, not read`, 'dim');
  const info = activeNodeInfo(znode);
  if (info === undefined) return span(dataText(data).slice(0, width));
  const more = width < 120 ? '' : `, ZKFC port ${info.zkfcPort}, nameservice ${info.nameserviceId}`;
  return span(`${info.namenodeId} at ${info.hostname}:${info.port}${more}`, 'mark');
}

function znodeDetails(input: ViewInput, znode: Znode): readonly Line[] {
  const { width, nowMs } = input;
  const { path, stat, data } = znode;
  if (stat === undefined) return detailPage(width, path, [['data', dataSummary(znode, width).text]]);
  const name = baseName(path);
  const info = activeNodeInfo(znode);
  const time = (ms: bigint): string => (ms === 0n ? '0' : whenText(nowMs, Number(ms)));
  const owner = kindOf(stat) === 'ephemeral' ? ownerOf(input, stat.ephemeralOwner) : undefined;
  return detailPage(
    width,
    `${path} (${kindOf(stat)})`,
    [
      ...activeNodeFields(info),
      ['data', data === undefined ? dataSummary(znode, width).text : dataText(data) || 'empty'],
      ['cZxid', zxidText(stat.czxid), `${zxidParts(stat.czxid)}, created it`],
      ['ctime', time(stat.ctime)],
      ['mZxid', zxidText(stat.mzxid), `${zxidParts(stat.mzxid)}, last set its data`],
      ['mtime', time(stat.mtime)],
      ['pZxid', zxidText(stat.pzxid), `${zxidParts(stat.pzxid)}, last added or removed a child`],
      ['cversion', stat.cversion, 'changes to its children'],
      ['dataVersion', stat.version, 'changes to its data'],
      ['aclVersion', stat.aversion, 'changes to its ACL'],
      ['ephemeralOwner', zxidText(stat.ephemeralOwner), owner === undefined ? '' : `the session of ${owner}`],
      ['dataLength', stat.dataLength],
      ['numChildren', stat.numChildren],
    ],
    ...(name === LOCK || name === BREADCRUMB ? [MEANINGS[name]] : []),
  );
}
