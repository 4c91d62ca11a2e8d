/** The playground: the picture, the dashboard and their controls, around a session in a worker. */
import { shellWord } from '../../../../base/shell-word.js';
import type { Language } from '../../../types.js';
import type { ClusterTexts } from '../../data.js';
import type { Input, Report } from '../../protocol.js';
import { DEFAULT_SCENE, type PlaygroundScene } from '../../scene-link.js';
import type { Settings } from '../../settings.js';
import { button, html, keepingFocus, setText } from '../dom.js';
import type { Size } from './layout.js';
import { NarrationPanel } from './narration-panel.js';
import { NARRATION_WORDS } from '../../narration-words.js';
import { narrationOf } from '../../narration.js';
import type { Tool } from './parts.js';
import { HostPicture } from './picture.js';
import { Session } from './session.js';
import { settingsForm } from './settings-form.js';
import { copyLink, downloadDrill, showInAddress } from './sharing.js';
import { statusOf } from './status.js';
import { Terminal } from './terminal.js';
import { TimeBar, timeText } from './time-bar.js';
import { PLAYGROUND_WORDS, type PlaygroundWords } from './words.js';

const FAULTS = {
  kill: { type: 'run', command: ['kill', 'active'] },
  freeze: { type: 'run', command: ['pause', 'active'] },
  isolate: { type: 'run', command: ['net', 'isolate', 'active-host'] },
  failover: { type: 'failover' },
  killLeader: { type: 'run', command: ['kill', 'zk-leader'] },
  heal: { type: 'run', command: ['heal'] },
} as const satisfies Partial<Record<keyof PlaygroundWords, Input>>;

const MOST_LISTED_ACTIONS = 100;
/** Browsers limit how often a page may change its address. */
const ADDRESS_DELAY_MS = 150;

/** A message that follows the language. */
export type Phrase = (words: PlaygroundWords, language: Language) => string;

/** What came of the learner's last input. */
interface Result {
  readonly tone: 'good' | 'bad';
  readonly sentence: Phrase;
  /** A command line and its output. */
  readonly code?: string;
}

export class Playground {
  readonly element = html('section', { class: 'playground' });
  readonly #texts: ClusterTexts;
  readonly #picture = new HostPicture((command) => this.#act({ type: 'run', command }));
  readonly #narration = new NarrationPanel();
  readonly #timeBar = new TimeBar((input) => this.#act(input));
  readonly #terminal = new Terminal((input) => this.#act(input));
  readonly #alert = html('p', { class: 'alert', role: 'alert' });
  readonly #status = html('b');
  readonly #hint = html('span', { class: 'soft hint' });
  /** The latest sentence of the phases, for a screen reader and for a phone, where they are below the first screen. */
  readonly #now = html('span', { class: 'now' });
  readonly #result = html('p', { class: 'result', role: 'status' });
  readonly #actions = html('ol', { class: 'actions' });
  readonly #settings = html('details', { class: 'card' });
  readonly #digest = html('code', { class: 'digest' });
  #language: Language = 'en';
  #scene = DEFAULT_SCENE;
  #session: Session | undefined;
  #problem: Phrase | undefined;
  #told: Result | undefined;
  #tool: Tool = 'kill';
  #room: Size = { width: 0, height: 0 };
  /** The address follows the scene only after the learner has done something. */
  #ownsAddress = false;
  #resumesOnReturn = false;
  #addressTimer: number | undefined;
  #drawTimer: number | undefined;

