/** The course page's style sheet: light and dark, from a phone to a projector. */
export const COURSE_STYLE = `
:root {
  color-scheme: light dark;
  --ground: #f4f5f7; --card: #fff; --ink: #1d2126; --soft: #5d6671; --line: #d6dae0;
  --accent: #2458c5; --tint: #e9f0fd; --good: #1a7338; --wait: #8a5a00; --bad: #b42318;
  --mono: ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace;
}
@media (prefers-color-scheme: dark) {
  :root {
    --ground: #121519; --card: #1c2025; --ink: #e4e7eb; --soft: #9fa9b4; --line: #39414a;
    --accent: #8ab4f8; --tint: #212e44; --good: #63c787; --wait: #e8bd62; --bad: #ff8a7e;
  }
}
* { box-sizing: border-box; }
body {
  margin: 0; background: var(--ground); color: var(--ink); overflow-wrap: anywhere;
  font: 16px/1.55 system-ui, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif;
}
a { color: var(--accent); text-decoration: none; }
p { margin: 0 0 .6em; }
code, pre, dl, .log { font-family: var(--mono); }
code { font-size: .9em; color: var(--accent); }
pre {
  margin: 0 0 .6em; padding: .5em .8em; border-radius: 8px; background: var(--tint);
  font-size: 14px; white-space: pre-wrap;
}
pre .word { display: inline-block; max-width: 100%; }
pre [data-prompt]::before { content: attr(data-prompt) " "; color: var(--soft); }
button, .button {
  display: inline-block; min-height: 44px; padding: 8px 16px; border: 1px solid var(--line); border-radius: 8px;
  background: var(--card); color: inherit; font: inherit; cursor: pointer; touch-action: manipulation;
}
button:hover, .lessons a:hover { border-color: var(--accent); }
[aria-disabled="true"] { opacity: .4; cursor: default; }
.primary { border-color: var(--accent); background: var(--accent); color: var(--card); font-weight: 600; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
.soft { color: var(--soft); }

header {
  display: flex; align-items: center; gap: 16px; height: 60px; max-width: 1400px; margin: auto; padding: 0 16px;
}
header > * { white-space: nowrap; }
header h1 { margin: 0; overflow: hidden; font-size: 19px; text-overflow: ellipsis; }
header a { padding: 10px 0; }
header button { margin-left: auto; }

.home, .guide { margin: auto; padding: 8px 16px 48px; }
.home { max-width: 1120px; }
.home h1 { margin: 0 0 .3em; font-size: clamp(24px, 4vw, 38px); line-height: 1.2; }
.lessons {
  display: grid; grid-template-columns: repeat(auto-fill, minmax(280px, 1fr)); gap: 12px; padding: 0; list-style: none;
}
.lessons a, .guide section, .diagram, .node, .narration, dialog {
  border: 1px solid var(--line); border-radius: 12px; background: var(--card); color: inherit;
}
.lessons a { display: block; height: 100%; padding: 12px 16px 6px; font-size: 14px; }
.lessons h2, .guide h2, .narration h2, dialog h2 { margin: 0 0 .3em; font-size: 17px; }
.guide { max-width: 820px; }
.guide section { margin: 16px 0; padding: 16px; scroll-margin-top: 68px; }
/* Scrolling up to the header would lose the reader's place. */
header:has(+ .guide) { position: sticky; top: 0; z-index: 1; background: var(--ground); }
summary { padding: 6px 0; color: var(--wait); cursor: pointer; }

.player {
  display: grid; gap: 10px; max-width: 1400px; height: calc(100dvh - 60px); margin: auto; padding: 0 16px 8px;
  grid-template: "diagram nodes" minmax(120px, 1fr) "narration nodes" auto
    "controls controls" auto / minmax(0, 1fr) 340px;
}
.diagram { grid-area: diagram; overflow: hidden auto; scrollbar-gutter: stable; scroll-padding-top: 60px; }
.heads {
  position: sticky; top: 0; display: flex; padding: 6px 0;
  border-bottom: 1px solid var(--line); background: var(--card);
}
.heads div { flex: 1; min-width: 0; line-height: 1.3; text-align: center; }
.heads small {
  display: block; height: 1.3em; overflow: hidden; font-size: 12px; text-overflow: ellipsis; white-space: nowrap;
}
svg { display: block; font: 13px var(--mono); }
svg text { fill: currentColor; text-anchor: middle; }
.lifeline { stroke: var(--line); stroke-width: 2; }
.lifeline.down, .lifeline.paused { stroke-dasharray: 2 6; }
.row { cursor: pointer; outline-offset: -2px; --behind: var(--card); }
.row.new, .row:hover { --behind: var(--tint); }
.row.new.plain { color: var(--accent); }
.band, .backing { fill: var(--behind); }
.arrow, .tip { fill: none; stroke: currentColor; stroke-width: 1.8; stroke-linecap: round; stroke-linejoin: round; }
.arrow.undelivered { stroke-dasharray: 5 5; }
.dot, .packet { fill: currentColor; }
.packet { opacity: 0; }
.note { fill: var(--ground); stroke: currentColor; stroke-opacity: .5; }

.nodes {
  grid-area: nodes; position: relative; display: flex; flex-direction: column; gap: 8px;
  overflow: auto; font-size: 13px;
}
.node { padding: 8px 12px; }
.node.down { border-style: dashed; background: none; }
.node h2 { display: flex; justify-content: space-between; gap: 8px; margin: 0; font-size: 14px; white-space: nowrap; }
.node dl { display: flex; flex-wrap: wrap; gap: 0 12px; margin: 0; font-size: 12px; }
.node dt, .node dd { display: inline; }
dt { margin-right: 1ch; color: var(--soft); }
dd { margin: 0; }
.changed { border-radius: 4px; background: var(--tint); color: var(--accent); font-weight: 700; }
.log {
  display: flex; flex-wrap: wrap; gap: 0 4px; margin: 0; padding: 0; font-size: 11px;
  line-height: 1.35; list-style: none;
}
.log li { margin-top: 4px; padding: 1px 4px; border: 1px solid; border-radius: 5px; }
.log li.wait { border-style: dashed; }
.log span { display: block; max-width: 13ch; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }

.narration {
  grid-area: narration; min-height: 116px; max-height: 56dvh; overflow: auto; padding: 14px 18px 6px; font-size: 18px;
}
.narration.question { border-color: var(--accent); }
.narration.ending { font-size: 15px; }
.choices { display: grid; gap: 6px; margin-bottom: 10px; font-size: 15px; }
.choices button { text-align: left; }
.choices summary { display: block; padding: 8px 16px; color: inherit; }
.choices .choices { margin: 6px 0 4px 20px; }
.branch { display: flex; flex-wrap: wrap; align-items: center; gap: 0 10px; margin-bottom: 6px; font-size: 14px; }
.branch button { min-height: 32px; margin-left: auto; padding: 2px 10px; }
.choices b, .question p b { margin-right: .7em; color: var(--accent); }
.controls { grid-area: controls; display: flex; flex-wrap: wrap; align-items: center; gap: 4px 8px; }
.timeline { display: flex; flex: 1; align-items: center; gap: 12px; font-size: 14px; white-space: nowrap; }
.timeline input { flex: 1; min-width: 0; height: 28px; accent-color: var(--accent); }
.timeline span { min-width: 12em; text-align: right; }
.keys { width: 100%; font-size: 12px; }
dialog { width: 620px; padding: 0; }
dialog > div { padding: 18px; }
dialog::backdrop { background: #0007; }
dialog dl { display: grid; grid-template-columns: fit-content(55%) 1fr; gap: 2px 12px; font-size: 14px; }
.good { color: var(--good); }
.wait { color: var(--wait); }
.bad { color: var(--bad); }

@media (max-width: 860px), (max-height: 480px) {
  header { gap: 10px; padding: 0 8px; font-size: 14px; }
  header h1 { max-height: 3.6em; font-size: 15px; line-height: 1.2; white-space: normal; }
  .player {
    gap: 6px; padding: 0 8px 8px;
    grid-template: "diagram" minmax(130px, 1fr) "nodes" auto "narration" minmax(110px, auto)
      "controls" max-content / minmax(0, 1fr);
  }
  svg { font-size: 11px; }
  .heads small { font-size: 10px; }
  .nodes { flex-direction: row; gap: 6px; max-height: 20dvh; }
  .nodes > * { flex: 0 0 218px; overflow: auto; padding: 4px 8px; }
  .log span, .keys, .nodes:has(+ .ending) { display: none; }
  .narration { min-height: 0; padding: 10px 12px 2px; font-size: 15px; }
  .controls { gap: 4px; }
  .controls button { flex: auto; padding: 8px 2px; font-size: 13px; }
  .timeline { flex-basis: 100%; order: -1; font-size: 12px; }
}
@media (max-height: 480px) and (min-width: 560px) {
  .player {
    grid-template: "diagram narration" minmax(0, 1fr) "diagram nodes" auto
      "controls controls" auto / 55% minmax(0, 1fr);
  }
  .timeline { flex-basis: 40%; }
}
`;
