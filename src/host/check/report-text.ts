/** Prints the report of `check` for people, and as JUnit XML for CI systems. */

import { cleanText } from '../../shell/laptop/text/clean-text.ts';
import { counted } from '../../sim/lib/language.ts';
import type { Refusal, Report, Result } from './verdict.ts';

/** A line for each problem, starting with `file:line:` as editors and CI systems expect; then the counts. */
export function reportText({ results, notes, counts }: Report): string {
  const lines = results.flatMap((result) => {
    const { file, line, refusal, warnings, verdict } = result;
    const say = (label: string, message: string) =>
      [`${file}:${line}`, label, nameOf(result), message.replaceAll('\n', '\n  ')]
        .filter((part) => part !== '')
        .join(': ');
    return [
      ...(refusal === undefined ? [] : [say('refused', refusalText(refusal))]),
      ...warnings.map((warning) => say(verdict === 'skipped' ? verdict : 'warning', warning)),
    ];
  });
  const { accepted, refused, skipped, warnings } = counts;
  const totals = [
    `${accepted} accepted, ${refused} refused`,
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
    ...(warnings > 0 ? [counted(warnings, 'warning')] : []),
  ];
  return cleanText(`${[...lines, ...notes, totals.join(', ')].join('\n')}\n`);
}

/** `Deployment shop/web`; empty for a document that is no object. */
function nameOf({ kind, namespace, name }: Result): string {
  return `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`.trim();
}

function refusalText({ message, dependent, hint }: Refusal): string {
  return `${dependent === undefined ? '' : `its ${dependent} would be refused: `}${message}${hint === undefined ? '' : `\n${hint}`}`;
}

/** A test suite for each file and a test case for each object. */
export function reportJunit({ results, notes }: Report): string {
  const files = new Map<string, Result[]>();
  for (const result of results) files.set(result.file, [...(files.get(result.file) ?? []), result]);
  const suites = [...files].flatMap(([file, own]) => [
    `  <testsuite name="${xml(file)}" ${countsOf(own)}>`,
    ...own.flatMap(testCase),
    '  </testsuite>',
  ]);
  const unchecked =
    notes.length === 0
      ? []
      : [
          `  <testsuite name="notes" ${countsOf([])}>`,
          `    <system-out>${xml(notes.join('\n'))}</system-out>`,
          '  </testsuite>',
        ];
  const head = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="k8s-descompuesto check" ${countsOf(results)}>`,
  ];
  return `${[...head, ...suites, ...unchecked, '</testsuites>'].join('\n')}\n`;
}

function countsOf(results: readonly Result[]): string {
  const count = (wanted: Result['verdict']) => results.filter(({ verdict }) => verdict === wanted).length;
  return `tests="${results.length}" failures="${count('refused')}" errors="0" skipped="${count('skipped')}"`;
}

function testCase(result: Result): string[] {
  const { file, line, verdict, refusal, warnings } = result;
  const said = xml(warnings.join('\n'));
  const failure = refusal && xml(refusalText(refusal));
  return [
    `    <testcase name="${xml(nameOf(result) || `line ${line}`)}" classname="${xml(file)}" file="${xml(file)}" line="${line}">`,
    ...(refusal === undefined
      ? []
      : [
          `      <failure type="${xml(refusal.reason)}" message="${failure}">${xml(file)}:${line}: ${failure}</failure>`,
        ]),
    ...(said === ''
      ? []
      : [verdict === 'skipped' ? `      <skipped message="${said}"/>` : `      <system-out>${said}</system-out>`]),
    '    </testcase>',
  ];
}

/** XML has no way to write most control characters. */
function xml(text: string): string {
  return cleanText(text)
    .replace(/[\p{Surrogate}\uFFFE\uFFFF]/gu, '\uFFFD')
    .replace(/[&<>"\n]/g, (char) => `&#${char.charCodeAt(0)};`);
}
