/** The lock and the breadcrumb as rows. The ZKFC view shows them, and the Znodes view when it has no tree. */
import type { ServiceState } from '../../observe/cluster-state.js';
import { agoText, whenText } from '../protocol/format.js';
import { LOCK, MEANINGS, activeNodeFields, activeNodeInfo, haZnodesOf, type HaZnode } from '../protocol/ha-znodes.js';
import { detailPage, note, table } from '../protocol/layout.js';
import { localId } from '../protocol/roles.js';
import type { ViewInput } from '../protocol/view-input.js';
import { span } from '../text.js';
import type { ViewRow } from './view.js';

export function haZnodeRows(input: ViewInput, service: ServiceState): readonly ViewRow[] {
  const { width, nowMs } = input;
  if (service.electionUnreadable !== undefined)
    return note(width, `The lock and the breadcrumb cannot be read: ${service.electionUnreadable.why}`, 'wait');
  const infoOf = ({ znode }: HaZnode): ReturnType<typeof activeNodeInfo> => znode && activeNodeInfo(znode);
  const addressOf = (znode: HaZnode): string | undefined => {
    const info = infoOf(znode);
    return info && `${info.hostname}:${info.port}`;
  };
  const ownerOf = ({ name, nameNode, zkfc }: HaZnode): string | undefined =>
    nameNode === undefined ? undefined : name === LOCK ? localId(zkfc ?? 'a session') : 'persistent';
  return table<HaZnode>(
    width,
    [
      { title: 'ZNODE', value: ({ name }) => name },
      {
        title: 'NAMES',
        value: ({ nameNode }) => (nameNode ? span(localId(nameNode), 'mark') : span('absent', 'wait')),
      },
      ...(input.inspection === undefined ? [] : [{ title: 'ADDRESS', value: addressOf, optional: 3 }]),
      { title: 'OWNER', value: ownerOf },
      { title: 'SESSION', value: ({ session }) => session, optional: 2 },
      { title: 'WRITTEN', value: ({ changedMs }) => changedMs && agoText(nowMs, changedMs), optional: 1 },
    ],
    haZnodesOf(input, service),
    (znode) => ({
      id: `${service.nameservice} ${znode.name}`,
      ...(znode.zkfc === undefined ? {} : { role: znode.zkfc }),
      details: () =>
        detailPage(
          width,
          znode.znode?.path ?? znode.name,
          [
            ['Names', znode.nameNode ?? 'no NameNode: the znode does not exist'],
            ['Owner', znode.zkfc],
            ['Session', znode.session],
            ['Written', znode.changedMs && whenText(nowMs, znode.changedMs)],
            ...activeNodeFields(infoOf(znode)),
          ],
          MEANINGS[znode.name],
        ),
    }),
  );
}
