/**
 * The numbers of a server as Prometheus has them: GET /metrics and, where that is asked for, `mntr` and the AdminServer
 * too. Mirrors org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider (simpleclient 0.9: a counter's name is
 * its own).
 */
import type { Distribution } from '../latency.js';
import type { ServerView } from './four-letter-words.js';
import { metrics, quotaMetrics, summaries, trafficSummaries } from './metrics.js';

interface Sample {
  /** `_count` or `_sum` of a summary. */
  readonly suffix?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly value: number;
}

interface Family {
  readonly name: string;
  readonly kind: string;
  readonly samples: readonly Sample[];
}

export function prometheusText(view: ServerView): string {
  const lines: string[] = [];
  for (const { name, kind, samples } of families(view)) {
    lines.push(`# HELP ${name} ${name}`, `# TYPE ${name} ${kind}`);
    for (const { suffix = '', labels = {}, value } of samples) {
      const pairs = Object.entries(labels).map(([key, text]) => `${key}="${text.replace(/["\\]/g, '\\$&')}",`);
      lines.push(`${name}${suffix}${braced(pairs.join(''))} ${javaDouble(value)}`);
    }
  }
  return `${lines.join('\n')}\n`;
}

/** Each number with its name for `mntr`: `fsynctime{quantile="0.5"}`. */
export function prometheusRows(view: ServerView): readonly (readonly [string, string])[] {
  return families(view).flatMap(({ name, samples }) =>
    samples.map(({ suffix = '', labels = {}, value }) => {
      const pairs = Object.entries(labels).map(([key, text]) => `${key}="${text}"`);
      return [`${name}${suffix}${braced(pairs.join(','))}`, javaDouble(value)] as const;
    }),
  );
}

const braced = (text: string): string => (text === '' ? '' : `{${text}}`);

function summarySamples(of: Distribution, parts: readonly number[], labels: Sample['labels'] = {}): Sample[] {
  return [
    ...parts.map((part) => ({ labels: { ...labels, quantile: String(part) }, value: of.quantile(part) })),
    { suffix: '_count', labels, value: of.count },
    { suffix: '_sum', labels, value: of.sum },
  ];
}

function families(view: ServerView): readonly Family[] {
  const all: Family[] = metrics(view).map(({ name, kind, value }) => ({ name, kind, samples: [{ value }] }));
  for (const { name, kind, of } of quotaMetrics(view))
    all.push({ name, kind, samples: of.map(([namespace, value]) => ({ labels: { key: namespace }, value })) });
  for (const { name, of, isAdvanced } of summaries(view))
    all.push({ name, kind: 'summary', samples: summarySamples(of, isAdvanced === true ? [0.5, 0.9, 0.99] : [0.5]) });
  for (const { name, of } of trafficSummaries(view)) {
    const samples = [...of].flatMap(([key, one]) => summarySamples(one, [0.5], { key }));
    all.push({ name, kind: 'summary', samples });
  }
  return view.config.metrics?.exportJvmInfo === true ? [...all, ...processFamilies(view)] : all;
}

/** What its library exports of every process: as far as one without a JVM has it. Mirrors DefaultExports. */
function processFamilies({ memory: memoryOf, machine, openFiles, wallMs, uptimeMs }: ServerView): readonly Family[] {
  if (memoryOf === undefined || machine === undefined) return [];
  const { heapUsed, heapTotal, heapLimit, external, resident } = memoryOf();
  const { cpuTimeUs, collectors } = machine();
  const files = openFiles?.();
  const memory = (name: string, heap: number, beside: number): Family => ({
    name: `jvm_memory_bytes_${name}`,
    kind: 'gauge',
    samples: [
      { labels: { area: 'heap' }, value: heap },
      { labels: { area: 'nonheap' }, value: beside },
    ],
  });
  const one = (name: string, kind: string, value: number): Family => ({
    name: `process_${name}`,
    kind,
    samples: [{ value }],
  });
  return [
    memory('used', heapUsed, external),
    memory('committed', heapTotal, external),
    memory('max', heapLimit, -1),
    {
      name: 'jvm_gc_collection_seconds',
      kind: 'summary',
      samples: collectors.flatMap(({ name, runs, timeMs }): Sample[] => [
        { suffix: '_count', labels: { gc: name }, value: runs },
        { suffix: '_sum', labels: { gc: name }, value: timeMs / 1000 },
      ]),
    },
    one('cpu_seconds_total', 'counter', cpuTimeUs / 1e6),
    one('start_time_seconds', 'gauge', (wallMs - uptimeMs) / 1000),
    one('resident_memory_bytes', 'gauge', resident),
    ...(files === undefined ? [] : [one('open_fds', 'gauge', files.count), one('max_fds', 'gauge', files.limit)]),
  ];
}

/** Double.toString: 3.0, 1.23456789E8. */
function javaDouble(value: number): string {
  const size = Math.abs(value);
  if (size !== 0 && (size >= 1e7 || size < 1e-3)) {
    const [digits, exponent] = value.toExponential().split('e') as [string, string];
    return `${digits.includes('.') ? digits : `${digits}.0`}E${Number(exponent)}`;
  }
  return Number.isInteger(value) ? `${value}.0` : String(value);
}
