/** The controls of workloads and pods, where controls are offered, and what a touch does. */

import { expect, test } from 'vitest';
import { buttonsOf } from '../../../../src/ui/pictures/controls/control.ts';
import { deletionOf, replicasOf } from '../../../../src/ui/pictures/controls/objects.ts';
import { controlWords } from '../../../../src/ui/pictures/controls/words.ts';
import { canCompose, compose } from '../../../../src/ui/tutor/app/input/compose.ts';
import { touch } from '../../../../src/ui/tutor/app/input/touch.ts';
import { createState } from '../../../../src/ui/tutor/app/statechart/state.ts';
import type { Tutor } from '../../../../src/ui/tutor/app/tutor.ts';
import { controlsInRow, offeredControls } from '../../../../src/ui/tutor/app/views/offered-controls.ts';
import { POLICIES } from '../../../../src/ui/tutor/core/policy.ts';

const workload = (kind: string, replicas?: number, namespace = 'default') =>
  ({ kind, metadata: { name: 'web', namespace }, spec: { replicas } }) as never;

// biome-ignore format: one line for each case
test.each([
  ['Deployment', 2, 'default', ['deployment web --replicas=1', 'deployment web --replicas=3']],
  ['Deployment', 0, 'default', ['deployment web --replicas=1']],
  ['StatefulSet', undefined, 'shop', ['statefulset web -n shop --replicas=0', 'statefulset web -n shop --replicas=2']],
  ['DaemonSet', 2, 'default', []],
])('a %s with %s replicas in %s can be scaled with %j', (kind, replicas, namespace, commands) => {
  const buttons = replicasOf(workload(kind, replicas, namespace), 'en').flatMap(buttonsOf);
  expect(buttons.map(({ line }) => line)).toEqual(commands.map((command) => `kubectl scale ${command}`));
});

test('a pod can be deleted once', () => {
  const metadata = { name: 'web-0', namespace: 'shop' };
  expect(deletionOf({ metadata, spec: {} } as never, 'en').flatMap(buttonsOf)).toEqual([
    {
      key: 'delete pod/shop/web-0 web-0',
      label: 'Delete the pod web-0',
      verb: 'delete web-0',
      line: 'kubectl delete pod web-0 -n shop --wait=false',
    },
  ]);
  expect(deletionOf({ metadata: { ...metadata, deletionTimestamp: 'now' } } as never, 'en')).toEqual([]);
});

const controls = replicasOf(workload('Deployment', 2), 'en');
const modelOf = (changes: object = {}, history = {}) =>
  ({
    policy: POLICIES.opener,
    lesson: {},
    state: createState('en'),
    cluster: { history, controls: () => controls, shownControls: () => controls },
    ...changes,
  }) as never;

test.each([
  ['an opener', modelOf(), true, true],
  ['another lesson', modelOf({ policy: POLICIES.lesson }), false, false],
  ['a secret task', modelOf({ lesson: { isSecret: true } }), false, false],
  [
    'a secret task of the first steps',
    modelOf({ policy: { ...POLICIES.lesson, composes: 'everyTask' }, lesson: { isSecret: true } }),
    false,
    true,
  ],
  ['the past', modelOf({}, { lookingAtUs: 0 }), false, true],
  ['the sandbox', modelOf({ policy: POLICIES.sandbox, lesson: undefined }), true, false],
  ['a talk', modelOf({ policy: POLICIES.talk }), true, false],
])('%s decides whether controls and composing are offered', (_, model, hasControls, composes) => {
  expect([offeredControls(model), canCompose(model)]).toEqual([hasControls ? controls : [], composes]);
});

test('the terminal has a row of controls in the sandbox, below a close-up, and where a lesson lists them', () => {
  const countIn = (kind: string, own: readonly object[], changes: object = {}) =>
    controlsInRow(modelOf({ cluster: { history: {}, shownControls: () => own, scene: () => ({ kind }) }, ...changes }))
      .length;
  expect(countIn('byNode', controls)).toBe(0);
  expect(countIn('closeUp', controls)).toBe(1);
  expect(countIn('byNode', [{ ...controls[0], isListed: true }])).toBe(1);
  expect(countIn('byNode', controls, { policy: POLICIES.sandbox, lesson: undefined })).toBe(1);
});

/** @returns what the tutor is asked to do */
function callsOf(act: (tutor: Tutor) => void, model: object, { isAtHome = true, isOffstage = false } = {}): string[] {
  const calls: string[] = [];
  const note = (name: string) => (detail: unknown) => void calls.push(`${name}: ${detail}`);
  act({
    model: () => modelOf(model),
    state: createState('en'),
    say: note('say'),
    talk: {
      send: ({ type }: { type: string }) => note('talk')(type),
      getSnapshot: () => ({ hasTag: () => isOffstage }),
    },
    run: { noteOffer: note('offer'), commands: () => [] },
    shell: {
      runForUser: (choose: (place: object) => string | undefined) => note('run')(choose({ isAtHome })),
      compose: note('compose'),
      suggest: note('suggest'),
    },
  } as never);
  return calls;
}

const more = 'more deployment/default/web';
const scaled = ['offer', 'run'].map((call) => `${call}: kubectl scale deployment web --replicas=3`);
const { talk } = POLICIES;

// biome-ignore format: one line for each case
test.each([
  ['runs the command of its button', more, {}, {}, scaled],
  ['ignores a button that is gone', 'more deployment/default/old', {}, {}, []],
  ['needs the prompt', more, { window: 'help' }, {}, []],
  ['runs nothing on another machine', more, {}, { isAtHome: false }, [`say: ${controlWords.en.awayFromLaptop}`, 'run: undefined']],
  ['interrupts a talk, and opens its shell', more, { policy: talk, isImprovising: true }, {}, ['talk: speaker.interrupted', 'talk: shell.opened', ...scaled]],
  ['opens no shell while the talk is offstage', more, { policy: talk }, { isOffstage: true }, ['talk: speaker.interrupted']],
])('a touch %s', (_, key, model, place, expected) => {
  expect(callsOf((tutor) => touch(tutor, key, tutor), model, place)).toEqual(expected);
});

test('a command is composed where that is offered, and else goes to the prompt', () => {
  const callsIn = (policy: object) =>
    callsOf((tutor) => compose(tutor.model(), 'kubectl get', tutor.shell, tutor.run), { policy });
  expect([POLICIES.opener, POLICIES.lesson].flatMap(callsIn)).toEqual([
    'compose: kubectl get ',
    'suggest: kubectl get ',
  ]);
});
