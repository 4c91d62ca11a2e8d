/** Which addresses a process in a lab may connect to or listen on. */
import type { Endpoint } from '../../base/endpoint.js';
import { LabError } from '../../base/errors.js';
import { isAddress, isLoopback, isWildcard } from '../../base/host-port.js';
import { symptomOr } from '../../base/symptoms.js';
import type { SharedHosts } from '../plan/shared-address.js';

export interface BoundaryOptions {
  /** The lab's addresses by lower-case name. It is called again for an unknown host, because hosts can join. */
  readonly hosts: () => ReadonlyMap<string, string>;
  /** The address of the lab host that the process runs on. */
  readonly address?: string | undefined;
  /** The command line that the user typed. */
  readonly typed?: readonly string[];
  /** Needed where hosts share an address. */
  readonly shared?: SharedHosts | undefined;
  /** The names of the process's host, if it must fail to listen on any other, as a real host does. */
  readonly ownNames?: readonly string[] | undefined;
}

/** A configuration value, with the place to name in an error. */
export interface ConfiguredValue {
  readonly where: string;
  readonly value: string;
}

const THIS_MACHINE = ['localhost', '127.0.0.1', '::1'];

/** The words of `text` that could be hosts, in lower case. */
function hostsIn(text: string): readonly string[] {
  return [...text.toLowerCase().matchAll(/\[([^\]]+)\]|[\p{L}\p{N}_.-]+/gu)].map(([word, inner]) => inner ?? word);
}

/** The hosts in `scheme://host` and `host:port`, and in the value of `-fs`. A path or a file name is not a host. */
function typedHosts(argv: readonly string[]): ReadonlySet<string> {
  const pieces = argv.flatMap((word, at) =>
    argv[at - 1] === '-fs' ? [word] : (word.match(/:\/\/[^/\s]+|(?<![^=,;\s])[^=,;/\s]+:\d+/g) ?? []),
  );
  return new Set(pieces.flatMap(hostsIn));
}

export class Boundary {
  readonly #options: BoundaryOptions;
  readonly #typed: ReadonlySet<string>;
  readonly #configurations: (() => Iterable<ConfiguredValue>)[] = [];
  readonly #initial: ReadonlyMap<string, string>;
  #addresses: ReadonlySet<string>;
  #hasLeft = false;
  #allowsAnyHost = false;

  constructor(options: BoundaryOptions) {
    this.#options = options;
    this.#typed = typedHosts(options.typed ?? []);
    this.#initial = options.hosts();
    this.#addresses = new Set(this.#initial.values());
  }

  /** A boundary that only translates the ports of the lab's hosts. */
  forAnyHost(): Boundary {
    const open = new Boundary(this.#options);
    open.#allowsAnyHost = true;
    return open;
  }

  /** Registers values that the process has read from files. They are searched only for a host outside the lab. */
  addConfiguration(values: () => Iterable<ConfiguredValue>): void {
    this.#configurations.push(values);
  }

  /** The host to connect to in place of `host`, usually the same. Throws LabError `OUTSIDE_LAB`. */
  destination(host: string): string {
    if (this.#allowsAnyHost) return host;
    const name = host.toLowerCase();
    const inside = this.#inside(host);
    if (inside !== undefined) return inside;
    if (this.#typed.has(name)) {
      this.#hasLeft ||= !THIS_MACHINE.includes(name);
      return host;
    }
    const where = this.#whereConfigured(name);
    const { address } = this.#options;
    const meansOwnHost = isWildcard(name) || (THIS_MACHINE.includes(name) && (where !== undefined || !isAddress(name)));
    if (meansOwnHost && address !== undefined) return address;
    // A peer named it: a DataNode that joined from this machine, or one of a cluster whose address the user typed.
    if (where === undefined && (this.#hasLeft || (isAddress(name) && isLoopback(name)))) return host;
    const place = where === undefined ? '' : `${where}: `;
    throw new LabError(
      'OUTSIDE_LAB',
      symptomOr(
        `java.net.UnknownHostException: ${host}`,
        `${place}${host} is not a host of this lab, so the lab does not connect to it`,
      ),
      { remedy: 'To reach it on purpose, type its address on the command line.', data: { host } },
    );
  }

  /** The endpoint to connect to in place of this one. Throws LabError `OUTSIDE_LAB`. */
  endpoint(asked: Endpoint): Endpoint {
    const host = this.destination(asked.host);
    const port = this.#options.shared?.portOf(asked) ?? asked.port;
    this.#refuseConfiguredPort(asked.host.toLowerCase(), port);
    return host === asked.host && port === asked.port ? asked : { ...asked, host, port };
  }

  isInside(host: string): boolean {
    return this.#inside(host) !== undefined;
  }

  sharedPorts(name: string): ReadonlyMap<number, number> | undefined {
    return this.#options.shared?.portsOf(name);
  }

  /**
   * The address to listen on in place of `host`: the process's own, unless `host` is in the lab or was typed.
   * Undefined if `ownNames` lacks it.
   */
  bindAddress(host: string): string | undefined {
    const { ownNames, address } = this.#options;
    if (ownNames && !isWildcard(host) && ![...ownNames, ...THIS_MACHINE, address].includes(host.toLowerCase()))
      return undefined;
    const isChosen = !isWildcard(host) && this.#typed.has(host.toLowerCase());
    return isChosen ? host : (this.#inside(host) ?? this.#options.address ?? '127.0.0.1');
  }

  /** The files may name a server of this machine, which has the same address as the lab's hosts. */
  #refuseConfiguredPort(name: string, port: number): void {
    if (!THIS_MACHINE.includes(name) || this.#typed.has(name) || this.#options.shared?.isForeign(port) !== true) return;
    const where = this.#whereConfigured(name, port);
    if (where === undefined) return;
    throw new LabError(
      'OUTSIDE_LAB',
      `${where}: ${name}:${port} is not in this lab, so the lab does not connect to it`,
      {
        remedy: 'To reach it on purpose, type its address on the command line.',
        data: { host: name, port },
      },
    );
  }

  /** A lab host as the Net of this process can resolve it; undefined for any other host. */
  #inside(host: string): string | undefined {
    const name = host.toLowerCase();
    if (this.#initial.has(name) || this.#addresses.has(name)) return host;
    const now = this.#options.hosts();
    this.#addresses = new Set(now.values());
    return this.#addresses.has(name) ? host : now.get(name);
  }

  #whereConfigured(name: string, port?: number): string | undefined {
    const names = THIS_MACHINE.includes(name) ? THIS_MACHINE : [name];
    for (const values of this.#configurations)
      for (const { where, value } of values()) {
        const words = hostsIn(value);
        // A value without any port means a default one.
        const hasPort = port === undefined || words.includes(String(port)) || !/:\d/.test(value);
        if (hasPort && words.some((word) => names.includes(word))) return where;
      }
    return undefined;
  }
}
