/**
 * What a server shows over HTTP: the AdminServer, which is there unless it is switched off, and the metrics that
 * Prometheus fetches, which are there only when zoo.cfg asks for them. Mirrors where JettyAdminServer and
 * PrometheusMetricsProvider read their settings.
 */
import type { Endpoint } from '../../base/endpoint.js';
import { shownSetting } from '../../base/shown/setting.js';
import type { TlsConfig } from '../quorum-peer-config.js';
import type { Settings } from './settings.js';
import { serverTlsOf } from './tls.js';
import { boolean, portNumber } from './values.js';
import type { ZooFile } from './zoo-file.js';
import { propertyLine } from '../properties.js';

export interface AdminServerConfig {
  readonly endpoint: Endpoint;
  /** Below it lie the commands: `/commands`. */
  readonly commandUrl: string;
  readonly idleTimeoutMs: number;
  /** zoo.cfg as text, for `initial_configuration`; a server of an ensemble does not tell it. */
  readonly initialConfiguration: string | undefined;
  readonly systemProperties: ReadonlyMap<string, string>;
  /** Undefined: in the clear alone. */
  readonly tls: (TlsConfig & { readonly alsoPlain: boolean }) | undefined;
}

export interface MetricsConfig {
  readonly endpoint: Endpoint;
  readonly exportJvmInfo: boolean;
}

export function adminServerOf(zoo: ZooFile, settings: Settings, distributed: boolean): AdminServerConfig | undefined {
  if (settings.get('zookeeper.admin.enableServer') === 'false') return undefined;
  return {
    endpoint: {
      host: settings.get('zookeeper.admin.serverAddress') ?? '0.0.0.0',
      port: settings.integer('zookeeper.admin.serverPort', 8080),
    },
    commandUrl: settings.get('zookeeper.admin.commandURL') ?? '/commands',
    idleTimeoutMs: settings.integer('zookeeper.admin.idleTimeout', 30_000),
    initialConfiguration: distributed ? undefined : shownText(zoo),
    systemProperties: new Map([...settings.all()].map(([key, value]) => [key, shownSetting(key, value)])),
    tls: adminTlsOf(settings),
  };
}

/** Without comments, which can have an old password. */
const shownText = ({ properties }: ZooFile): string =>
  [...properties].map(([key, { value }]) => `${propertyLine(key, shownSetting(key, value))}\n`).join('');

/** With the keys of the ports between servers, as there; nobody has to show a certificate. */
function adminTlsOf(settings: Settings): AdminServerConfig['tls'] {
  const name = ['zookeeper.admin.forceHttps', 'zookeeper.admin.portUnification'].find((key) =>
    settings.flag(key, false),
  );
  if (name === undefined) return undefined;
  const tls = serverTlsOf(settings, 'zookeeper.ssl.quorum', settings.place(name));
  return { ...tls, clientAuth: 'none', alsoPlain: name.endsWith('portUnification') };
}

export function metricsOf({ properties }: ZooFile): MetricsConfig | undefined {
  if (properties.get('metricsProvider.className')?.value.includes('.prometheus.') !== true) return undefined;
  const port = properties.get('metricsProvider.httpPort');
  const jvm = properties.get('metricsProvider.exportJvmInfo');
  return {
    endpoint: {
      host: properties.get('metricsProvider.httpHost')?.value ?? '0.0.0.0',
      port: port === undefined ? 7000 : portNumber(port),
    },
    exportJvmInfo: jvm === undefined || boolean(jvm),
  };
}
