/** The NameNodes that the logs mention, by their RPC addresses. */
import { orElse } from '../../base/or-else.js';
import { ActiveNodeInfo } from '../../wire/hadoop/gen/ha-zk-info.js';
import type { Match } from '../../logs/messages/match.js';
import type { Member } from '../observation.js';
import { nameByHost } from './display-names.js';
import { shortHost } from './names.js';

type Endpoint = Pick<Member, 'host' | 'address' | 'port'>;

const PEER = /\[nnId=(nn\d+), ipcAddress=([^\s,]+)/;

/** Parses `host/address:port`, where either the host or the address can be missing. */
function parseEndpoint(text: string): Endpoint {
  const [place = '', port] = text.split(':');
  const [name, second] = place.split('/');
  const address = [second, name].find((each) => /^[\d.]+$/.test(each ?? ''));
  return { host: name || address, address, port };
}

function isSameHost(a: Endpoint, b: Endpoint): boolean {
  if (a.host === undefined || b.host === undefined) return false;
  // Addresses can change, so they decide only where a name says nothing.
  const isUnnamed = [a, b].some(({ host, address }) => host === address || host === 'localhost');
  return isUnnamed && a.address && b.address ? a.address === b.address : shortHost(a.host) === shortHost(b.host);
}

export class Members {
  readonly all: Member[] = [];
  /** The addresses of the NameNodes whose ids a standby has logged. */
  readonly #peers = new Map<string, string>();

  add(endpoint: Endpoint = {}): Member {
    const member = { id: '', displayName: '', ...endpoint };
    this.all.push(member);
    return member;
  }

  find(text: string): Member | undefined {
    const endpoint = parseEndpoint(text);
    const hasPort = ({ port, otherPorts = [] }: Member): boolean => [port, ...otherPorts].includes(endpoint.port);
    return this.all.find((each) => hasPort(each) && isSameHost(each, endpoint));
  }

  /**
   * A NameNode has up to three RPC ports, and an excerpt need not show that they belong together. So an unknown port
   * is taken to be that of its host's only NameNode, if others are known and all are on hosts of their own.
   */
  near(text: string): Member | undefined {
    const placed = this.all.filter(({ host }) => host !== undefined);
    const areApart = placed.every((one) => placed.every((other) => one === other || !isSameHost(one, other)));
    return this.find(text) ?? (placed.length > 1 && areApart ? this.onHost(text)[0] : undefined);
  }

  at(text: string): Member {
    return this.find(text) ?? this.add(parseEndpoint(text));
  }

  onHost(text: string): readonly Member[] {
    return this.all.filter((each) => isSameHost(each, parseEndpoint(text)));
  }

  /** The NameNode that a fencing message or a breadcrumb names. */
  targetOf({ name, values: { target, hex } }: Match): Member | undefined {
    if (target !== undefined) return this.at(target);
    const info = name === 'breadcrumb' && hex !== undefined ? decodeBreadcrumb(hex) : undefined;
    if (info === undefined) return undefined;
    // People rename the hosts in a paste, but not inside the breadcrumb, so it never adds a member.
    const member = this.near(`${info.hostname}:${info.port}`);
    if (member === undefined) return undefined;
    member.nameservice ??= info.nameserviceId;
    if (/^nn\d+$/.test(info.namenodeId)) member.id ||= info.namenodeId;
    return member;
  }

  /** A standby logs the id and address of a peer that it cannot reach. */
  learnPeer({ name, record }: Match): void {
    const [, id, address] = (name === 'roll-failed' && PEER.exec(record.message)) || [];
    if (id !== undefined && address !== undefined) this.#peers.set(id, address);
  }

  /** Keeps the ids that the logs show, if they are unique, and numbers and names the other members by host. */
  assignIds(): void {
    const keyOf = ({ host = 'zzz', address, port }: Member): string => `${host} ${address} ${port}`;
    this.all.sort((a, b) => keyOf(a).localeCompare(keyOf(b), 'en', { numeric: true }));
    for (const [id, address] of this.#peers) {
      const member = this.near(address);
      if (member !== undefined) member.id ||= id;
    }
    const taken = new Set<string>();
    for (const member of this.all) {
      if (taken.has(member.id)) member.id = '';
      taken.add(member.id);
      member.displayName = member.id || nameByHost('nn', member, this.all);
    }
    let number = 1;
    for (const member of this.all.filter(({ id }) => id === '')) {
      while (taken.has(`nn${number}`) || this.#peers.has(`nn${number}`)) number++;
      member.id = `nn${number++}`;
    }
  }
}

function decodeBreadcrumb(hex: string): ActiveNodeInfo | undefined {
  // The value may be truncated or masked.
  return orElse(() => ActiveNodeInfo.decode(Buffer.from(hex, 'hex')), undefined);
}
