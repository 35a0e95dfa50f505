import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { evaluateCel } from '../../../../src/sim/k8s/api/cel/cel.ts';
import { admissionVariables } from '../../../../src/sim/k8s/api/cel/cel-admission.ts';
import { estimateCost } from '../../../../src/sim/k8s/api/cel/cel-cost.ts';
import { compileCel } from '../../../../src/sim/k8s/api/cel/cel-errors.ts';
import { DYN } from '../../../../src/sim/k8s/api/cel/cel-types.ts';
import { typeOfSchema } from '../../../../src/sim/k8s/api/custom/rule-variables.ts';
import { validateRules } from '../../../../src/sim/k8s/api/custom/validation-rules.ts';
import type { FieldError } from '../../../../src/sim/k8s/api/field-error.ts';
import { compileRules } from '../../../../src/sim/k8s/api/validation/definitions/rule-validation.ts';
import { EXAMPLE_SCHEMA, EXAMPLE_VALUE } from './rule-example.ts';

/** The answer in the short form of the recording. */
function answerTo(rule: string): string {
  const schema = { ...EXAMPLE_SCHEMA, 'x-kubernetes-validations': [{ rule }] };
  const errors: FieldError[] = [];
  compileRules(errors, { type: 'object', properties: { spec: schema } }, '');
  const self = typeOfSchema(schema, false) ?? DYN;
  const compiled = compileCel(rule, new Map([['self', self]]));
  if (errors.length > 0 || typeof compiled === 'string')
    return (errors[0]?.body ?? '')
      .replace(
        /^Invalid value: \{.*"OptionalOldSelf":null\}: |\n \| .*|compilation failed: |ERROR: <input>:| \(try simpl.*/g,
        '',
      )
      .replaceAll('\n', '; ');
  const failure = validateRules(schema, EXAMPLE_VALUE, undefined)[0]?.body;
  const result = failure?.includes('failed rule')
    ? 'false'
    : failure?.replace('Invalid value: "object": ', '').replace(`: ${rule}`, '');
  return `${result ?? 'true'}, cost ${estimateCost(compiled, self)}`;
}

describe('a validation rule', () => {
  const recorded = readFileSync(new URL('recorded-rules.txt', import.meta.url), 'utf8');

  it.each([...recorded.matchAll(/^(.+)\n {2}(.+)$/gm)].map(([, rule = '', answer]) => ({ rule, answer })))(
    'is treated as by a real API server: $rule',
    ({ rule, answer }) => expect(answerTo(rule)).toBe(answer),
  );

  it.each([
    'self.ints.sort() == [1, 2, 3] && self.ints.reverse() == [2, 1, 3] && self.ints.slice(1, 2) == [1]',
    '[1, 1, 2].distinct() == [1, 2] && [[1], [2]].flatten() == [1, 2] && lists.range(2) == [0, 1]',
    'self.ports.sortBy(p, -p.port)[0].port == 443',
  ])('knows the list functions that came after the recording: %s', (rule) => {
    expect(answerTo(rule)).toMatch(/^true,/);
  });

  it.each([
    ['[1].slice(-1, 0)', 'cannot slice(-1, 0), negative indexes not supported'],
    ['[1].slice(1, 0)', 'cannot slice(1, 0), start index must be less than or equal to end index'],
    ['[1].slice(0, 2)', 'cannot slice(0, 2), list is length 1'],
    ['[[1]].flatten(-1)', 'level must be non-negative'],
  ])('fails in those functions as their source says: %s', (expression, error) => {
    expect(evaluateCel(expression, {})).toEqual({ ok: false, error });
  });

  it('gets the old value as an optional if it asks for that', () => {
    const rules = [{ rule: 'self >= oldSelf.orValue(3)', optionalOldSelf: true }];
    const passes = (value: number, old?: number) =>
      validateRules({ type: 'integer', 'x-kubernetes-validations': rules }, value, old).length === 0;
    expect([passes(2), passes(3), passes(2, 1), passes(4, 5)]).toEqual([false, true, true, false]);
  });

  it('is refused if it has too many levels for the call stack', () => {
    const chain = (length: number) => Array.from({ length }, () => 'self.i > 0').join(' && ');
    expect(answerTo(chain(490))).toMatch(/^true,/);
    expect(answerTo(chain(5_000))).toContain('not simulated: expressions of more than 500 levels');
  });

  it.each([
    ["'x'", 'operation cancelled: actual cost limit exceeded'],
    ['[1]', 'not simulated: more than 5,000,000 steps in a CEL expression'],
  ])('ends when it doubles %s again and again', (start, error) => {
    const doubling = `[${start}]${'.map(a, a + a)'.repeat(40)}.size() > 0`;
    expect(evaluateCel(doubling, {})).toEqual({ ok: false, error });
  });

  it('is cancelled when it costs too much', () => {
    const endless = 'lists.range(2000).all(a, lists.range(2000).all(b, a + b >= 0))';
    expect(evaluateCel(endless, {})).toEqual({ ok: false, error: 'operation cancelled: actual cost limit exceeded' });
  });
});

// The costs are those that cel-go counts with Kubernetes' options.
it.each([
  ["object.m.a == 'x'", 4],
  ['has(object.m.a)', 2],
  ['object.m[object.k]', 4],
  ["object.?z.?a.orValue('')", 1],
  ['object.t ? object.k : object.s', 3],
  ["{'a': object.k}.a", 34],
  ["object.k in ['a', 'b', 'c']", 2],
  ["object.k in [object.s, 'b', 'c']", 17],
  ['object.s + object.s', 5],
  ["object.s + 'a'", 6],
  ["matches(object.s, '^a+$b?')", 10],
  ["duration('1s') > duration('2s')", 1],
  ['object.l.all(x, x < 2)', 15],
  ['object.l.exists(x, x == 9)', 33],
  ['object.l.exists_one(x, x == 2)', 16],
  ['object.l.filter(x, x > 3)', 39],
  ['object.l.map(x, x > 3, x)', 39],
  ['object.l.transformMap(i, x, x)', 23],
  ['object.?k.optMap(x, x)', 8],
  ['object.m.all(a, object.m.all(b, a == b || object.m[a] != object.m[b]))', 53],
  ['lists.range(10).sort()', 232],
])('in a policy, %s costs %i', (expression, cost) => {
  const object = { l: [1n, 2n, 3n, 4n, 5n], m: { a: 'x', b: 'y' }, s: 'a'.repeat(35), k: 'a', t: true };
  const bill = { cost: 0, isUntyped: true };
  evaluateCel(expression, { object }, bill);
  expect(bill.cost).toBe(cost);
});

it('the rules of one object share a budget, and none runs after it is spent', () => {
  const rules = Array.from({ length: 40 }, () => ({ rule: 'self + self != ""' }));
  const schema = {
    type: 'string',
    'x-kubernetes-validations': [...rules, { rule: 'false' }],
  };
  const errorsFor = (length: number) => validateRules(schema, 'a'.repeat(length), undefined).map(({ body }) => body);
  expect(errorsFor(1)).toEqual([expect.stringContaining('failed rule: false')]);
  expect(errorsFor(3_000_000)).toEqual([expect.stringContaining('running out of cost budget')]);
});

it.each([
  ["duration('1500ns')", false],
  ["duration('0.5us')", false],
  ["timestamp('2026-01-01T00:00:00.0000001Z')", false],
  ["duration('2000ns')", true],
  ["timestamp('2026-01-01T00:00:00.000001000Z')", true],
])('evaluates %s only if it has whole microseconds', (expression, ok) => {
  expect(evaluateCel(expression, {})).toMatchObject(ok ? { ok } : { error: expect.stringMatching(/^not simulated/) });
});

it.each([
  ["authorizer.requestResource.name('a').check('get').allowed()", false],
  ["authorizer.resource('pods').check('get').allowed()", true],
  ["authorizer.group('').check('get').allowed()", true],
])('checks the order of the steps in %s', (expression, isWrong) => {
  expect(typeof compileCel(expression, admissionVariables(false)) === 'string').toBe(isWrong);
});
