/** The report's look: quiet, light and dark, on a screen and on paper. No font, picture or address from outside. */
export const PAGE_STYLE = `
:root {
  color-scheme: light dark;
  --paper: #ffffff; --sheet: #f6f7f8; --ink: #1d2126; --soft: #5d6671; --line: #e2e5e9; --faint: #eef0f2;
  --good: #1f7a3d; --good-bg: #e3f4e8; --bad: #b42318; --bad-bg: #fdecea; --warn: #8a5a00; --warn-bg: #fdf3dc;
  --link: #2f5fb3;
  --active: #2f9e58; --standby: #b9c7d6; --observer: #d3dbe4; --starting: #f0d28a; --leader: #3f78c2;
  --follower: #c3d6ee; --looking: #e8b84a; --holds-lock: #3a9c93; --waits: #d2dcde; --running: #dadfe4;
  --silent: #e6e0d2; --paused: #e5a04c; --stopped: #eceef0; --dead: #f9d4d0; --dead-ink: #9f1f15;
  --bar-ink: #29323c; --bar-light: #ffffff;
  --mark: #6a4fc4; --ack: #7fb08e; --gap: #d9483b;
  --network: #e07b1f; --disk: #8a55c8; --clock: #2b8f9e;
  --span-even: #55657a; --span-odd: #74859a;
}
@media (prefers-color-scheme: dark) {
  :root {
    --paper: #15181c; --sheet: #1c2025; --ink: #e4e7eb; --soft: #99a3ae; --line: #30363d; --faint: #23282e;
    --good: #63c787; --good-bg: #16301f; --bad: #ff8a7e; --bad-bg: #3a1a18; --warn: #e8bd62; --warn-bg: #33280f;
    --link: #8ab4f2;
    --active: #2c8a4e; --standby: #45566a; --observer: #36424f; --starting: #8c6d25; --leader: #3a6db0;
    --follower: #2f4663; --looking: #9b7420; --holds-lock: #2b7f78; --waits: #364044; --running: #333a42;
    --silent: #3f3a2c; --paused: #a4692a; --stopped: #24292e; --dead: #55211d; --dead-ink: #ffb1a8;
    --bar-ink: #dfe5ea; --bar-light: #ffffff;
    --mark: #ab95f2; --ack: #4f8a62; --gap: #ff6f61;
    --network: #e8924a; --disk: #b18ae6; --clock: #5cb8c6;
    --span-even: #8a9aac; --span-odd: #b3c0cd;
  }
}
* { box-sizing: border-box; }
body { margin: 0; background: var(--paper); color: var(--ink); font: 15px/1.55 system-ui, -apple-system, "Segoe UI",
  Roboto, "Helvetica Neue", Arial, sans-serif; }
main { max-width: 1120px; margin: 0 auto; padding: 40px 28px 72px; overflow-wrap: break-word; }
h1 { font-size: 27px; line-height: 1.25; font-weight: 650; margin: 6px 0 14px; letter-spacing: -0.01em; }
h2 { font-size: 17px; font-weight: 650; margin: 44px 0 12px; }
h3 { font-size: 14.5px; font-weight: 600; margin: 26px 0 8px; }
p { margin: 0 0 10px; max-width: 74ch; }
.over { color: var(--soft); font-size: 13px; display: flex; flex-wrap: wrap; gap: 2px 16px; }
.badge { display: inline-block; padding: 2px 12px; border-radius: 999px; font-weight: 650; font-size: 13.5px; }
.passed { color: var(--good); background: var(--good-bg); }
.failed { color: var(--bad); background: var(--bad-bg); }
.broken, .badge.inconclusive,
.badge.incomplete, .badge.running, .badge.unfinished, .badge.watched { color: var(--warn); background: var(--warn-bg); }
.figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(150px, 1fr)); margin: 22px 0 8px; padding: 0;
  border: 1px solid var(--line); border-radius: 10px; overflow: hidden; }
.figures div { padding: 12px 18px 14px; box-shadow: -1px -1px 0 0 var(--line); overflow-wrap: anywhere; }
.figures dt { color: var(--soft); font-size: 12.5px; }
.figures dd { margin: 2px 0 0; font-size: 20px; font-weight: 600; font-variant-numeric: tabular-nums; }
.figures .bad { color: var(--bad); }
.note, .lesson { border-left: 3px solid var(--line); padding: 2px 0 2px 16px; color: var(--soft); margin: 14px 0; }
.lesson p:last-child { margin: 0; }
.error { border-left: 3px solid var(--warn); padding: 6px 16px; background: var(--warn-bg); margin: 16px 0;
  overflow-wrap: anywhere; }
.why { margin: 0; padding-left: 22px; max-width: 78ch; }
.why li { margin: 0 0 6px; white-space: pre-line; overflow-wrap: anywhere; }
.legend { display: flex; flex-wrap: wrap; gap: 2px 18px; margin: 0 0 10px; padding: 0; list-style: none;
  color: var(--soft); font-size: 13px; }
.legend li::before { content: ""; display: inline-block; width: 9px; height: 9px; margin-right: 6px; border-radius: 50%;
  background: var(--key, var(--soft)); print-color-adjust: exact; }
.key-bad, .key-gap { --key: var(--gap); } .key-wait { --key: var(--looking); } .key-mark { --key: var(--mark); }
.key-good { --key: var(--active); } .key-ack { --key: var(--ack); }
.legend .key-ack::before, .legend .key-gap::before { width: 16px; border-radius: 0; }
.legend .key-gap::before { opacity: 0.25; }
figure { margin: 0 0 8px; padding: 14px 16px 12px; border: 1px solid var(--line); border-radius: 10px;
  background: var(--paper); }
figcaption { color: var(--soft); font-size: 13px; margin-top: 8px; }
svg { display: block; width: 100%; height: auto; font-size: 11px; }
svg text { fill: var(--ink); }
.scale line { stroke: var(--faint); }
.scale text { fill: var(--soft); }
.edge, .host-line { stroke: var(--line); }
.host { font-weight: 650; font-size: 12px; }
.role { font-size: 12px; }
svg .role { fill: var(--soft); }
.cut { stroke: var(--span-odd); stroke-dasharray: 1 3; }
.flag { stroke: var(--ink); stroke-dasharray: 4 3; opacity: 0.55; }
.flag-text, .word, .gap-text, .outside { paint-order: stroke; stroke: var(--paper); stroke-width: 3px;
  stroke-linejoin: round; }
.flag-text { font-weight: 600; }
.word { font-size: 11px; }
.span.even { fill: var(--span-even); }
.span.odd { fill: var(--span-odd); }
.leader { stroke: var(--soft); }
svg .inside { fill: var(--paper); }
.shade { opacity: 0.13; }
.band { opacity: 0.3; rx: 3px; }
.network { fill: var(--network); }
.disk { fill: var(--disk); }
.clock { fill: var(--clock); }
.ack { fill: var(--ack); }
.base { stroke: var(--line); }
.gap { fill: var(--gap); opacity: 0.16; }
svg .gap-text { fill: var(--bad); font-weight: 700; font-size: 12px; }
.failure { stroke: var(--gap); stroke-width: 1.2; }
.state { rx: 2.5px; }
.s-active { fill: var(--active); } .s-standby { fill: var(--standby); } .s-observer { fill: var(--observer); }
.s-starting { fill: var(--starting); } .s-leader { fill: var(--leader); } .s-follower { fill: var(--follower); }
.s-looking { fill: var(--looking); } .s-holds-lock { fill: var(--holds-lock); } .s-waits { fill: var(--waits); }
.s-running { fill: var(--running); } .s-silent { fill: var(--silent); } .s-paused { fill: var(--paused); }
.s-stopped { fill: var(--stopped); stroke: var(--line); } .s-dead { fill: var(--dead); }
svg [class^="in-"] { fill: var(--bar-ink); }
svg .in-active, svg .in-leader, svg .in-holds-lock { fill: var(--bar-light); }
svg .in-dead { fill: var(--dead-ink); }
circle { fill: var(--soft); stroke: var(--paper); stroke-width: 1px; }
.m-good { fill: var(--active); } .m-mark { fill: var(--mark); } .m-wait { fill: var(--looking); }
.m-bad { fill: var(--gap); } .m-dim { opacity: 0.6; }
article + article, .scroll + article { margin-top: 64px; }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; font-size: 14px; }
th { text-align: left; font-weight: 600; color: var(--soft); font-size: 12.5px; border-bottom: 1px solid var(--line);
  padding: 6px 14px 6px 0; white-space: nowrap; }
td { border-bottom: 1px solid var(--faint); padding: 6px 14px 6px 0; vertical-align: top; overflow-wrap: break-word; }
/* The limit lets a word break only if it is very long. */
td:not(.number, .unbroken, .name, .held, .not-held) { max-width: 16em; }
th:last-child, td:last-child { padding-right: 0; }
.number, .held, .not-held { width: 1%; }
.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
td.unbroken { white-space: nowrap; }
td.name { white-space: nowrap; font-weight: 600; }
td.held { color: var(--good); font-weight: 650; white-space: nowrap; }
td.not-held { color: var(--bad); font-weight: 650; white-space: nowrap; }
.t-bad { color: var(--bad); } .t-good { color: var(--good); } .t-dim { color: var(--soft); }
.t-wait { color: var(--warn); }
code, pre { font: 13px/1.5 ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace; }
td:has(details) { width: 60%; }
pre { background: var(--sheet); border: 1px solid var(--line); border-radius: 8px; padding: 12px 16px; margin: 0;
  white-space: pre-wrap; overflow-wrap: anywhere; }
.filter { display: none; gap: 10px 18px; align-items: center; flex-wrap: wrap; margin: 0 0 10px; font-size: 13.5px; }
.scripted .filter { display: flex; }
.filter input[type="search"] { font: inherit; color: inherit; background: var(--paper); border: 1px solid var(--line);
  border-radius: 7px; padding: 5px 11px; width: 260px; }
.filter output { color: var(--soft); }
.events td { padding-top: 3px; padding-bottom: 3px; font-size: 13.5px; }
tr[hidden] { display: none; }
footer { margin-top: 52px; color: var(--soft); font-size: 12.5px; border-top: 1px solid var(--line);
  padding-top: 14px; }
.document { max-width: 820px; margin: 0 auto; }
.document table, .document pre, .document figure { margin-bottom: 16px; }
.document th { white-space: normal; }
.document p { white-space: pre-line; } .document > ul { padding-left: 22px; }
.verdict { font-size: 20px; font-weight: 650; }
.verdict.passed, .verdict.failed { padding: 10px 16px; border-radius: 8px; }
.bars div { display: grid; grid-template-columns: 1fr auto; gap: 0 12px; margin-bottom: 8px; font-size: 14px; }
.bars span { min-width: 0; overflow-wrap: break-word; }
.bars b { white-space: nowrap; font-variant-numeric: tabular-nums; }
.bars svg { grid-column: 1 / 3; height: 20px; min-width: 0; }
.bars ul { margin: 14px 0 0; padding: 0; list-style: none; color: var(--soft); font-size: 13px; columns: 300px; }
.bars li svg { display: inline-block; width: 18px; height: 16px; margin-right: 8px; vertical-align: -3px; }
.budget { stroke: var(--ink); stroke-width: 2; }
.p-detect { fill: #e69f00; } .p-expire { fill: #56b4e9; } .p-elect { fill: #cc79a7; } .p-fence { fill: #0072b2; }
.p-recover { fill: #8a55c8; } .p-catchUp { fill: #d8cb2a; } .p-serve { fill: #009e73; } .p-other { fill: #99a3ae; }
.p-endless { fill: var(--gap); opacity: 0.55; }
@media screen and (max-width: 700px) {
  main { padding: 22px 14px 48px; }
  figure { overflow-x: auto; }
  figure > svg { min-width: 680px; }
  figcaption { position: sticky; left: 0; }
  figcaption::before { content: "Scroll sideways for the rest. "; font-weight: 600; }
  .labeled, .labeled tbody { display: block; }
  .labeled thead { display: none; }
  .labeled tr { display: flex; flex-wrap: wrap; gap: 4px 18px; padding: 10px 0; border-top: 1px solid var(--line); }
  .labeled td[data-label][data-label] { width: auto; max-width: 100%; padding: 0; border: 0; text-align: left;
    white-space: normal; }
  .labeled td:empty { display: none; }
  .labeled td:has(details) { flex-basis: 100%; }
  .labeled td[data-label=""] { align-self: end; }
  .labeled tr:has(details) td::before { content: none; }
  .labeled td::before { content: attr(data-label); display: block; color: var(--soft); font-size: 11.5px;
    font-weight: 400; }
  .events tr:not([hidden]) { display: flex; flex-wrap: wrap; border-bottom: 1px solid var(--faint); }
  .events :is(th, td):nth-child(n) { width: auto; max-width: 100%; border: 0; }
  .events :is(th, td):not(:last-child) { min-width: 4.4em; text-align: left; }
  .events td:last-child { flex: 1 1 13em; min-width: 0; }
}
@media print {
  main { max-width: none; padding: 0; }
  .filter label { display: none; }
  figure, pre, tr { break-inside: avoid; }
  h2, h3, .legend, .filter { break-after: avoid; }
  table, .events td { font-size: 12px; }
  td.name { white-space: normal; }
  pre { font-size: 10.5px; padding: 6px 10px; }
  summary { list-style: none; }
  details::details-content { content-visibility: visible; }
}
`;
