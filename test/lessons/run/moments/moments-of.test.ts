/** Which of the learner's edits has removed a cause. */
import { describe, expect, test } from 'vitest';
import { unseen } from '../../../../src/lessons/goals/goal-state.ts';
import type { Change, Edit } from '../../../../src/lessons/run/moments/edit.ts';
import type { Problem } from '../../../../src/lessons/run/moments/moment.ts';
import { momentsOf } from '../../../../src/lessons/run/moments/moments-of.ts';
import { isPartOf, shortName, spelledOut, targetOnHost } from '../../../../src/lessons/run/moments/target.ts';
import { problemsOf } from '../../../../src/lessons/run/problems.ts';
import { AT_START } from '../../../../src/lessons/run/run-state.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { fakeLesson } from '../../fake-lesson.ts';

type Written = Change & Partial<Edit>;

function object(name: string, before?: object, after?: object, kind = 'Service'): Written {
  const at = `${kind.toLowerCase()}/default/${name}`;
  return {
    kind: 'object',
    id: at,
    at,
    name: `${kind} ${name}`,
    before: JSON.stringify(before),
    after: JSON.stringify(after),
  };
}
const set = (name: string, field: string, before: unknown, after: unknown, kind?: string) =>
  object(name, { [field]: before }, { [field]: after }, kind);
const other = (kind: Change['kind'], name: string, at = 'cp-1/kubelet'): Written => ({ kind, id: name, at, name });
const FILE: Written = { ...other('file', 'a.conf'), id: 'cp-1:/etc/a.conf', before: 'dns: a\n', after: 'dns: b\n' };
const WEB = 'service/default/web';
const PORT = set('web', 'port', 81, 80);
const DB = set('db', 'size', 1, 2);
const saying = (en: string) => ({ words: { en, es: en } });

/**
 * The edits come a second and an input apart.
 * @returns for each problem its repair with the owner, the place of a repair without words, or else whether it is present
 */
function outcomes(
  problems: readonly (Partial<Problem> & { endsAt?: number })[],
  written: readonly Written[],
): string[] {
  const edits = written.map((edit, index) => ({ task: 0, inputs: index, atUs: index * SECOND, ...edit }));
  const usual = { task: 0, at: WEB, words: undefined, state: 'solved', wanted: '' } as const;
  const all = problems.map((problem, index) => ({ ...usual, key: String(index), ...problem }));
  const ends = all.flatMap(({ key, state, endsAt = 99 }) =>
    state === 'present' ? [] : [[key, { inputs: endsAt, atUs: 0 }] as const],
  );
  return momentsOf(all, edits, new Map(ends)).map(({ repair, isDated, isPresent }) =>
    repair
      ? `${repair.owner && `${repair.owner}: `}${repair.text.en || (repair.at ?? '')}`
      : !isPresent
        ? 'gone'
        : isDated
          ? 'dated'
          : 'present',
  );
}

