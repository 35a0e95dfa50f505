// Adds up the saved parts. Prints a table of the folders, and writes lcov, HTML and the list of code that never ran.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import istanbul from 'istanbul-lib-coverage';
import { createContext } from 'istanbul-lib-report';
import reports from 'istanbul-reports';
import { root } from '../changes.cjs';
import { firstFrom } from './sources.mjs';

export function report(sources, output) {
  const names = readdirSync(join(output, 'parts'));
  const parts = names.map((name) => JSON.parse(readFileSync(join(output, 'parts', name), 'utf8')));
  const coverageMap = istanbul.createCoverageMap();
  const [neverRun, changed] = [[], []];
  for (const [path, source] of sources) {
    const current = parts.map((part) => part[path]).filter((file) => file?.hash === source.hash);
    if (current.length < parts.length) changed.push(path);
    const counts = source.spans.map((_, span) => current.reduce((sum, file) => sum + file.counts[span], 0));
    applyLimits(source, counts);
    coverageMap.addFileCoverage(forIstanbul(join(root, path), source, counts));
    neverRun.push(...neverRunIn(source, counts).map((line) => `${path}:${line}\n`));
  }
  const table = tableOf(coverageMap);
  writeFileSync(join(output, 'summary.txt'), `${table}\n`);
  writeFileSync(join(output, 'never-run.txt'), neverRun.join(''));
  rmSync(join(output, 'lcov-report'), { recursive: true, force: true });
  reports.create('lcov', { projectRoot: root }).execute(createContext({ dir: output, coverageMap }));
  console.log(`\n${table}\n\nFrom coverage/parts: ${names.join(', ')}`);
  console.log('In coverage/: summary.txt, never-run.txt, lcov.info, lcov-report/index.html');
  if (changed.length > 0)
    console.warn(`A part does not count for the files that have changed since it ran:\n${changed.join('\n')}`);
}

/** After an early return and then a `?:` or `&&`, V8 gives the rest of a block the count of its beginning. */
function applyLimits({ spans }, counts) {
  const inOrder = [...spans.keys()].sort((a, b) => spans[a].start - spans[b].start || spans[b].end - spans[a].end);
  for (const span of inOrder) counts[span] = Math.min(counts[span], counts[spans[span].limit] ?? Infinity);
}

/** A missing `else` runs whenever its `if` does without the first arm. */
function armCounts({ whole, arms }, counts) {
  return arms.map((arm) => (arm === undefined ? Math.max(0, counts[whole] - counts[arms[0]]) : counts[arm]));
}

function positionIn({ lineStarts }, offset) {
  const line = firstFrom(lineStarts, offset + 1);
  return { line, column: offset - lineStarts[line - 1] };
}

function forIstanbul(path, source, counts) {
  const { spans, statements, functions, branches } = source;
  const place = ({ start, end }) => ({ start: positionIn(source, start), end: positionIn(source, end) });
  const byIndex = (list, convert) => ({ ...list.map(convert) });
  return {
    path,
    statementMap: byIndex(statements, (span) => place(spans[span])),
    s: byIndex(statements, (span) => counts[span]),
    fnMap: byIndex(functions, ({ name = 'anonymous', start, body }, index) => ({
      // lcov tells functions apart by their names.
      name: `${name}_${index}`,
      decl: place({ start, end: spans[body].start }),
      loc: place(spans[body]),
    })),
    f: byIndex(functions, ({ body }) => counts[body]),
    branchMap: byIndex(branches, ({ type, whole, arms }) => ({
      type,
      loc: place(spans[whole]),
      locations: arms.map((arm) => place(spans[arm ?? whole])),
    })),
    b: byIndex(branches, (branch) => armCounts(branch, counts)),
  };
}

/** Leaves out what lies inside something that is listed. @returns `LINE:COLUMN: KIND: CODE` for each */
function neverRunIn(source, counts) {
  const { text, spans, statements, functions, branches } = source;
  const found = [
    ...functions.map(({ start, body }) => ({ kind: 'function', ...spans[body], start, count: counts[body] })),
    ...branches.flatMap((branch) => {
      const { start } = spans[branch.whole];
      return armCounts(branch, counts).map((count, index) => {
        const span = spans[branch.arms[index]];
        return span ? { kind: 'branch', ...span, count } : { kind: 'always true', start, end: start, count };
      });
    }),
    ...statements.map((span) => ({ kind: 'statement', ...spans[span], count: counts[span] })),
  ].filter(({ count }) => count === 0);
  let listedUpTo = 0;
  return found
    .sort((a, b) => a.start - b.start || b.end - a.end)
    .flatMap(({ kind, start, end }) => {
      if (start < listedUpTo) return [];
      listedUpTo = end;
      const { line, column } = positionIn(source, start);
      const code = text.slice(start - column, source.lineStarts[line]).trim();
      return `${line}:${column + 1}: ${kind}: ${code.slice(0, 200)}`;
    });
}

function tableOf(coverageMap) {
  const architecture = readFileSync(join(root, 'docs/ARCHITECTURE.md'), 'utf8');
  const listed = Array.from(architecture.matchAll(/^\| `(src\/[^`]+)` \|/gm), ([, folder]) => folder);
  const files = coverageMap.files().map((path) => [path, coverageMap.fileCoverageFor(path).toSummary()]);
  const row = (name, cells) => name.padEnd(36) + cells.map((cell) => cell.padStart(24)).join('');
  const kinds = ['lines', 'branches', 'functions'];
  const rows = [...new Set(['src', 'src/sim/k8s', ...listed])].sort().flatMap((folder) => {
    const sum = istanbul.createCoverageSummary();
    for (const [path, summary] of files) if (path.startsWith(join(root, folder, '/'))) sum.merge(summary);
    if (sum.lines.total === 0) return [];
    const cellOf = ({ covered, total, pct }) => `${covered}/${total} ${Number(pct).toFixed(1).padStart(5)}%`;
    return row(
      folder,
      kinds.map((kind) => cellOf(sum[kind])),
    );
  });
  return [row('', kinds), ...rows].join('\n');
}
