/** Templates in the labels and annotations of alerts. @source template/template.go, rules/alerting.go of prometheus/prometheus */

import { errorMessage } from '../../lib/engine/error-message.ts';
import { goQuote } from '../../lib/go-quote.ts';
import { sprintf } from '../../lib/go-template/format.ts';
import { functionsOf, type Row, refused } from '../../lib/go-template/function-table.ts';
import { parseFloat64 } from '../../lib/go-template/literals.ts';
import { TemplateSyntaxError } from '../../lib/go-template/parse.ts';
import { parseWith, runTemplate } from '../../lib/go-template/run.ts';
import { queryEscaped, toLower, toTitle, toUpper } from '../../lib/go-template/strings.ts';
import { GoStruct, kindOf, plain, stringMap, typeOf, Unsupported } from '../../lib/go-template/values.ts';
import { LimitError } from '../../lib/limit.ts';
import { goRegex } from '../../lib/regex/go-regex.ts';
import { formatMilliTime } from '../../lib/time/time.ts';
import type { Labels } from './promql/values.ts';

function toFloat(value: unknown): number {
  if (kindOf(value) === 'float64' || kindOf(value) === 'int') return Number(plain(value));
  if (typeof value !== 'string') throw new Error(`can't convert ${typeOf(value)} to float`);
  const number = parseFloat64(value);
  if (number === undefined) throw new Error(`strconv.ParseFloat: parsing ${goQuote(value)}: invalid syntax`);
  return number;
}

const rounded = (value: number): string => sprintf('%.4g', [value]);

/** A function of a number, or of a text that is one. NaN and infinities are printed as they are. */
const ofNumber = (write: (value: number) => string): Row => [
  'a',
  (value: unknown) => (Number.isFinite(toFloat(value)) ? write : rounded)(toFloat(value)),
];

function large(value: number, base: number, suffix: string): string {
  let [size, prefix] = [value, ''];
  for (const next of 'kMGTPEZY') if (Math.abs(size) >= base) [size, prefix] = [size / base, next + suffix];
  return rounded(size) + prefix;
}

function small(value: number): string {
  let [size, prefix] = [value, ''];
  for (const next of 'munpfazy') if (size !== 0 && Math.abs(size) < 1) [size, prefix] = [size * 1_000, next];
  return rounded(size) + prefix;
}

function duration(value: number): string {
  const seconds = Math.floor(Math.abs(value));
  if (seconds < 60) return `${small(value)}s`;
  const counts = [seconds / 86_400, (seconds / 3_600) % 24, (seconds / 60) % 60, seconds % 60].map(Math.floor);
  const parts = counts.map((count, i) => `${count}${'dhms'[i]}`).slice(counts.findIndex((count) => count > 0));
  return (value < 0 ? '-' : '') + parts.join(' ');
}

const timestamp = (seconds: number): string =>
  `${formatMilliTime(Math.trunc(seconds * 1_000))
    .replace('T', ' ')
    .replace(/\.?0{0,3}Z$/, '')} +0000 UTC`;

const functions = {
  ...functionsOf({
    humanize: ofNumber((value) => (Math.abs(value) >= 1 ? large(value, 1_000, '') : small(value))),
    humanize1024: ofNumber((value) => large(value, 1_024, 'i')),
    humanizeDuration: ofNumber(duration),
    humanizeTimestamp: ofNumber(timestamp),
    humanizePercentage: ['a', (value: unknown) => `${rounded(toFloat(value) * 100)}%`],
    title: ['s', toTitle],
    toUpper: ['s', toUpper],
    toLower: ['s', toLower],
    match: ['ss', (pattern: string, text: string) => goRegex(pattern).test(text)],
    reReplaceAll: ['sss', (pattern: string, by: string, text: string) => goRegex(pattern).replaceAll(text, by)],
    stripPort: [
      's',
      (address: string) => /^(?:\[([^\]]*)\]|([^:]*)):[^:]*$/.exec(address)?.slice(1).join('') ?? address,
    ],
    urlQueryEscape: ['s', queryEscaped],
    args: ['a*', (...values: unknown[]) => Object.fromEntries(values.map((value, i) => [`arg${i}`, value]))],
  }),
  ...refused(
    'externalURL first graphLink label now parseDuration pathPrefix query safeHtml sortByLabel stripDomain strvalue tableLink toDuration toTime value',
  ),
};

/** Prometheus puts the definitions before the text, so they count for the column of an error. */
const sourceOf = (alert: string, text: string) => ({
  name: `__alert_${alert}`,
  text: `{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}{{$externalURL := .ExternalURL}}{{$value := .Value}}${text}`,
});

/** The syntax error for which Prometheus rejects the rule file. */
export function templateProblem(alert: string, text: string): string | undefined {
  try {
    parseWith(functions, sourceOf(alert, text));
    return undefined;
  } catch (error) {
    if (error instanceof TemplateSyntaxError || error instanceof LimitError) return error.message;
    throw error;
  }
}

interface AlertData {
  readonly labels: Labels;
  readonly externalLabels: Labels;
  readonly value: number;
}

/** The expanded text. If the template fails, Prometheus puts the error into the alert. */
export function expandTemplate(alert: string, text: string, { labels, externalLabels, value }: AlertData): string {
  if (!text.includes('{{')) return text;
  const source = sourceOf(alert, text);
  const data = new GoStruct(
    'struct { Labels map[string]string; ExternalLabels map[string]string; ExternalURL string; Value interface {} }',
    {
      Labels: stringMap({ ...labels }),
      ExternalLabels: stringMap({ ...externalLabels }),
      ExternalURL: '',
      Value: value,
    },
  );
  try {
    if (/\$externalURL|\.ExternalURL/.test(text)) throw new Unsupported('$externalURL');
    return runTemplate(source, data, { functions, missing: 'zero' });
  } catch (error) {
    const context = error instanceof LimitError ? '' : `error executing template ${source.name}: `;
    return `<error expanding template: ${context}${errorMessage(error)}>`;
  }
}