test.each<[string, Partial<Problem> & { endsAt?: number }, Written[], string]>([
  ['no edit', {}, [], ''],
  [
    'a new release, with its objects',
    { at: undefined },
    [object('web', undefined, {}, 'release'), { ...object('web', undefined, {}), inputs: 0 }],
    'you created release web',
  ],
  ['an edit at its place, before one elsewhere', {}, [PORT, DB], 'web: port 81 → 80'],
  [
    'one elsewhere after 30 s',
    {},
    [
      { ...PORT, atUs: SECOND },
      { ...DB, atUs: 31 * SECOND },
    ],
    'web: port 81 → 80',
  ],
  ['one elsewhere later still', {}, [PORT, { ...DB, atUs: 31 * SECOND }], 'db: size 1 → 2'],
  ['a new object later still', {}, [PORT, { ...object('db', undefined, {}), atUs: 31 * SECOND }], 'web: port 81 → 80'],
  ['a file at its place, long before', { at: 'kubelet' }, [FILE, { ...DB, atUs: 31 * SECOND }], 'kubelet: dns a → b'],
  [
    'a manifest that one line edits and applies',
    { at: undefined, wanted: 'a.conf' },
    [
      { ...FILE, at: 'kubectl', isScratch: true },
      { ...PORT, inputs: 0 },
    ],
    'web: port 81 → 80',
  ],
  ['a file on the laptop', { at: undefined }, [{ ...FILE, at: 'kubectl' }], 'a.conf: dns a → b'],
  ['an edit after it went', { endsAt: 1 }, [DB, PORT], 'db: size 1 → 2'],
  ['an edit of another task', {}, [DB, { ...PORT, task: 1 }], 'db: size 1 → 2'],
  ['two edits of one field', {}, [set('web', 'port', 81, 82), set('web', 'port', 82, 80)], 'web: port 81 → 80'],
  [
    'a field that the text has changed since an edit beside it',
    {},
    [object('web', { a: 1, size: 5 }, { a: 2, size: 5 }), object('web', { a: 2, size: 0 }, { a: 2, size: 4 })],
    'web: size 0 → 4',
  ],
  [
    'a field that the text has changed since an edit of it',
    {},
    [set('web', 'size', 5, 6), set('web', 'size', 0, 3), set('web', 'size', 3, 4)],
    'web: size 0 → 4',
  ],
  [
    'two edits of one field, with a foreign change of another between them',
    {},
    [object('web', { a: 1, size: 0 }, { a: 1, size: 3 }), object('web', { a: 2, size: 3 }, { a: 2, size: 4 })],
    'web: size 0 → 4',
  ],
  [
    'edits of two fields',
    {},
    [object('web', { a: 1, b: 1 }, { a: 2, b: 1 }), object('web', { a: 2, b: 1 }, { a: 2, b: 2 })],
    'web: b 1 → 2',
  ],
  ['an object that was replaced', {}, [object('web', { a: 1 }), object('web', undefined, { a: 2 })], 'web: a 1 → 2'],
  ['an edit that was taken back', {}, [PORT, DB, set('db', 'size', 2, 1)], 'web: port 81 → 80'],
  ['a value that it names', saying('size is huge'), [set('db', 'size', 'huge', 'ok'), PORT], 'db: size huge → ok'],
  ['a small number that it names elsewhere', saying('1 pod'), [DB, PORT], 'web: port 81 → 80'],
  [
    'one that it names at its place',
    saying('port 81'),
    [object('web', { a: 1, port: 81 }, { a: 2, port: 80 })],
    'web: port 81 → 80',
  ],
  [
    'a value in the place of one that it names',
    saying('has old'),
    [object('web', { old: 1, a: 1 }, { fresh: 1, a: 2 })],
    'web: you added fresh: 1, you removed old: 1',
  ],
  [
    'a value beside one that it names',
    saying('is bad'),
    [object('web', { a: 'bad' }, { a: 'ok', b: 1 })],
    'web: a bad → ok',
  ],
  [
    'the deletion of an object that it names',
    saying('Service db is in the way'),
    [object('db', {}), PORT],
    'you deleted Service db',
  ],
  ['the creation of such an object', saying('Service db'), [object('db', undefined, {}), PORT], 'web: port 81 → 80'],
  ['scratch work', {}, [DB, { ...FILE, isScratch: true }], 'db: size 1 → 2'],
  ['a scratch file that a goal names', { wanted: 'a.conf' }, [DB, { ...FILE, isScratch: true }], 'kubelet: dns a → b'],
  ['a scratch object that a goal names', { wanted: 'db' }, [{ ...DB, isScratch: true }], 'db: size 1 → 2'],
  ['a scratch object at its place', {}, [{ ...PORT, isScratch: true }], 'web: port 81 → 80'],
  [
    'one command with several changes',
    {},
    [object('a', { a: 1, b: 1 }, { a: 2, b: 2 }), DB, object('c', undefined, {})].map((edit) => ({
      ...edit,
      inputs: 0,
    })),
    'db: size 1 → 2',
  ],
  [
    'one that creates and deletes',
    {},
    [object('a', undefined, {}), { ...object('b', {}), inputs: 0 }],
    'you created Service a',
  ],
  ['a restart after a change', {}, [DB, other('restart', 'restart it')], 'db: size 1 → 2'],
  ['a restart at its place', {}, [DB, other('restart', 'restart web', WEB), other('restart', 'restart it')], WEB],
  ['such a restart before a change', {}, [other('restart', 'restart web', WEB), DB], 'db: size 1 → 2'],
  [
    'such a restart after a ConfigMap',
    {},
    [set('c', 'a', 1, 2, 'ConfigMap'), other('restart', 'restart web', WEB)],
    'c: a 1 → 2',
  ],
  ['only restarts', {}, [other('restart', 'first'), other('restart', 'second', 'etcd')], 'etcd'],
  ['a start after a change', {}, [DB, other('start', 'kubelet')], 'you started kubelet'],
  ['a start after a file', {}, [FILE, other('start', 'kubelet')], 'kubelet: dns a → b'],
  ['an action on a machine', {}, [other('action', 'swapoff', 'node/default/n')], 'node/default/n'],
  ['an action on a program', {}, [other('action', 'defrag')], 'cp-1/kubelet'],
  [
    'a change for a while',
    {},
    [PORT, other('restart', 'restart it'), set('web', 'port', 80, 81)],
    'web: port 81 → 80 for a while',
  ],
  ['such a change, and a lasting one', {}, [PORT, set('web', 'port', 80, 81), DB], 'db: size 1 → 2'],
  [
    'such a change, and a restart at its place',
    {},
    [PORT, set('web', 'port', 80, 81), other('restart', 'restart web', WEB)],
    WEB,
  ],
  ['such a change elsewhere', {}, [DB, set('db', 'size', 2, 1)], ''],
  ['an edit, while it is present', { state: 'present' }, [PORT], 'dated'],
  ['an edit of a thing that it names', { state: 'present', ...saying('db is too large') }, [DB], 'dated'],
  ['an edit of another thing', { state: 'present', ...saying('too large') }, [DB], 'dated'],
  ['an action elsewhere, while it is present', { state: 'present' }, [other('action', 'cloud dns set')], 'dated'],
  ['an edit of a value that it names, while it is present', { state: 'present', ...saying('port 81') }, [PORT], 'gone'],
  ['a deletion at its place, while it is present', { state: 'present' }, [object('web', {})], 'gone'],
  ['a deletion elsewhere, while it is present', { state: 'present' }, [object('db', {})], 'dated'],
  ['a new file at its place', { at: 'kubelet', state: 'present' }, [{ ...FILE, before: undefined }], 'gone'],
  ['an action at its place', { at: 'kubelet', state: 'present' }, [other('action', 'ip link set')], 'gone'],
  ['a restart there, while it is present', { at: 'kubelet', state: 'present' }, [other('restart', 'it')], 'dated'],
  ['an edit that has met one of its goals', { state: 'present', isPartlyMet: true }, [DB], 'gone'],
  ['such a goal that is met without an edit', { state: 'present', isPartlyMet: true }, [], 'present'],
  ['an edit, while it fades', { state: 'fading' }, [PORT], 'gone'],
  ['no edit, while it fades', { state: 'fading' }, [], 'present'],
  ['an edit, once its goal is met', { state: 'met' }, [PORT], 'web: port 81 → 80'],
  ['no edit, once its goal is met', { state: 'met' }, [], 'present'],
])("a lesson's cause with %s", (_, problem, edits, expected) => {
  expect(outcomes([problem], edits)).toEqual([expected]);
});

