/**
 * The NameNode's HTTP port, beside what every daemon has there. What other programs ask again and again (/isActive,
 * images) is at hand; what people and their tools ask now and then is loaded when it is asked for.
 */
import type { Host } from '../../host/host.js';
import { JavaException, remoteException } from '../../wire/hadoop/rpc/exceptions.js';
import { daemonPages } from '../../wire/http/daemon-pages.js';
import { forgedRequestAnswer } from '../../wire/http/forged-requests.js';
import type { Bean } from '../../wire/http/jmx.js';
import type { HttpHandler, HttpRequest, HttpResponse } from '../../wire/http/server.js';
import type { NameNodeConfig } from '../config.js';
import type { NameNodeCore } from '../core.js';
import type { LocalCalls } from '../rpc/local-calls.js';
import { initializingBeans, nameNodeBeans } from './beans.js';
import { ImageServlet } from './image-servlet.js';

export class WebFace {
  readonly serve: HttpHandler;
  readonly #host: Host;
  readonly #config: NameNodeConfig;
  readonly #startedMs: number;
  #core: NameNodeCore | undefined = undefined;
  #images: ImageServlet | undefined = undefined;
  #calls: LocalCalls | undefined = undefined;

  constructor(host: Host, config: NameNodeConfig) {
    this.#host = host;
    this.#config = config;
    this.#startedMs = host.clock.nowMs();
    const beans = () => this.#beans();
    this.serve = daemonPages(host, config, beans, (request) => this.#answer(request));
  }

  /** The namespace is loaded. */
  attach(core: NameNodeCore): void {
    this.#core = core;
    this.#images ??= new ImageServlet(core);
  }

  /** What clients may ask over RPC can now be asked here, too. */
  serveClients(calls: LocalCalls): void {
    this.#calls = calls;
  }

  /** Answers as before `attach` and `serveClients` again. */
  detach(): void {
    this.#core = undefined;
    this.#images = undefined;
    this.#calls = undefined;
  }

  #answer(request: HttpRequest): HttpResponse | undefined | Promise<HttpResponse | undefined> {
    const { method, path } = request;
    if (path === '/imagetransfer' && ['GET', 'HEAD', 'PUT'].includes(method))
      return this.#images?.serve(request) ?? { status: 503, body: 'NameNode is still loading.\n' };
    if (path === '/webhdfs/v1' || path.startsWith('/webhdfs/v1/'))
      return forgedRequestAnswer(this.#config.properties, request) ?? this.#webHdfs(request);
    if (method !== 'GET' && method !== 'HEAD') return undefined;
    if (path !== '/isActive') return this.#seldom(request);
    return this.#core?.ha.state === 'ACTIVE'
      ? { status: 200, headers: { Connection: 'close' }, body: 'I am Active!' }
      : { status: 405, headers: { Connection: 'close' }, body: 'I am not Active!' };
  }

  #beans(): readonly Bean[] {
    const { rpc } = this.#config;
    return this.#core === undefined
      ? initializingBeans(`${rpc.host}:${rpc.port}`, 'INITIALIZING')
      : nameNodeBeans(this.#core, this.#images!.rates);
  }

  async #seldom(request: HttpRequest): Promise<HttpResponse | undefined> {
    switch (request.path) {
      case '/':
      case '/index.html':
      case '/dfshealth.html':
      case '/explorer.html':
        return (await import('./page/page.js')).pageAnswer(this.#host, this.#config);
      case '/startupProgress': {
        const { startupProgress } = await import('./startup-progress.js');
        const body = JSON.stringify(startupProgress(this.#core, this.#startedMs, this.#host.clock.nowMs()));
        return { status: 200, headers: { 'Content-Type': 'application/json; charset=UTF-8' }, body };
      }
      case '/probe':
        return (await import('./page/probe.js')).probeAnswer(this.#core);
      case '/topology':
        if (this.#core === undefined) return undefined;
        return (await import('./topology.js')).topologyAnswer(request.headers.get('accept') ?? '', this.#core.blocks);
      case '/fsck':
        if (this.#core === undefined || this.#calls === undefined) return undefined;
        return (await import('./fsck/fsck.js')).fsckAnswer(this.#core, this.#calls, request);
      default:
        return undefined;
    }
  }

  async #webHdfs(request: HttpRequest): Promise<HttpResponse> {
    this.#config.callLog?.();
    const [core, calls] = [this.#core, this.#calls];
    if (core === undefined || calls === undefined) {
      const { exceptionAnswer } = await import('../../wire/http/webhdfs-answer.js');
      return exceptionAnswer(remoteException(JavaException.RETRIABLE, 'Namenode is in startup mode'));
    }
    await new Promise<void>((resolve) => core.held.whenResponsive(resolve));
    return (await import('./webhdfs/webhdfs.js')).serveWebHdfs(core, calls, request);
  }
}
