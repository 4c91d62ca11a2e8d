/** Commands that have the NameNodes read something again: under HA all of them, whatever became of the one before. */
import {
  genericRefreshProtocol,
  refreshAuthorizationPolicyProtocol,
  refreshCallQueueProtocol,
  refreshUserMappingsProtocol,
} from '../../../wire/hadoop/protocols/refresh.js';
import type { ProtocolSpec } from '../../../wire/hadoop/rpc/spec.js';
import type { Admin } from './admin.js';
import { oneAfterAnother } from './everywhere.js';
import { CallFault } from './fault.js';

type Refresh = (admin: Admin, words: readonly string[]) => Promise<number>;

/** `what`: as in "Refresh service acl successful". */
function refresh<P extends ProtocolSpec>(protocol: P, method: keyof P['methods'] & string, what: string): Refresh {
  return async (admin) => {
    const { out } = admin.world;
    const fs = await admin.fileSystem();
    const nameNodes = await admin.nameNodesOf(fs);
    if (fs.nameservice === undefined) {
      await nameNodes[0]!.ask(protocol, method, {} as never);
      out(`Refresh ${what} successful`);
      return 0;
    }
    return oneAfterAnother(
      nameNodes,
      async (nameNode) => {
        await nameNode.ask(protocol, method, {} as never);
        out(`Refresh ${what} successful for ${nameNode.text}`);
      },
      ({ text }) => out(`Refresh ${what} failed for ${text}`),
    );
  };
}

export const refreshServiceAcl = refresh(refreshAuthorizationPolicyProtocol, 'refreshServiceAcl', 'service acl');
export const refreshCallQueue = refresh(refreshCallQueueProtocol, 'refreshCallQueue', 'call queue');
export const refreshUserToGroupsMappings = refresh(
  refreshUserMappingsProtocol,
  'refreshUserToGroupsMappings',
  'user to groups mapping',
);
export const refreshSuperUserGroupsConfiguration = refresh(
  refreshUserMappingsProtocol,
  'refreshSuperUserGroupsConfiguration',
  'super user groups configuration',
);

/** `-refresh host:ipc_port identifier [args]`: any daemon, and what it has under that name. */
export async function genericRefresh(admin: Admin, words: readonly string[]): Promise<number> {
  const { out } = admin.world;
  const [address = '', identifier = '', ...args] = words;
  const daemon = await admin.daemonAt(address);
  try {
    const { responses } = await daemon.ask(genericRefreshProtocol, 'refresh', { identifier, args });
    out('Refresh Responses:\n');
    for (const { exitStatus = -1, userMessage, senderName } of responses)
      out(`${senderName === undefined ? '' : `${senderName}: `}${userMessage ?? ''} (exit ${exitStatus})`);
    const failed = responses.map(({ exitStatus = -1 }) => exitStatus).filter((status) => status !== 0);
    return (failed.length > 1 ? -1 : (failed[0] ?? 0)) & 255;
  } catch (error) {
    if (!(error instanceof CallFault)) throw error;
    out('Failed to get response.\n');
    return 255;
  }
}
