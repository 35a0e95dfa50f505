/** A mistake in a lesson.yaml gets one complaint, which names the line and the field and says what to do. */
import { expect, test } from 'vitest';
import { readLessonYaml } from '../../../../src/lessons/format/schema/lesson-yaml.ts';
import { formatSchemaError, type SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';

const right = {
  step: 'premise: up',
  goal: 'exists: pod/web',
  hint: '',
  premises: '{ up: { nodesReady: 2 } }',
  top: '',
};

function complaintsAbout(parts: Partial<typeof right>): string[] {
  const { goal, hint, premises, step, top } = { ...right, ...parts };
  const yaml = `steps: [{ id: one, ${step} }, { id: two, goals: [web] }]
goals: { web: { ${goal} } }
hints: [{ say: look, ${hint} }]
premises: ${premises}
${top}
id: a
track: basics
level: 1
mode: learn
minutes: 3
concepts: [Pod]
world: { cluster: small }
solutions: [[ls]]`;
  const complaints: SchemaError[] = [];
  readLessonYaml('a', yaml, complaints);
  return complaints.map(formatSchemaError);
}

test('the lesson without a mistake gets no complaint', () => {
  expect(complaintsAbout({})).toEqual([]);
  expect(complaintsAbout({ goal: 'experiment: { on: sts/shop/db, run: hang }' })).toEqual([]);
});

test.each<[Partial<typeof right>, string]>([
  [{ premises: '[up]' }, 'a:4: premises: must be a map from names to conditions, such as'],
  [{ premises: '{ up: yes }' }, 'a:4: premises.up: must be a condition, such as'],
  [{ premises: '{ up: { nodeReady: 2 } }' }, 'a:4: premises.up.nodeReady: unknown field, did you mean nodesReady?'],
  [{ premises: '{ up: { not: { nodesReady: 2 } } }' }, 'a:4: premises.up.not: must be a list'],
  [{ step: 'premises: [up]' }, 'a:1: steps[0].premises: unknown field here; define premises at the top level'],
  [{ step: 'premise: upp' }, "a:1: steps[0].premise: there is no premise 'upp', did you mean up?"],
  [{ step: 'premise: { nodesReady: 2 }' }, 'a:1: steps[0].premise: must be the name of an entry of premises or goals'],
  [
    { top: 'premise: up' },
    'a:5: premise: unknown field here; define premises at the top level, and name one in a step',
  ],
  [{ step: 'holdClock: 5s' }, 'a:1: steps[0].holdClock: must be true or false'],
  [{ step: 'holdclock: true' }, 'a:1: steps[0].holdclock: unknown field, did you mean holdClock?'],
  [{ top: 'holdClock: true' }, 'a:5: holdClock: unknown field here; move it into the step'],
  [{ goal: 'experiment: hang' }, 'a:2: goals.web.experiment: must be a map with on and run, such as'],
  [
    { goal: 'experment: { on: deploy/web, run: a }' },
    'a:2: goals.web.experment: unknown field, did you mean experiment?',
  ],
  [{ goal: 'experiment: { on: web, run: a }' }, 'a:2: goals.web.experiment.on: must name a workload, such as'],
  [{ goal: 'experiment: { on: service/web, run: a }' }, 'a:2: goals.web.experiment.on: must name a workload'],
  [{ goal: 'experiment: { on: deploy/web, run: [a] }' }, 'a:2: goals.web.experiment.run: must be one script'],
  [{ hint: 'when: { experiment: {} }' }, 'a:3: hints[0].when.experiment: unknown field here; move it into a goal'],
  [{ hint: 'when: { failed: true }' }, 'a:3: hints[0].when.failed: must be a part of one command, such as'],
  [{ hint: 'when: { faild: a }' }, 'a:3: hints[0].when.faild: unknown field, did you mean failed?'],
  [{ goal: 'failed: a' }, 'a:2: goals.web.failed: unknown field here; move it under when or until of a hint'],
  [{ top: 'shortCuts: { untilRestart: true }' }, 'a:5: shortCuts.untilRestart: must be one of refuse, remark, right'],
  [{ top: 'shortCuts: [untilRestart]' }, 'a:5: shortCuts: must be a map from short cuts to rulings, such as'],
  [
    { top: 'shortCuts: { untilrestart: right }' },
    'a:5: shortCuts.untilrestart: unknown field, did you mean untilRestart?',
  ],
  [{ step: 'untilRestart: right' }, 'a:1: steps[0].untilRestart: unknown field here; move it under shortCuts'],
])('%j', (parts, complaint) => {
  expect(complaintsAbout(parts)).toEqual([expect.stringContaining(complaint)]);
});

test('two mistakes get two complaints', () => {
  expect(complaintsAbout({ step: 'holdClock: 5s, premise: down' })).toHaveLength(2);
});
