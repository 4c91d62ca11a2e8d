/** The course as one HTML page. Its content security policy allows its own style and scripts, and no requests. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { shellWord } from '../../base/shell-word.js';
import { packageRoot } from '../../config/package-root.js';
import { isBundled, lessonSource } from '../format/catalogue.js';
import { COURSE } from '../format/course.js';
import { contentOf } from '../player/course.js';
import { WORDS } from '../player/words.js';
import type { Language, LessonInfo } from '../types.js';
import type { ClusterTexts, Course, PageLesson } from './data.js';
import { PLAYGROUND_STYLE } from './playground-style.js';
import { COURSE_STYLE } from './style.js';

/** Reads one of the files that lab/build/page.mjs writes. */
const built = (name: string): Promise<string> => readFile(join(packageRoot, 'dist', 'bundle', name), 'utf8');

const STYLE = COURSE_STYLE + PLAYGROUND_STYLE;

const hashSource = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** The page is handed out, so it contains no path of this machine. */
async function pageLessons(infos: readonly LessonInfo[]): Promise<readonly PageLesson[]> {
  const lessons: PageLesson[] = [];
  for (const info of infos) {
    const id = lessons.some((each) => each.id === info.id) ? `${info.id}.${lessons.length + 1}` : info.id;
    const name = isBundled(info) ? info.id : basename(info.file);
    const listing = { id, title: info.title, summary: info.summary, command: `halab learn ${shellWord(name)}` };
    const content = await contentOf(info);
    if ('lesson' in content) {
      const run = { ...content, lesson: { ...content.lesson, file: basename(info.file) } };
      lessons.push({ ...listing, kind: 'simulated', run, source: lessonSource(info.file) });
    } else lessons.push({ ...content, ...listing });
  }
  return lessons;
}

export async function clusterTexts(): Promise<ClusterTexts> {
  const read = (name: string): Promise<string> => readFile(join(packageRoot, 'configs', 'book', name), 'utf8');
  return { core: await read('core-site.xml'), hdfs: await read('hdfs-site.xml'), zoo: await read('zoo.cfg') };
}

export async function coursePage(infos: readonly LessonInfo[], language: Language | undefined): Promise<string> {
  const course: Course = {
    language,
    lessons: await pageLessons(infos),
    isSelection: infos.length !== COURSE.length || !infos.every(isBundled),
    cluster: await clusterTexts(),
    licenses: await built('course-licenses.txt'),
  };
  const script = await built('course-page.js');
  const worker = gzipSync(await built('course-worker.js')).toString('base64');
  // A worker that is started from a blob inherits this policy.
  const policy = [
    "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; worker-src blob:",
    `style-src ${hashSource(STYLE)}; script-src ${hashSource(script)}`,
  ];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${WORDS[language ?? 'en'].course}</title>
<style>${STYLE}</style>
</head>
<body>
<noscript>${WORDS.en.needsScript} ${WORDS.zh.needsScript}</noscript>
<script type="application/json" id="course-data">${JSON.stringify(course).replaceAll('<', '\\u003c')}</script>
<script type="application/gzip" id="course-worker">${worker}</script>
<script>${script}</script>
</body>
</html>
`;
}
