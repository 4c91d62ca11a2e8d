/**
 * What the web face of every daemon of Hadoop's has, whatever else is there: the headers of all its answers, what pages
 * of other sites may ask, /jmx, /prom, /conf, /stacks, /logLevel and /logs/. What people ask now and then is loaded
 * when it is asked for. Mirrors org.apache.hadoop.http.HttpServer2.
 */
import { isListed } from '../../base/access-list.js';
import type { Host } from '../../host/host.js';
import { datedHeaders, fixedHeaders } from './common-headers.js';
import { configurationAnswer, type ConfigurationProperty } from './configuration.js';
import { crossOrigin } from './cross-origin.js';
import { jmxResponse, type Bean } from './jmx.js';
import type { LogFile } from './logs.js';
import type { HttpHandler, HttpRequest, HttpResponse } from './server.js';
import { stacksAnswer } from './stacks.js';
import { staticUser } from './web-user.js';

export interface DaemonSettings {
  /** All keys. They are made when somebody asks. */
  readonly properties: ReadonlyMap<string, string>;
  readonly shown: () => readonly ConfigurationProperty[];
  /** Undefined: it runs on no machine, and has no logs there. */
  readonly site?: LogDirectory | undefined;
}

export interface LogDirectory {
  /** Of hadoop.log.dir, by name. */
  logFiles(): Promise<readonly LogFile[]>;
}

type Maybe<T> = T | Promise<T>;

/** `own`: the daemon's pages, which come first; undefined for what is none of them. */
export function daemonPages(
  host: Host,
  settings: DaemonSettings,
  beans: () => Maybe<readonly Bean[]>,
  own: (request: HttpRequest) => Maybe<HttpResponse | undefined>,
): HttpHandler {
  const isSet = (key: string): boolean => settings.properties.get(key)?.toLowerCase() === 'true';

  /** Where people are told apart, these are for administrators; on the web everybody is one and the same user. */
  const forbidden = (): HttpResponse | undefined => {
    const administrators = settings.properties.get('dfs.cluster.administrators') ?? '';
    const isAllowed =
      !isSet('hadoop.security.authorization') || isListed(administrators, staticUser(settings.properties), () => []);
    return isAllowed ? undefined : plain(403, 'Unauthenticated users are not authorized to access this page.');
  };

  const common = async ({ path, query, headers, method }: HttpRequest): Promise<HttpResponse | undefined> => {
    if (method !== 'GET' && method !== 'HEAD') return plain(405, `${method} is not supported`);
    switch (path) {
      case '/jmx':
        return jmxResponse(await beans(), query);
      case '/stacks':
        return stacksAnswer();
      case '/conf':
        return configurationAnswer({ headers, query }, settings.shown());
      case '/logLevel':
        return forbidden() ?? (await import('./log-level.js')).logLevelAnswer(host.log, query);
      case '/prom':
        if (!isSet('hadoop.prometheus.endpoint.enabled')) return undefined;
        return (await import('./prometheus.js')).prometheusAnswer(await beans());
      default:
        if (!/^\/logs(\/|$)/.test(path) || settings.site === undefined) return undefined;
        if (settings.properties.get('hadoop.http.logs.enabled')?.toLowerCase() === 'false') return undefined;
        return forbidden() ?? (await import('./logs.js')).logsAnswer(path, await settings.site.logFiles());
    }
  };

  let fixed: Readonly<Record<string, string>> | undefined;
  let grant: ReturnType<typeof crossOrigin> | undefined;
  return async (request) => {
    fixed ??= fixedHeaders(settings.properties);
    grant ??= crossOrigin(settings.properties);
    const granted = grant(request);
    // A browser asks first whether it may; a balancer (HAProxy, unless told otherwise) asks nothing else.
    const answer =
      request.method === 'OPTIONS'
        ? { status: 200, headers: { Allow: 'GET,HEAD,POST,OPTIONS' } }
        : ((await own(request)) ?? (await common(request)) ?? plain(404, `${request.path} is not here`));
    const headers = { ...fixed, ...datedHeaders(host.clock.wallMs()), ...answer.headers, ...granted };
    return { ...answer, headers };
  };
}

function plain(status: number, message: string): HttpResponse {
  return { status, headers: { 'Content-Type': 'text/plain;charset=utf-8' }, body: `${message}\n` };
}