  constructor(texts: ClusterTexts) {
    this.#texts = texts;
    new ResizeObserver(() => this.#fit()).observe(this.#picture.element);
  }

  get #words(): PlaygroundWords {
    return PLAYGROUND_WORDS[this.#language];
  }

  /** Takes effect at the next `show`. */
  load(scene: PlaygroundScene): void {
    this.#session?.stop();
    this.#session = undefined;
    this.#scene = scene;
    this.#tell(undefined);
  }

  /** Called when the address changes. A scene is paused while it is out of view. */
  arrive(isShown: boolean, problem: Phrase | undefined): void {
    this.#ownsAddress = false;
    this.#problem = problem;
    if (isShown && this.#resumesOnReturn) this.#session?.send({ type: 'play', play: 'toggle' });
    this.#resumesOnReturn = !isShown && (this.#resumesOnReturn || this.#session?.view?.picture.time.paused === false);
    if (!isShown) this.#session?.send({ type: 'pause' });
  }

  /** The element must be in the document, because the picture and the dashboard measure it. */
  show(language: Language): void {
    this.#language = language;
    this.#build();
    this.#room = this.#measure();
    const request = { type: 'open', scene: this.#scene, texts: this.#texts, size: this.#terminal.fit() } as const;
    if (this.#session === undefined) this.#session = new Session(request, (report) => this.#onReport(report));
    else this.#session.send({ type: 'resize', size: request.size });
    this.#listActions();
    this.#tell(this.#told);
    this.#draw();
  }

  #measure(): Size {
    return { width: this.#picture.element.clientWidth, height: this.#picture.element.clientHeight };
  }

  #fit(): void {
    const room = this.#measure();
    if (room.width === 0 || (room.width === this.#room.width && room.height === this.#room.height)) return;
    this.#room = room;
    this.#session?.send({ type: 'resize', size: this.#terminal.fit() });
  }

  #act(input: Input): void {
    this.#ownsAddress = true;
    this.#tell(undefined);
    this.#session?.send(input);
    this.element.ariaBusy = 'true';
  }

  #restart(settings: Settings): void {
    this.load({ ...DEFAULT_SCENE, settings });
    this.#ownsAddress = true;
    this.#problem = undefined;
    keepingFocus(() => this.show(this.#language));
    // The settings are below the picture.
    if (this.element.getBoundingClientRect().top < 0) this.element.scrollIntoView();
  }

  #onReport(report: Report): void {
    if (report.type === 'view' && report.view.actions !== undefined) this.#listActions();
    if (report.type === 'result') {
      const { failure, text: code } = report;
      this.#tell({
        tone: failure ? 'bad' : 'good',
        sentence: (words) => (failure ? words.failures[failure] : ''),
        code,
      });
    }
    if (report.type === 'failed') this.#problem = (words) => `${words.failed} ${report.message}`;
    if (report.type === 'refused') this.#refuse(report.message);
    if (report.type === 'drill') {
      downloadDrill(report.file, report.text);
      this.#tell({ tone: 'good', sentence: (words) => words.downloaded(shellWord(report.file)) });
    }
    // On a slow device, views can arrive faster than they are drawn. Only the latest one matters.
    this.#drawTimer ??= window.setTimeout(() => {
      this.#drawTimer = undefined;
      this.#draw();
    });
  }

  /** The default scene takes the place of one that the simulator does not accept. */
  #refuse(message: string): void {
    const isDefault = this.#scene === DEFAULT_SCENE;
    this.#problem = (words) => `${isDefault || this.#ownsAddress ? words.failed : words.badLink} ${message}`;
    if (isDefault) return;
    this.load(DEFAULT_SCENE);
    if (this.element.isConnected) this.show(this.#language);
  }

