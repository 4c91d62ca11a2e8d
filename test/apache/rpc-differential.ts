/** Calls by chance over Hadoop's RPC, each to a server of Apache's and to ours (lockstep.ts). */
import type { Endpoint } from '../../src/host/host.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { createRpcClient, type RpcClient } from '../../src/wire/hadoop/rpc/client.js';
import type { ProtocolSpec } from '../../src/wire/hadoop/rpc/spec.js';
import type { Exemption } from './exemptions.js';
import { Lockstep } from './lockstep.js';

export interface RandomCall {
  readonly method: string;
  readonly request: object;
  readonly user?: string;
}

const fromMs = Date.now() - 60_000;

function textOf(value: unknown): string {
  return JSON.stringify(value, (_name, part: unknown) => {
    if (typeof part === 'bigint') return part >= fromMs && part <= Date.now() + 60_000 ? 'NOW' : String(part);
    const bytes = part as { type?: string; data?: number[] } | null;
    return bytes?.type === 'Buffer' ? Buffer.from(bytes.data!).toString('latin1') : part;
  });
}

export const lineOf = ({ user, method, request }: RandomCall): string => `${user ?? ''} ${method} ${textOf(request)}`;

/** An answer as text; an exception is its class and the first line of its message. */
export async function answerOf(
  client: RpcClient,
  protocol: ProtocolSpec,
  at: Endpoint,
  { method, request, user = 'root' }: RandomCall,
): Promise<string> {
  const answer = await client
    .call(protocol, method, at, request, { user, timeoutMs: 30_000 })
    .catch(({ data, message }: { data?: { className?: string }; message: string }) => {
      return `${data?.className}: ${message.split('\n')[0]}`;
    });
  return textOf(answer).replaceAll(at.host, 'HERE');
}

interface Asked {
  readonly protocol: ProtocolSpec;
  readonly port: number;
  /** Where the two servers are. */
  readonly theirs: string;
  readonly own: string;
  /** What may differ: it is left out on both sides. */
  readonly chance: RegExp;
}

export class RpcDifferential {
  readonly #client = createRpcClient(createLiveHost({ id: 'client' }), { user: 'root' });
  readonly #of: Asked;
  readonly #servers: Lockstep<string>;

  constructor(seed: number, of: Asked) {
    this.#of = of;
    this.#servers = new Lockstep(seed, of);
  }

  async ask(host: string, call: RandomCall): Promise<string> {
    const { protocol, port, chance } = this.#of;
    return (await answerOf(this.#client, protocol, { host, port }, call)).replace(chance, '');
  }

  /** Asks both, and gives back the answer; see Lockstep for `excused`. */
  both(call: RandomCall, excused?: (theirs: string, own: string) => Exemption | undefined): Promise<string> {
    return this.#servers.both(lineOf(call), (host) => this.ask(host, call), excused);
  }

  close(): void {
    this.#client.close();
  }
}
