/** The playground's part of the style sheet. The dashboard keeps the colours of dashboard/svg.ts in both schemes. */
export const PLAYGROUND_STYLE = `
header .intro { overflow: hidden; font-size: 14px; text-overflow: ellipsis; }
header:has(.intro) { max-width: none; }
.home { max-width: 1400px; padding-top: 32px; }
.home h1 { outline: none; scroll-margin-top: 16px; }
.licenses { max-width: 1400px; margin: auto; padding: 16px; font-size: 13px; }
.licenses summary { color: var(--soft); }

.playground { --ice: #0b6f9c; --gold: #f2b71f; --brass: #c98f00; --amber: #fff4d6; padding: 0 16px; }
@media (prefers-color-scheme: dark) { .playground { --ice: #7fd3f7; --brass: #f2b71f; --amber: #3a2f12; } }
.playground { scroll-margin-top: 60px; }
.playground .alert { margin: 0; white-space: pre-line; }
.playground .alert:not(:empty) {
  margin-bottom: 10px; padding: 10px 14px; border: 1px solid; border-radius: 12px; color: var(--bad);
}
.playground .card { padding: 10px 12px; border: 1px solid var(--line); border-radius: 12px; background: var(--card); }
.playground :is(button, select, input:not([type=range], [type=radio])) {
  min-height: 2.5em; padding: .25em .7em; border: 1px solid var(--line); border-radius: 8px;
  font: inherit; line-height: 1.2;
}
.playground :is(select, input) { background: var(--card); color: inherit; }
.playground .buttons { display: flex; gap: .4em; }
.playground .buttons button { flex: auto; overflow-wrap: normal; }

/* The stage is the first screen. Its type grows with the screen, and its regions keep their sizes. */
.stage {
  display: grid; gap: .45em .6em; height: calc(100dvh - 60px); min-height: 560px; padding-bottom: .5em;
  font-size: clamp(13px, min(1.15vw, 2.05vh), 48px);
  grid-template: "status status" auto "faults reports" auto "hosts reports" minmax(0, 1fr)
    "time reports" auto / minmax(0, 1fr) 28.5em;
}
.status {
  grid-area: status; margin: -.3em 0 0; overflow: hidden; line-height: 1.9em; text-overflow: ellipsis;
  white-space: nowrap;
}
.status b { margin-right: .3em; font-size: 1.55em; }
.status .now { position: absolute; left: 0; width: 1px; height: 1px; overflow: hidden; }
.faults, .time-bar, .sharing { font-size: max(.8em, 12px); }
.faults { grid-area: faults; }
.playground .faults .primary { border-color: var(--bad); background: var(--bad); font-weight: 600; }
.playground .faults [name=heal] { border-color: var(--good); color: var(--good); }
.reports { grid-area: reports; display: flex; flex-direction: column; gap: .45em; min-height: 0; }
/* A long result takes its room from the phases. It stays on the screen while any control of the stage does. */
.result { position: sticky; top: 4px; z-index: 1; display: grid; flex: none; min-height: max(2em, 30px); margin: 0; }
.result > span {
  align-content: center; padding: .25em .6em; border-radius: 8px; font-size: max(.72em, 12px); line-height: 1.2;
  background: color-mix(in srgb, currentColor 12%, var(--card));
}
.result code { display: inline-block; color: var(--ink); white-space: pre-line; }
.hosts { grid-area: hosts; display: flex; flex-direction: column; }
.playground .hosts { padding: .5em .6em .2em; }
.tools {
  display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 1em; margin-top: .3em;
  font-size: max(.7em, 12px);
}
.tools label { display: inline-block; margin-left: .5em; color: var(--ink); cursor: pointer; }
.tools input { accent-color: var(--accent); vertical-align: -2px; }
.time-bar { grid-area: time; display: flex; align-items: center; gap: .4em; }
.time-bar button { min-width: 2.8em; white-space: nowrap; }
.time-bar [name=toggle] { min-width: 5em; }
.time-bar .timeline { flex: 1 1 220px; order: 0; font-size: inherit; }
.time-bar .clock { min-width: 10ch; font-family: var(--mono); }

.playground .phases {
  display: flex; flex: auto; flex-direction: column; padding: .6em .8em; overflow: auto; line-height: 1.28;
}
.phases h2 { display: flex; justify-content: space-between; gap: .6em; margin: 0 0 .45em; font-size: 1.15em; }
.phases .length { font-variant-numeric: tabular-nums; white-space: nowrap; }
.phases :is(ol, ul) { margin: 0; padding: 0; list-style: none; }
.phases ol li { position: relative; padding: 0 0 .5em 1.35em; }
.phases li > code { display: block; color: var(--soft); font-size: .72em; }
.phases ol li::before, .phases ol li:not(:last-child)::after { content: ""; position: absolute; }
.phases ol li::before {
  top: .26em; left: 0; box-sizing: border-box; width: .8em; height: .8em; border: .13em solid var(--dot);
  border-radius: 50%; background: var(--dot);
}
.phases ol li:not(:last-child)::after { inset: 1.15em auto -.17em .35em; width: .1em; background: var(--line); }
.phases ol li > b::after { content: ":"; }
.phases ol li > b:lang(zh)::after { content: "："; margin-right: -.35em; }
.phases ol .ahead > b:is(b, :lang(zh))::after { content: none; }
.phases li > .length { float: right; min-width: 3.9em; color: var(--soft); text-align: right; }
.phases :is(.cause, .holdup) { --dot: var(--ink); }
.phases .ended { --dot: var(--good); }
.phases .current { --dot: var(--brass); }
.phases .current > :is(b, .length) { color: var(--wait); }
.phases .ahead { --dot: var(--line); color: var(--soft); }
.phases .ahead b { font-weight: 400; }
.phases ol .ahead::before { background: none; }
.phases .waiting { margin: .35em 0 .1em; padding: .35em .55em; border-radius: 8px; background: var(--amber); }
.phases .waiting :is(span, code) { display: block; }
.phases .waiting b { color: var(--wait); font-size: 1.3em; font-variant-numeric: tabular-nums; }
.phases .waiting code { color: inherit; font-size: .72em; }
.phases .outcome { margin: .2em 0 0; font-weight: 700; }
.phases .warning { margin: .5em 0 0; padding-left: .55em; border-left: .2em solid var(--brass); font-size: .88em; }
.basics li { margin: .4em 0 1.1em; }
.basics b { display: block; }
.phases .legend {
  display: flex; flex-wrap: wrap; justify-content: space-between; gap: .2em .5em; margin-top: auto; padding-top: .6em;
  color: var(--soft); font-size: .72em;
}
.legend li { display: flex; align-items: center; gap: .3em; }
.legend svg { flex: none; width: 1.7em; }

.picture { position: relative; flex: 1; }
.picture svg {
  position: absolute; width: 100%; height: 100%; overflow: visible; font: inherit; font-size: 13px;
  font-variant-numeric: tabular-nums; text-rendering: geometricPrecision; user-select: none;
}
.picture .title { font-size: 15.5px; }
.picture :is(.name, .title) { font-weight: 700; }
.picture .narrow { font-size: 11px; }
.picture .narrow .title { font-size: 12px; }
.picture .kind { font-size: 10px; }
.picture .caption { fill: var(--soft); font-size: 11.5px; text-anchor: start; }
.picture .caption.name { fill: var(--ink); font-size: 14.5px; }
.picture [role=button] { outline: none; cursor: pointer; }
.picture :is(text, .frame, .wire, .cross, .traffic, .calls, .awaiting, [data-aside]) { pointer-events: none; }
/* What hides a link also takes its clicks. */
.picture :is(.countdown .frame, .call rect) { pointer-events: auto; }
.host .frame { fill: var(--ground); stroke: var(--line); stroke-width: .7; }
.host .target { fill: transparent; }
.host:not(.bad) { color: var(--soft); }
.host.bad { font-weight: 700; }
.host.bad .frame {
  fill: color-mix(in srgb, var(--bad) 7%, var(--card)); stroke: currentColor; stroke-dasharray: 6 4; stroke-width: 1.5;
}
.role .target { fill: var(--card); stroke: currentColor; stroke-opacity: .3; stroke-width: 1.2; }
.role:is(.good, .wait, .bad, .frozen, .leading) .target { stroke-opacity: 1; stroke-width: 1.6; }
.role.filled .target { fill: currentColor; }
.role.filled text { fill: var(--card); }
.role.soft .target { fill: transparent; }
.role.down .target { fill: var(--ground); stroke-dasharray: 4 3; }
.role.frozen { color: var(--ice); }
.role.frozen .target { fill: var(--tint); }
.role.waiting .target { stroke: var(--brass); stroke-opacity: 1; stroke-width: 2.5; }
.role:not(.locked) .lock { display: none; }
.lock circle { fill: var(--gold); }
.lock path { fill: #3b2c00; }
.wire, .cross, .awaiting { fill: none; stroke: currentColor; stroke-width: 1.2; stroke-linejoin: round; }
.link .target { fill: none; stroke: transparent; stroke-width: 12; }
:is(.link.idle, .call.idle, .key-idle) .wire { stroke: var(--soft); stroke-opacity: .16; stroke-width: .8; }
:is(.link.used, .key-used) .wire { stroke: var(--soft); stroke-opacity: .65; }
:is(.link.writes, .call.good, .key-writes) .wire { stroke: var(--good); stroke-width: 2.6; }
:is(.link.session, .key-lock) .wire { stroke: var(--gold); stroke-width: 2.6; }
:is(.link.bad, .key-faulty) .wire { stroke: var(--bad); stroke-dasharray: 3 4; }
.link.wait .wire { stroke-dasharray: 3 4; stroke-width: 2; }
.awaiting, .key-awaiting .wire { stroke: var(--wait); stroke-dasharray: 7 4; stroke-width: 2.6; }
.link .cross { stroke-width: 2.2; }
.link:not(.bad) .cross { display: none; }
.call:is(.wait, .bad, .soft) .wire { stroke-dasharray: 7 4; stroke-width: 2; }
.call .head { fill: currentColor; }
.call rect { fill: var(--card); stroke: currentColor; }
.call text { font-size: 12px; font-weight: 600; }
.countdown .frame { fill: var(--amber); stroke: var(--brass); stroke-width: 1.5; }
.countdown :is(path, .bar) { fill: var(--brass); }
.countdown .left { font-size: 15px; font-weight: 700; }
.countdown .key { font: 11.5px var(--mono); }
.picture :is(.host, .role):is(:hover, :focus-visible) .target {
  stroke: var(--accent); stroke-opacity: 1; stroke-width: 3;
}
.picture .link:is(:hover, :focus-visible) .wire { stroke: var(--accent); stroke-opacity: 1; stroke-width: 4; }
.message :is(circle, path) { fill: currentColor; }
.message:not(.bad) { color: var(--accent); }
.message.heartbeat { opacity: .4; }
.message text { paint-order: stroke; stroke: var(--card); stroke-width: 4; font: 11px var(--mono); }
.message .beside { text-anchor: start; }

.details { display: grid; grid-template-columns: minmax(0, 1fr) 340px; gap: 12px; margin-top: 12px; font-size: 14px; }
.side { display: flex; flex-direction: column; gap: 10px; }
.side :is(h2, summary) { margin: 0 0 8px; padding: 0; color: inherit; font-size: 15px; font-weight: 700; }
.side details:not([open]) summary { margin: 0; }
.side details p { margin: 8px 0; font-size: 12px; }
.actions { max-height: 240px; margin: 0; padding: 2px; overflow: auto; list-style: none; }
.playground .actions button {
  width: 100%; min-height: 26px; padding: 0 4px; border-color: transparent; font: 12px var(--mono); text-align: left;
}
.playground .actions button:hover { border-color: var(--accent); }
.actions .ahead { font-style: italic; opacity: .7; }
.settings label { display: flex; align-items: center; gap: 8px; margin-bottom: 4px; line-height: 1.2; }
.settings span { flex: 1; }
.settings small { display: block; color: var(--soft); font: 10px var(--mono); }
.settings input { width: 96px; }

.terminal { padding: 8px; overflow: hidden; border-radius: 12px; background: #1b1e24; color: #d4d4d4; }
.terminal:focus { outline: 3px solid var(--accent); }
.screen { font-family: var(--mono); font-variant-ligatures: none; line-height: 1.25; }
.screen div { display: flex; height: 1.25em; white-space: pre; }
.screen span { flex: none; overflow: hidden; }
.screen .hit { cursor: pointer; }
.screen .dim { color: #8a8f98; }
.screen :is(.strong, .selected) { color: #fff; font-weight: 700; }
.screen .selected { background: #264f78; }
.screen .good { color: #5fd787; }
.screen .wait { color: #ffd75f; }
.screen .bad { color: #ff6b6b; }
.screen .mark { color: #5fd7ff; }
.screen .key { color: #c792ea; }
.command { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; margin-top: 6px; font-size: 13px; }
.playground .command input[name] { flex: 1; min-width: 0; font-family: var(--mono); }
.command span { flex-basis: 100%; }

@media (max-width: 860px) {
  header .intro { display: none; }
  .playground { padding: 0 8px; }
  .playground :is(.stage, .details) { display: flex; flex-direction: column; gap: 6px; height: auto; font-size: 15px; }
  .status { height: 4.4em; margin: 0; font-size: 14px; line-height: 1.3; white-space: normal; }
  .status b { display: block; font-size: 18px; }
  .status .now { position: static; }
  .status .now:not(:empty) + .hint { display: none; }
  .faults, .time-bar, .sharing { flex-wrap: wrap; font-size: 13px; }
  .playground :is(button, select) { min-height: 40px; }
  .playground .faults button { flex-basis: 30%; padding: 0 4px; }
  .reports { display: contents; }
  .result { min-height: 38px; margin: -2px 0; }
  .result > span { font-size: 13px; }
  .playground .hosts { padding: 6px; }
  .time-bar { order: 1; }
  .stage :is(.hosts, .phases, .sharing) { order: 2; }
  .picture { flex: none; height: 520px; }
  .time-bar > button { flex: auto; padding: 4px; }
  .time-bar [name=toggle] { min-width: 52px; }
}
`;