test('two causes get an edit each if there are two, and share one otherwise', () => {
  const [cache, size] = [set('cache', 'ttl', 1, 2), 'db: size 1 → 2'];
  expect(outcomes([{ at: 'etcd' }, { at: 'dns', endsAt: 9 }], [cache, DB])).toEqual(['cache: ttl 1 → 2', size]);
  expect(outcomes([{ at: 'etcd' }, {}], [DB, PORT])).toEqual([size, 'web: port 81 → 80']);
  expect(outcomes([{ at: 'etcd' }, { at: 'dns' }], [DB])).toEqual([size, size]);
  expect(outcomes([{ state: 'present' }, { at: 'etcd', state: 'present' }], [PORT])).toEqual(['gone', 'dated']);
});

test.each<[string, string, Written[], string]>([
  [
    'the values that its cure sets',
    'set --port=80',
    [object('web', { a: 1, port: 81 }, { a: 2, port: 80 })],
    'web: port 81 → 80',
  ],
  ['another wrong value', 'set --port=80', [set('web', 'port', 81, 82)], 'gone'],
  [
    'a label of its cure',
    'label app=web',
    [set('web', 'labels', { app: 'wbe' }, { app: 'web' }), DB],
    'web: label app=wbe → app=web',
  ],
  ['a new object at its place', 'apply', [object('web', undefined, {}), DB], 'you created Service web'],
  ['an object that its cure names', 'patch db size 2', [DB, set('cache', 'size', 1, 2)], 'db: size 1 → 2'],
  ['an object that its cure deletes', 'delete service db', [object('db', {})], 'you deleted Service db'],
  ['an object of another kind', 'delete secret db', [object('db', {})], 'gone'],
  ['the file of its cure', 'ssh cp-1 sed dns b /etc/a.conf', [FILE, other('start', 'kubelet')], 'kubelet: dns a → b'],
  ['that file on another machine', 'ssh cp-2 sed dns b /etc/a.conf', [FILE], 'gone'],
  ['another file', 'ssh cp-1 sed dns b /etc/b.conf', [FILE], 'gone'],
  ['the start of its cure', 'ssh cp-1 systemctl start kubelet', [other('start', 'kubelet')], 'you started kubelet'],
  ['a start after a file', 'ssh cp-1 systemctl start kubelet', [FILE, other('start', 'kubelet')], 'gone'],
  ['the action of its cure', 'ssh n swapoff', [other('action', 'swapoff', 'node/default/n')], 'node/default/n'],
  ['a restart', 'ssh cp-1 restart', [other('restart', 'restart')], 'gone'],
  ['a single change at its place', 'apply 80', [PORT, set('db', 'port', 81, 80)], 'web: port 81 → 80'],
  ['two unlike changes', 'apply 80', [PORT, DB], 'gone'],
])("an incident's fading cause with %s", (_, cure, edits, expected) => {
  expect(outcomes([{ cure, state: 'fading', endsAt: 0 }], edits)).toEqual([expected]);
});

