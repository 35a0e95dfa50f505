/** The rules of `lesson.yaml` that concern several fields. */
import { expect, test } from 'vitest';
import { readLessonYaml } from '../../../../src/lessons/format/schema/lesson-yaml.ts';
import { formatFieldError, type SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';

const web = { exists: 'pod/web' };
const LESSON = {
  id: 'a',
  track: 'a',
  level: 1,
  mode: 'learn',
  steps: [{ id: 'one', goals: ['web'] }],
  goals: { web },
  solutions: [['ls']],
};

function read(fields: object) {
  const complaints: SchemaError[] = [];
  const data = readLessonYaml('a', JSON.stringify({ ...LESSON, ...fields }), complaints);
  return { data: data!, complaints: complaints.map(formatFieldError) };
}

const steps = (...all: object[]) => ({
  steps: all.map((step, index) => ({ id: ['one', 'two', 'three'][index], ...step })),
});
const goal = (fields: object) => ({ goals: { web: fields } });
const ask = (fields: object) => steps({ ask: { options: ['a', 'b'], answer: 'a', ...fields } }, {});
const hint = (fields: object) => ({ hints: [{ say: 'a', ...fields }] });
const weak = (when: object[], fields = {}) => ({ weak: [{ say: 'a', run: ['ls'], when, ...fields }] });
const stage = (fields: object, step = {}) => ({
  goals: undefined,
  solutions: undefined,
  ...steps({ stage: { trial: [{}], ...fields }, ...step }),
});
const trial = (...parts: object[]) => stage({ trial: parts });
const short = (...ids: string[]) => ({ short: { minutes: 1, steps: ids } });
const solved = { goals: ['web'], solution: ['ls'] };
const access = { as: 'ana', verb: 'get', resource: 'pods' };
const client = { from: 'pod/a', to: 'http://a/' };
const setting = { of: 'cp-1/etcd', name: 'a' };
const PART = 'steps[0].stage.trial[0]';

test.each<[object, string]>([
  [{ id: 'A' }, 'id: must be lower-case'],
  [{ solutions: [] }, 'solutions: needs at least 1'],
  [{ project: {} }, 'project: needs a step with a stage'],
  [{ changeLog: [{}] }, 'changeLog[0]: needs en or es'],
  [{ world: { clock: 'noon' } }, 'world.clock: must be an hour'],
  [{ world: { breaks: [{ at: '1s' }] } }, 'world.breaks[0].run: is missing'],
  [{ premises: { web } }, 'premises.web: is also the name of a goal'],
  [{ premises: { up: {} } }, 'premises.up: needs a condition'],
  [{ presenter: { freshParts: true } }, 'presenter.freshParts: needs checkpoints'],
  [{ presenter: { checkpoints: ['end'] } }, "presenter.checkpoints: there is no step 'end'; there is: one"],
  [{ forbid: [{}] }, 'forbid[0]: needs deleted, orphans or canI'],
  [short('end'), "short.steps: there is no step 'end'"],
  [{ ...ask({ observeAt: 'two' }), ...short('one') }, "short.steps: has the question 'one', so it needs 'two' too"],
  [steps({}, { id: 'one' }), "steps[1].id: there are two steps 'one'"],
  [steps({ goals: ['wbe'] }), "steps[0].goals: there is no goal 'wbe'"],
  [steps({ shortCuts: {} }), 'steps[0].shortCuts: needs goals'],
  [steps({ decoys: [['ls']] }), 'steps[0].decoys: needs a solution'],
  [steps(solved, { solution: ['ls'] }), 'steps[1]: has a solution or decoys, so it needs goals'],
  [steps(solved, { decoys: [['ls']] }), 'steps[1]: has a solution or decoys, so it needs goals'],
  [steps(solved, solved), 'goals.web: must belong to exactly one step'],
  [{ ...steps(solved), goals: { web, db: web } }, 'goals.db: must belong to exactly one step'],
  [{ ...steps({ goals: ['db'] }, solved), goals: { web, db: web } }, 'steps[0]: needs a solution'],
  [{ ...steps(solved, { goals: ['db'] }), goals: { web, db: web }, solutions: [] }, 'steps[1]: needs a solution'],
  [ask({ answer: 'z' }), "steps[0].ask.answer: there is no option 'z'"],
  [ask({ observeAt: 'end' }), "steps[0].ask.observeAt: there is no step 'end'"],
  [ask({ also: [{ answer: 'z', evidence: ['a'] }] }), "steps[0].ask.also[0].answer: there is no option 'z'"],
  [ask({ evidence: ['a', ' '] }), 'steps[0].ask.evidence: must not be empty'],
  [ask({ shownBy: ['a', ' '], observeAt: 'two' }), 'steps[0].ask.shownBy: must not be empty'],
  [ask({ shownBy: ['a'] }), 'steps[0].ask.shownBy: needs observeAt'],
  [ask({ testedBy: [{ goal: 'db' }] }), "steps[0].ask.testedBy: there is no goal 'db'"],
  [hint({ when: { goal: 'db' } }), "hints[0].when.goal: there is no goal 'db'"],
  [hint({ goals: ['db'] }), "hints[0].goals: there is no goal 'db'"],
  [hint({ when: {} }), 'hints[0].when: needs run, notRun, failed, goal or one of'],
  [hint({ unasked: true }), 'hints[0]: needs when'],
  [weak([web], { keepsOpen: 'db' }), "weak[0].keepsOpen: there is no goal 'db'"],
  [weak([web, { run: 'ls' }], { keepsOpen: 'web' }), 'weak[0].when: must read the cluster'],
  [weak([{ succeeds: 'ls', met: false }]), 'weak[0].when[0].met: cannot be false with succeeds'],
  [goal({ ...web, nodesReady: 1 }), 'goals.web: needs exactly one of'],
  [goal({ like: { target: 'pod/a', has: { a: [{ $nope: 1 }] } } }), 'goals.web.like.has.a[0].$nope: must be one of'],
  [goal({ object: { target: 'pod/a', path: 'a' } }), 'goals.web.object: needs either equals or has'],
  [goal({ objects: { kind: 'pods' } }), 'goals.web.objects: needs either names or count'],
  [goal({ rights: { as: 'ana' } }), 'goals.web.rights: needs either only or exactly'],
  [goal({ answer: {} }), 'goals.web.answer: needs either is or names'],
  [goal({ setting }), 'goals.web.setting: needs one of'],
  [goal({ experiment: { on: 'deployment', run: 'hang' } }), 'goals.web.experiment.on: must name a workload'],
  [{ ...stage({}), decoys: [['ls']] }, 'decoys: has no use in a project'],
  [stage({}, { holdClock: true }), 'steps[0].holdClock: has no use in a project'],
  [stage({}, { id: '../a' }), 'steps[0].id: must be lower-case'],
  [stage({ title: {} }), 'steps[0].stage.title: needs en or es'],
  [trial({ client: { ...client, to: 'a b' } }), `${PART}.client.to: must be a URL`],
  [trial({ client: { ...client, every: '49ms' } }), `${PART}.client.every: must be at least 50ms`],
  [trial({ program: { do: 'kill', before: 'a' } }), `${PART}.program.before: needs do: pause`],
  [trial({ lateWatch: { resource: 'pods', by: '0s' } }), `${PART}.lateWatch.by: must be more than 0s`],
  [trial({ keep: 'a' }), `${PART}.keep: needs run or until`],
  [trial({ failReads: 1, killAfterWrites: 1 }), `${PART}.failReads: needs a part without`],
  [trial({ failWrites: 1, failReads: 1 }), `${PART}.failWrites: needs a part without`],
  [trial({ lost: 0 }, { client }), `${PART}.lost: needs a client`],
  [trial({ caught: true }, { program: { do: 'pause', before: 'a' } }), `${PART}.caught: needs a program action`],
  [trial({ fault: { kind: 'nope' } }), `${PART}.fault.kind: must be`],
])('a mistake gets one complaint: %j', (fields, start) => {
  expect(read(fields).complaints.map((complaint) => complaint.slice(0, start.length))).toEqual([start]);
});

test.each<object>([
  { world: { breaks: [{ clock: '09:15' }, { run: 'ls' }] } },
  { ...steps(solved, { goals: ['db'] }, {}), goals: { web, db: web } },
  { ...ask({ observeAt: 'two' }), ...short('one', 'two') },
  { ...steps({ ask: { options: ['a', 'b'], answer: 'a', observeAt: 'two' } }, {}, {}), ...short('three') },
  { ...ask({}), ...short('one') },
  trial({}, { client: { ...client, every: '50ms' }, lost: 0 }, { lost: 1, until: 'ls', keep: 'a' }),
  trial({}, { program: { do: 'resume', before: 'a' }, caught: true }, { caught: true }),
])('%j is right', (fields) => {
  expect(read(fields).complaints).toEqual([]);
});

test.each<[object, object]>([
  [{ object: { target: 'pod/a', path: 'a', has: 'b' } }, { equals: 'b', isPart: true }],
  [{ object: { target: 'pod/a', path: 'a', equals: 'b' } }, { equals: 'b' }],
  [{ rights: { as: 'ana', only: [] } }, { isExact: false }],
  [
    { rights: { as: 'ana', exactly: [{ verbs: ['get'], resources: ['pods'] }] } },
    { isExact: true, grants: [{ verbs: ['get'] }] },
  ],
  [{ answer: { is: ' a  b' } }, { words: ['a', 'b'], areNames: false }],
  [{ answer: { names: ['a'] } }, { words: ['a'], areNames: true }],
  [{ nodesReady: 0 }, { kind: 'nodesReady', count: 0 }],
  [{ apiWritable: true }, { kind: 'apiWritable' }],
])('the goal %j is the predicate %j', (fields, predicate) => {
  expect(read(goal(fields))).toMatchObject({
    complaints: [],
    data: { goals: { web: { predicate, stableForSeconds: 5 } } },
  });
});

test('conditions, short cuts, changes and stages get their plain forms', () => {
  const when = { run: 'a', notRun: 'b', failed: 'c', goal: 'web', ...web, met: false };
  const { data } = read({
    ...hint({ when }),
    ...weak([{ canI: access, met: false }, { succeeds: 'ls' }]),
    forbid: [{ canI: access }, { orphans: 'shop' }, { deleted: 'pod/a' }],
    changeLog: [{ es: 'hoy' }],
  });
  expect(data.hints[0]?.when.map(({ kind }) => kind)).toEqual(['run', 'notRun', 'failed', 'goal', 'world']);
  expect(data).toMatchObject({
    weak: [{ when: [{ predicate: { kind: 'canI', allowed: false } }, { predicate: { kind: 'succeeds' } }] }],
    forbid: [{ kind: 'canI' }, { kind: 'orphans', namespace: 'shop' }, { kind: 'deleted', target: 'pod/a' }],
    changeLog: [{ en: 'hoy', es: 'hoy' }],
  });
  expect([data.project, data.goals['web']?.and]).toEqual([undefined, undefined]);
  const programs = [{ file: 'a' }, { file: 'b', hosts: ['cp-1'] }];
  expect(read(stage({ programs, success: { es: 'Bien' } })).data.project?.stages).toMatchObject([
    { programs: [{ hosts: ['laptop'] }, { hosts: ['cp-1'] }], success: { en: 'Bien', es: 'Bien' } },
  ]);
});

test.each(
  Object.entries({
    podsReady: { selector: 'a=b', count: 1 },
    like: { target: 'pod/a' },
    objects: { kind: 'pods', count: 0 },
    endpoints: { target: 'service/a', of: ['pod/a'] },
    manifest: { path: '/a', target: 'pod/a' },
    experiment: { on: 'pod/a', run: 'hang' },
    release: { name: 'a' },
    etcdHealthy: 3,
    etcdLeader: { machine: 'cp-1' },
    etcdUnit: { unit: 'a', members: 1 },
    etcdKey: { key: '/a' },
    encrypted: { keys: '/a' },
    reservations: 'node-1',
    containers: { pods: 'a', count: 0 },
    process: { process: 'cp-1/etcd' },
    setting: { ...setting, sameAs: 'cp-2/etcd' },
    log: { pods: 'a', has: 'b' },
    room: { host: 'cp-1', path: '/', kilobytes: 1 },
    share: { ...client, says: 'a', percent: 50 },
    canI: access,
    answers: '/healthz',
  }),
)('the field %s is a predicate of that kind', (kind, value) => {
  expect(read(goal({ [kind]: value }))).toMatchObject({
    complaints: [],
    data: { goals: { web: { predicate: { kind } } } },
  });
});
