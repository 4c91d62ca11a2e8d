/** GET /: one page with all that it needs in it. What it shows, it asks for itself. */
import { hostPortText } from '../../../base/host-port.js';
import { xmlText } from '../../../base/xml-text.js';
import type { Host } from '../../../host/host.js';
import type { HttpResponse } from '../../../wire/http/server.js';
import { staticUser } from '../../../wire/http/web-user.js';
import type { NameNodeConfig, PeerNameNode } from '../../config.js';
import { BROWSE } from './browse.js';
import { DOWNLOAD } from './download.js';
import { PATCH } from './patch.js';
import { POLL } from './poll.js';
import { SCRIPT } from './script.js';
import { STYLE } from './style.js';

/** The link has the peer's address, because a browser cannot resolve the names of a lab's hosts. */
async function linkTo(host: Host, { nameNodeId, http }: PeerNameNode): Promise<{ id: string; url: string }> {
  const [address = http.host] = await host.net.resolve(http.host).catch(() => []);
  return { id: nameNodeId, url: `http://${hostPortText(address, http.port)}/` };
}

export async function pageAnswer(host: Host, config: NameNodeConfig): Promise<HttpResponse> {
  const { rpc, nameserviceId, nameNodeId, peers, properties } = config;
  const name = [nameNodeId, hostPortText(rpc.host, rpc.port)].filter((part) => part !== undefined).join(' ');
  const about = {
    nameservice: nameserviceId,
    staticUser: staticUser(properties),
    others: await Promise.all(peers.map((peer) => linkTo(host, peer))),
  };
  const body = `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>NameNode ${xmlText(name)}</title>
<link rel="icon" href="data:,">
<style>${STYLE}</style>
</head>
<body>
<header>
<h1>NameNode ${xmlText(name)}</h1>
<span id="state" class="badge soft" role="status">…</span>
<nav aria-label="Pages"><a href="#overview">Overview</a><a href="#datanodes">DataNodes</a>\
<a href="#startup">Start-up</a><a href="#browse">Files</a></nav>
</header>
<main id="content"><noscript>This page requires JavaScript.</noscript></main>
<footer><a href="/jmx">jmx</a><a href="/conf">conf</a><a href="/stacks">stacks</a>\
<a href="/logs/">logs</a><a href="/logLevel">log level</a></footer>
<script type="application/json" id="about">${JSON.stringify(about).replaceAll('<', '\\u003c')}</script>
<script>${SCRIPT}${PATCH}${BROWSE}${DOWNLOAD}${POLL}</script>
</body>
</html>
`;
  return {
    status: 200,
    headers: { 'Content-Type': 'text/html; charset=utf-8' },
    body,
  };
}
