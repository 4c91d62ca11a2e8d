/** A student in the lesson `repair`, without a terminal. They know nothing but what the lesson prints. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { hostPath } from '../../../src/cluster/state/state-dir.js';
import { findLesson } from '../../../src/learn/format/catalogue.js';
import { readLiveLesson } from '../../../src/learn/live/format.js';
import { LessonLab } from '../../../src/learn/live/lesson-lab.js';
import { remarksText } from '../../../src/learn/live/remarks.js';
import { lessonLabDir, readProgress, saveProgress } from '../../../src/learn/player/progress.js';
import { Attempts } from '../../../src/learn/repair/attempts.js';
import { confFile } from '../../../src/learn/repair/build.js';
import { RepairSession } from '../../../src/learn/repair/session.js';
import { withKey } from '../../by-hand/blank-lab.js';
import { cleanEnvironment, root, run } from '../../cluster/lab-fixture.js';

const lesson = readLiveLesson(findLesson('repair').file);

/** No repair needs this many, so hints that go round in circles fail the test. */
const MAX_PROBLEMS = 8;

/** Follows the printed instructions for one file. Each is a sentence, with the indented lines below it. */
export function edited(text, file, instructions) {
  const lines = text.match(/.*\n|.+/g) ?? [];
  for (const [, sentence, block] of instructions.matchAll(/^(\S.*)\n((?: {2}.*\n)*)/gm)) {
    const quoted = block.match(/(?<=^ {2}).*\n/gm) ?? [];
    const [, verb, from, to = from] = /^(Delete|Insert|Replace) .*?lines? (\d+)(?: to (\d+))?/.exec(sentence) ?? [];
    if (verb !== undefined) lines.splice(from - 1, verb === 'Insert' ? 0 : to - from + 1, ...quoted);
    else if (/must be:$/.test(sentence)) {
      const setting = file === 'zoo.cfg' ? /^(.*?)=(.*)/ : /<name>(.*)<\/name>\n<value>(.*)<\/value>/s;
      const [, key, value] = setting.exec(quoted.join(''));
      const [, misspelt] = /^The key "(.*)" is wrong/.exec(sentence) ?? [];
      return withKey(misspelt === undefined ? text : text.replace(misspelt, key), file, key, value);
    }
  }
  return lines.join('');
}

export class Student {
  /** All that the lesson has printed. */
  transcript = '';
  readonly env = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'halab-test-')) };
  lab;
  #session;

  constructor(variables = {}) {
    Object.assign(this.env, variables);
    onTestFinished(async () => {
      await this.lab?.close(true);
      rmSync(this.env.XDG_STATE_HOME, { recursive: true, maxRetries: 10 });
    }, 60_000);
  }

  get dir() {
    return this.lab.lab.dir;
  }

  get progress() {
    return readProgress(this.env).get('repair');
  }

  async open(seed) {
    const onProgress = (progress) => saveProgress(this.env, 'repair', progress);
    const attempts = new Attempts({ dir: lessonLabDir(this.env, 'repair'), saved: this.progress, seed, onProgress });
    this.lab = await LessonLab.open(attempts.labDir, lesson, { ...cleanEnvironment(), ...this.env });
    const view = { lesson, plan: this.lab.lab.plan, language: 'en', color: false, columns: 100 };
    const say = (remarks) => {
      // Each remark is one paragraph, or lines that are indented.
      for (const remark of remarks) {
        const text = remarksText([remark], view).replace(/^\| /gm, '');
        this.transcript += remark.type === 'verbatim' ? text : `${text.replace(/\s+/g, ' ').trim()}\n`;
      }
    };
    this.#session = new RepairSession(lesson, this.lab, attempts, say, undefined);
    await this.#session.begin();
  }

  /** Types `hint`, `verify` or `task`, and returns the answer. */
  async ask(request) {
    const { length } = this.transcript;
    await this.#session.answer({ request, signal: new AbortController().signal });
    return this.transcript.slice(length);
  }

  async type(line) {
    const { code, out, err } = await run(
      join(root, 'lab/bin/halab'),
      ['shell', 'm1', '--dir', this.dir, '-c', line],
      this.env,
    );
    return { code, output: out + err };
  }

  pathOf(host, path) {
    const file = /^\/opt\/(?:hadoop\/etc\/hadoop|zookeeper\/conf)\/(.*)/.exec(path)?.[1];
    return file === undefined ? hostPath(this.dir, host, path) : confFile(this.lab.lab, host, file);
  }

  async follow(repair) {
    const [instructions, commands = ''] = repair.split(/^(?:Then type|Type):\n/m);
    const [, hosts = '', path] = /On (.*), edit (\S+)\.$/m.exec(instructions) ?? [];
    for (const file of hosts.match(/\w+/g)?.map((host) => this.pathOf(host, path)) ?? []) {
      const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
      writeFileSync(file, edited(text, path.split('/').at(-1), instructions));
    }
    if (commands !== '') await this.type(commands);
  }

  /** Takes every hint and does what it says. Returns the three stages of each problem, up to a pass or a `restart`. */
  async followHints(beforeRepair = async (_stages) => {}) {
    const problems = [];
    for (let turn = 0; turn < MAX_PROBLEMS; turn++) {
      const daemon = await this.ask('hint');
      if (daemon.includes('Type "verify"')) {
        if ((await this.ask('verify')).includes('Lesson complete')) return problems;
        continue;
      }
      // A daemon may give up between two hints, and is then the next problem.
      const stages = [daemon];
      while (!stages.at(-1).startsWith('Hint 3/3') && stages.length < 6) stages.push(await this.ask('hint'));
      problems.push(stages.slice(-3));
      if (stages.at(-1).endsWith('  restart\n')) return problems;
      await beforeRepair(problems.at(-1));
      await this.follow(stages.at(-1));
    }
    throw new Error(`The hints do not lead to a pass:\n${this.transcript}`);
  }
}