  #tell(result: Result | undefined): void {
    this.#told = result;
    this.#result.replaceChildren();
    if (result === undefined) return;
    const { tone, sentence, code } = result;
    const text = [tone === 'good' ? '✓' : '✕', sentence(this.#words, this.#language)].filter(Boolean).join(' ');
    this.#result.append(html('span', { class: tone }, `${text} `, Boolean(code) && html('code', {}, code)));
  }

  #draw(): void {
    const words = this.#words;
    const session = this.#session;
    if (session === undefined) return;
    const { view, actions } = session;
    const time = view?.picture.time;
    const { tone, text, hint } = statusOf(view?.picture, actions.length > 0, words);
    setText(this.#alert, this.#problem?.(words, this.#language) ?? '');
    setText(this.#status, text);
    setText(this.#hint, hint);
    this.#status.className = tone;
    this.element.ariaBusy = String(!session.isCurrent || time?.seekingMs !== undefined || time?.isSkipping === true);
    if (view === undefined) return;
    this.#picture.show(view.picture, this.#tool, this.#room, this.#language);
    const narration = narrationOf(view.picture, NARRATION_WORDS[this.#language]);
    const current = narration.steps.find(({ state }) => state === 'current');
    this.#narration.show(narration, NARRATION_WORDS[this.#language]);
    setText(this.#now, narration.wait?.sentence ?? current?.sentence ?? narration.result ?? '');
    this.#timeBar.show(view, words);
    this.#terminal.paint(view.rows, session.isCurrent);
    setText(this.#digest, view.digest);
    for (const item of this.#actions.querySelectorAll('li'))
      item.classList.toggle('ahead', Number(item.dataset.at) > view.picture.time.atMs);
    this.#addressTimer ??= window.setTimeout(() => {
      this.#addressTimer = undefined;
      if (this.#ownsAddress && this.#session !== undefined) showInAddress(this.#session.scene);
    }, ADDRESS_DELAY_MS);
  }

  #listActions(): void {
    const items = (this.#session?.actions ?? []).slice(-MOST_LISTED_ACTIONS).map(({ atMs, command }) => {
      const seek = (): void => this.#act({ type: 'seek', atMs: atMs - 1 });
      const content = [html('span', { class: 'soft' }, `${timeText(atMs)} `), command.map(shellWord).join(' ')];
      return html('li', { 'data-at': atMs }, button({ title: this.#words.goBefore }, seek, ...content));
    });
    this.#actions.replaceChildren(
      ...(items.length > 0 ? items : [html('li', { class: 'soft' }, this.#words.noActions)]),
    );
    this.#actions.scrollTop = this.#actions.scrollHeight;
  }

  #build(): void {
    const words = this.#words;
    const { settings } = this.#scene;
    const faults = (Object.keys(FAULTS) as (keyof typeof FAULTS)[]).map((name) =>
      button({ name, class: name === 'kill' ? 'primary' : '' }, () => this.#act(FAULTS[name]), words[name]),
    );
    const share = async (): Promise<void> => {
      const outcome = await copyLink(this.#session?.scene ?? this.#scene);
      this.#tell({ tone: outcome === 'copied' ? 'good' : 'bad', sentence: (each) => each[outcome] });
    };
    const keeping = [
      button({ name: 'link' }, () => void share(), words.copyLink),
      button({ name: 'drill' }, () => this.#act({ type: 'drill' }), words.download),
      button({ name: 'reset' }, () => this.#restart(settings), words.reset),
    ];
    this.#timeBar.label(words);
    Object.assign(this.#terminal.element, { ariaLabel: words.dashboard, ariaDescription: words.dashboardKeys });
    this.#settings.replaceChildren(
      html('summary', {}, words.settings),
      settingsForm(settings, this.#language, (next) => this.#restart(next)),
      html('p', { class: 'soft' }, `${words.digest} `, this.#digest),
    );
    const card = (name: string, ...children: readonly Node[]): HTMLElement =>
      html('div', { class: `card ${name}` }, ...children);
    this.element.ariaLabel = words.title;
    this.element.replaceChildren(
      this.#alert,
      html(
        'div',
        { class: 'stage' },
        html('p', { class: 'status', role: 'status' }, this.#status, ' ', this.#now, ' ', this.#hint),
        html('div', { class: 'faults buttons', role: 'group', 'aria-label': words.faults }, ...faults),
        card('hosts', this.#picture.element, this.#toolChoice()),
        this.#timeBar.element,
        html(
          'div',
          { class: 'reports' },
          this.#result,
          this.#narration.element,
          html('div', { class: 'sharing buttons' }, ...keeping),
        ),
      ),
      html(
        'div',
        { class: 'details' },
        html('div', {}, this.#terminal.element, this.#commandForm()),
        html('div', { class: 'side' }, card('scene', html('h2', {}, words.actions), this.#actions), this.#settings),
      ),
    );
  }

  #toolChoice(): HTMLElement {
    const words = this.#words;
    const choices = (Object.keys(words.tools) as Tool[]).map((tool) => {
      const input = html('input', { type: 'radio', name: 'tool', value: tool });
      input.checked = tool === this.#tool;
      input.addEventListener('change', () => {
        this.#tool = tool;
        this.#draw();
      });
      return html('label', {}, input, words.tools[tool]);
    });
    const group = html('span', { role: 'radiogroup', 'aria-label': words.tool }, words.tool, ...choices);
    return html('div', { class: 'tools soft' }, html('span', {}, words.pictureHelp), group);
  }

  /** A phone has no keyboard for the dashboard itself. */
  #commandForm(): HTMLElement {
    const words = this.#words;
    const attributes = {
      name: 'command',
      'aria-label': words.command,
      placeholder: 'hdfs haadmin -getAllServiceState',
    };
    const input = html('input', { ...attributes, autocapitalize: 'off', autocomplete: 'off', spellcheck: 'false' });
    const help = html('span', { class: 'soft' }, words.dashboardKeys);
    const form = html('form', { class: 'command' }, input, html('button', { name: 'run' }, words.run), help);
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#terminal.enter(input.value || input.placeholder);
      input.value = '';
    });
    return form;
  }
}
