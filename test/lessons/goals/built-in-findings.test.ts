/** Spoils each field that a built-in goal names, and reads the findings in both languages. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadTasks } from '../../../src/lessons/exam/library.ts';
import { OPERATORS, type Predicate, predicatesIn } from '../../../src/lessons/format/task/goal.ts';
import type { Lack } from '../../../src/lessons/format/task/predicate-result.ts';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { unmetField, unmetPattern } from '../../../src/lessons/goals/object-goals.ts';
import { exerciseFiles, readExercise } from '../../../src/lessons/skills/exercise-yaml.ts';
import { partsOfTarget } from '../../../src/sim/cluster/observe/objects.ts';
import { findKind } from '../../../src/sim/k8s/api/kinds.ts';
import { record } from '../../../src/sim/lib/fields.ts';
import { isRecord } from '../../../src/sim/lib/is-record.ts';
import { lessons } from '../all-lessons.ts';

const predicates = [
  ...lessons,
  ...loadTasks(nodeFiles).map(({ draw }) => draw(1)),
  ...exerciseFiles(nodeFiles).flatMap((file) => readExercise(file, 1, [])?.task ?? []),
].flatMap(({ goals }) => Object.values(goals).flatMap(predicatesIn));

/** A value that matches the pattern. */
function sampleOf(pattern: unknown): unknown {
  if (Array.isArray(pattern)) return pattern.map(sampleOf);
  if (!isRecord(pattern)) return pattern ?? undefined;
  if ('$any' in pattern) return sampleOf([pattern['$any']].flat()[0]);
  const fields = Object.entries(pattern).filter(([name]) => !OPERATORS.includes(name));
  if (fields.length === 0 && Object.keys(pattern).length > 0)
    return sampleOf(pattern['$only'] ?? pattern['$has'] ?? pattern['$atLeast']);
  return Object.fromEntries(fields.map(([name, field]) => [name, sampleOf(field)]));
}

/** Samples in each of which one field is absent, has another value, or is what the pattern forbids. */
function spoiled(pattern: unknown): unknown[] {
  if (Array.isArray(pattern))
    return [
      undefined,
      ...pattern.flatMap((item, index) => spoiled(item).map((one) => pattern.map(sampleOf).with(index, one ?? {}))),
    ];
  if (!isRecord(pattern)) return [undefined, typeof pattern === 'number' ? pattern + 7 : 'other'];
  const variants = Object.entries(pattern).flatMap(([name, field]) => {
    if (name === '$not') return [sampleOf(field)];
    if (OPERATORS.includes(name)) return (name === '$any' ? [field].flat() : [field]).flatMap(spoiled);
    return spoiled(field).map((one) => ({ ...record(sampleOf(pattern)), [name]: one }));
  });
  return [undefined, ...variants];
}

/** `env[name=DB].value` → `{ env: [{ name: DB, value: leaf }] }` */
function patternOfPath(path: string, leaf: unknown): unknown {
  return [...path.matchAll(/([^.[]+)(?:\[(\w+)(?:=([^\]]+))?\])?/g)].reduceRight(
    (inner, [, name = '', key, value]) => ({
      [name]: key === undefined ? inner : [{ ...(value && { [key]: value }), ...record(inner) }],
    }),
    leaf,
  );
}

function clusterWith(target: string, content: unknown) {
  const { kind, namespace, name } = partsOfTarget(target);
  const metadata = { ...record(content, 'metadata'), name, namespace };
  const required = findKind(kind)?.kind === 'Pod' ? { spec: { containers: [], ...record(content, 'spec') } } : {};
  return viewOfObjects([
    { ...record(content), ...required, apiVersion: 'v1', kind: findKind(kind)?.kind ?? kind, metadata },
  ]);
}

function lacksOf(predicate: Predicate): (Lack | undefined)[] {
  const ofPattern = (target: string, pattern: unknown) =>
    spoiled(pattern).map((content) =>
      unmetPattern(clusterWith(target, content), { kind: 'like', target, pattern, ready: false }),
    );
  switch (predicate.kind) {
    case 'like':
    case 'manifest':
      return ofPattern(predicate.target, predicate.pattern);
    case 'objects':
      return ofPattern(`${predicate.type}/one`, predicate.where);
    case 'object':
      return spoiled(patternOfPath(predicate.path, predicate.equals)).map((content) =>
        unmetField(clusterWith(predicate.target, content), predicate),
      );
    default:
      return [];
  }
}

const texts = predicates
  .flatMap(lacksOf)
  .flatMap((lack) => [lack?.detail, lack?.found, lack?.compared, lack?.explained])
  .flatMap((text) => (text?.en ? [text.en, text.es] : []));
const findings = [...new Set(texts)];

/** Names such as `app.ini`, `requests.cpu` in a quota or `cert-manager.io/issuer` have dots too, but no capital letter and no field of the API. */
const API_PATH = /\b(spec|status|metadata|template|resources?|data|env)\.\w|\w\.[a-z]+[A-Z]|[a-z][A-Z]\w*\.\w/;

/** A quoted text is one that the learner has to write, such as the `fieldPath` of a volume. */
const QUOTATION = /“[^”]*”|«[^»]*»/g;

test('no finding of a built-in goal prints an API path', () => {
  expect('hpa/web has no resource.target.averageUtilization').toMatch(API_PATH);
  expect(findings.length).toBeGreaterThan(1_000);
  expect(findings.filter((finding) => API_PATH.test(finding.replace(QUOTATION, '')))).toEqual([]);
});

test('each is a sentence with a capital and a full stop, without a sign of the pattern', () => {
  expect(
    findings.filter((finding) => !/^[A-Z].*[.…]$/.test(finding) || /∅|\$(any|not|only|has)/.test(finding)),
  ).toEqual([]);
});
