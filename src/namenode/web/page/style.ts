/**
 * How the NameNode's page looks: two columns where there is room, one on a phone; light or dark as the reader has it.
 */
export const STYLE = `
:root {
  color-scheme: light dark;
  --paper: light-dark(#fbfbfa, #16181b); --card: light-dark(#fff, #1e2125); --ink: light-dark(#1d2126, #e4e6e8);
  --soft: light-dark(#626b75, #98a1ab); --line: light-dark(#e2e4e6, #32373d); --accent: light-dark(#0b66c3, #6cb2ff);
  --good: light-dark(#1a7f45, #5fce8d); --warn: light-dark(#a15c00, #f0b255); --bad: light-dark(#c02b2b, #ff8b85);
}
* { box-sizing: border-box; }
body { margin: 0; background: var(--paper); color: var(--ink); font: 15px/1.5 system-ui, sans-serif; }
header, main { max-width: 72rem; margin: 0 auto; padding: 0 1.25rem; }
header { display: flex; flex-wrap: wrap; align-items: baseline; gap: .25rem 1rem; padding-top: 1.25rem; }
h1 { font-size: 1.35rem; margin: 0; }
h2 { font-size: 1rem; margin: 0 0 .6rem; }
a { color: var(--accent); text-decoration: none; }
a:hover { text-decoration: underline; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; border-radius: 3px; }
nav { display: flex; gap: 1.25rem; flex-basis: 100%; border-bottom: 1px solid var(--line); margin-top: .5rem; }
nav a { padding: .4rem 0; color: var(--soft); border-bottom: 2px solid transparent; margin-bottom: -1px; }
nav a[aria-current] { color: var(--ink); border-color: var(--accent); }
main { padding-top: 1.25rem; padding-bottom: 3rem; display: grid; gap: 1rem;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr)); }
section { background: var(--card); border: 1px solid var(--line); border-radius: 8px; padding: 1rem 1.1rem;
  min-width: 0; }
section.wide { grid-column: 1 / -1; }
.badge { font-size: .8rem; font-weight: 600; padding: .1rem .55rem; border-radius: 99px;
  border: 1px solid currentColor; }
.good { color: var(--good); } .warn { color: var(--warn); } .bad { color: var(--bad); } .soft { color: var(--soft); }
.note { border-left: 4px solid var(--warn); white-space: pre-line; }
.note.bad { border-color: var(--bad); color: inherit; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .25rem 1rem; margin: 0; }
dt { color: var(--soft); } dd { margin: 0; overflow-wrap: anywhere; }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; }
th { text-align: left; font-weight: 500; color: var(--soft); }
th, td { padding: .3rem .8rem .3rem 0; border-bottom: 1px solid var(--line); white-space: nowrap; }
td.name { min-width: 10rem; }
td.name, h2.name { white-space: pre-wrap; overflow-wrap: anywhere; }
p, .note { overflow-wrap: anywhere; }
p:empty { margin: .5rem 0; }
main[aria-busy=true] { filter: grayscale(1); opacity: .4; transition: filter 0s .3s, opacity 0s .3s; }
tr:last-child td { border-bottom: 0; }
td.number, th.number, dd.number { text-align: right; font-variant-numeric: tabular-nums; }
.bar { display: flex; height: .6rem; border-radius: 99px; background: var(--line); overflow: hidden; margin: .5rem 0; }
.bar i { background: var(--accent); } .bar i + i { background: var(--soft); }
td .bar { width: 8rem; margin: 0; }
form { display: flex; flex-wrap: wrap; gap: .5rem; margin-bottom: .8rem; }
input { font: inherit; color: inherit; background: var(--paper); border: 1px solid var(--line); border-radius: 6px;
  padding: .3rem .6rem; }
input[name=path] { flex: 1 1 16rem; min-width: 0; }
button { font: inherit; color: #fff; background: light-dark(#0b66c3, #2b6fb5); border: 0; border-radius: 6px;
  padding: .3rem .9rem; cursor: pointer; }
code { font: .9em ui-monospace, monospace; }
@media print {
  table { font-size: 12px; } th, td:not(.number) { white-space: normal; } code, td span { white-space: nowrap; }
  td .bar { width: 4rem; } .bar { print-color-adjust: exact; } section { break-inside: avoid; }
}
footer { max-width: 72rem; margin: 0 auto; padding: 0 1.25rem 2rem; color: var(--soft); display: flex; gap: 1rem; }
`;