test("an edit at the place of an incident's other cause belongs to that one", () => {
  const causes = [{ cure: 'patch db size' }, { at: 'service/default/db', cure: 'size' }];
  expect(outcomes(causes, [DB])).toEqual(['', 'db: size 1 → 2']);
});

describe('the problems of a lesson', () => {
  const STEPS = [{ id: 'fix', goals: ['a', 'b'] }];
  const marks = [
    { at: 'svc/web', goal: 'a', en: 'x', es: 'x' },
    { at: 'etcd', en: 'y', es: 'y' },
  ];
  const OPEN = { ...unseen, wasOpen: true };
  const HELD = { ...OPEN, since: 0, met: true };

  test.each([
    [{ goals: { a: OPEN, b: OPEN } }, ['present', 'present']],
    [{ goals: { a: { ...OPEN, expectedAt: 9 }, b: OPEN } }, ['fading', 'present']],
    [{ goals: { a: HELD, b: HELD } }, ['met', 'fading']],
    [{ goals: { a: { ...HELD, wasOpen: false }, b: OPEN } }, ['fading', 'present']],
    [{ goals: { a: HELD, b: OPEN }, shortCut: { en: '', es: '' } }, ['fading', 'present']],
    [{ solved: ['a', 'b'] }, ['solved', 'solved']],
  ])('are its marks, in the states that %j gives', (state, states) => {
    expect(problemsOf(fakeLesson(STEPS, { marks }), { ...AT_START, ...state })).toMatchObject([
      { at: WEB, state: states[0] },
      { at: 'etcd', state: states[1] },
    ]);
  });

  test('are partly met once the learner has met one of their goals', () => {
    const problems = problemsOf(fakeLesson(STEPS, { marks }), { ...AT_START, goals: { a: OPEN, b: HELD } });
    expect(problems.map(({ isPartlyMet }) => isPartlyMet)).toEqual([false, true]);
  });

  test('are, without marks, the goals that have been open, or else all goals of the tasks reached', () => {
    const keys = (steps: Parameters<typeof fakeLesson>[0], goals = {}) =>
      problemsOf(fakeLesson(steps), { ...AT_START, goals }).map(({ key }) => key);
    expect(keys(STEPS, { a: unseen, b: OPEN })).toEqual(['0 goal b']);
    expect(
      keys([
        { ...STEPS[0]!, solution: [] },
        { id: 'later', goals: ['c'] },
      ]),
    ).toEqual(['0 goal a', '0 goal b']);
  });
});

test.each([
  ['deploy/web', 'deployment/default/web', 'web'],
  ['Hive/shop/a', 'hive/shop/a', 'a'],
  ['pod/etcd', 'pod/default/etcd', 'etcd'],
  ['hive/shop/etcd', 'hive/shop/etcd', 'etcd'],
  ['pod/kube-system/kube-scheduler-cp-1', 'cp-1/kube-scheduler', 'scheduler'],
  ['node-1/kube-proxy', 'node-1/kube-proxy', 'kube-proxy'],
  ['dns', 'dns', 'dns'],
])('the target %s is spelled out as %s, and called %s', (target, full, short) => {
  expect([spelledOut(target), shortName(full)]).toEqual([full, short]);
});

test.each([
  ['cp-1/etcd', 'node/default/cp-1', true],
  ['cp-1/etcd', 'cp-2/etcd', false],
  ['configmap/kube-system/coredns', 'dns', true],
  ['configmap/kube-system/coredns', 'etcd', false],
  [WEB, 'dns', false],
])('%s is a part of %s: %s', (target, whole, expected) => {
  expect(isPartOf(target, whole)).toBe(expected);
});

test.each([
  ['laptop', 'etcdctl put', 'etcd'],
  ['laptop', 'cloud dns set', 'dns'],
  ['laptop', '/root/.kube/config', 'kubectl'],
  ['cp-1', '/etc/kubernetes/pki/apiserver-etcd-client.crt', 'cp-1/kube-apiserver'],
  ['cp-1', '/etc/hosts', 'node/default/cp-1'],
])('on %s, %s is about %s', (host, words, target) => {
  expect(targetOnHost(host, words)).toBe(target);
});
