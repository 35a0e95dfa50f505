/** Lessons, exercises, exam tasks and causes read their shared fields in the same way, also under the names of earlier releases. */
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { loadTasks } from '../../../../src/lessons/exam/library.ts';
import { commandsOf } from '../../../../src/lessons/format/schema/fields.ts';
import { readLessonYaml } from '../../../../src/lessons/format/schema/lesson-yaml.ts';
import { withKubectl } from '../../../../src/lessons/format/task/values.ts';
import { lackWithout, mentions, states } from '../../../../src/lessons/goals/unstated.ts';
import { openCatalogue } from '../../../../src/lessons/incidents/catalogue.ts';
import { readEntries } from '../../../../src/lessons/incidents/catalogue-shapes.ts';
import { draftOfCause } from '../../../../src/lessons/incidents/draft.ts';
import { readExercise } from '../../../../src/lessons/skills/exercise-yaml.ts';
import { hashText } from '../../../../src/sim/kernel/hash.ts';
import { readYaml, type SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';
import { lessons } from '../../all-lessons.ts';

const catalogue = openCatalogue(nodeFiles);

const CAUSE = `
area: network
causes:
  wrong-port:
    study: [service-selector]
    subject: Service/<namespace>/<app>
    draw: { port: 8001..8099 }
    log: { en: ports tidied up }
    breaks: k set env deployment <app> PORT=<port>
    settle: 7s
    look: k describe deployment <app>
    shows: "<port>"
    en: The port was <port>.
    solutions: [[k set env deployment <app> PORT-, k rollout status deployment <app>]]
`;

const EXERCISE = `
title: { en: a, es: a }
skills: [configmaps]
study: [first-look]
minutes: 1
namespace: shop
setup: k create configmap old
settle: 7s
note: { en: a, es: a }
hints: [{ en: a, es: a }]
goals: { map: { en: a, es: a, check: { exists: configmap/shop/<name> } } }
solutions: [[k create configmap <name>]]
`;

const LESSON = `
id: small
track: basics
level: 1
minutes: 1
mode: fix
world:
  settle: 7s
  breaks: [{ run: kubectl delete service web }]
steps: [{ id: fix }]
solutions: [[kubectl expose deployment web]]
`;

type Reader = (text: string, complaints: SchemaError[]) => unknown;

function readCauses(text: string, complaints: SchemaError[] = []) {
  return readEntries(readYaml('causes.yaml', text, complaints)!).causes;
}
const readExerciseText = (text: string, complaints: SchemaError[] = []) =>
  readExercise({ id: 'exercise-small', path: 'small.yaml', text }, 1, complaints);
const readLesson = (text: string, complaints: SchemaError[] = []) => readLessonYaml('lesson.yaml', text, complaints);

function complaintsOf(read: Reader, text: string): string[] {
  const complaints: SchemaError[] = [];
  read(text, complaints);
  return complaints.map(({ field, message }) => `${field}: ${message}`);
}

describe('drawn values', () => {
  const draftsOf = (text: string) =>
    Array.from({ length: 30 }, (_, seed) => draftOfCause(catalogue, readCauses(text)[0]!, seed)!);

  test('a cause draws a number from a range, as an exam task does', () => {
    const ports = draftsOf(CAUSE).map(({ causes: [cause], system }) => {
      expect(cause?.breaks).toMatch(
        new RegExp(`^kubectl -n ${system.namespace} set env \\S+ \\S+ PORT=${cause?.shows}$`),
      );
      return Number(cause?.shows);
    });
    expect(ports.every((port) => port >= 8001 && port <= 8099)).toBe(true);
    expect(new Set(ports).size).toBeGreaterThan(10);
  });

  test('the placeholders of one key get different values in a cause', () => {
    const text = CAUSE.replace('port: 8001..8099', 'port other: [1, 2]').replace('"<port>"', '<port> <other>');
    expect(new Set(draftsOf(text).map(({ causes }) => causes[0]?.shows))).toEqual(new Set(['1 2', '2 1']));
  });

  test.each([
    ['port: 9..1', 'causes.wrong-port.draw.port: must begin with the lower number'],
    ['port other: [1]', 'causes.wrong-port.draw.port other: needs a value for each placeholder'],
  ])('%s is an error', (draw, complaint) => {
    expect(complaintsOf(readCauses, CAUSE.replace('port: 8001..8099', draw))).toEqual([complaint]);
  });

  test('seeds give the values that release 1.1.0 gave', () => {
    expect(loadTasks(nodeFiles, [], ['exam-rollback'])[0]?.draw(2).texts.en.goals).toEqual({
      build: 'Write the value of `BUILD` in revision 3 to `/opt/answer`.',
      back: 'Roll back to revision 1, without deleting the Deployment. All pods must be Ready.',
    });
    const cause = catalogue.causes.find(({ id }) => id === 'image-tag')!;
    // Each role takes a random number, so the system gets only the roles that it had then.
    const roles =
      `door doorNamespace gateway gatewayClass route front frontPort proxyConfig app appPort appImage store storePort storeData
      mysql password frontPolicy appPolicy storePolicy egressPolicy node`.split(/\s+/);
    const systems = catalogue.systems.map((system) => ({
      ...system,
      roles: Object.fromEntries(Object.entries(system.roles).filter(([role]) => roles.includes(role))),
    }));
    expect(draftOfCause({ ...catalogue, systems }, cause, 1)?.changes[0]?.script).toBe(
      'kubectl -n library set image deployment catalog catalog=registry.example/library/catalog:15',
    );
  });
});

test('k is kubectl in the namespace wherever a command begins, and nowhere else', () => {
  const script = 'k a | k b && k c; for x in $(k d); do k e; done\n  f() { k g; }';
  expect(withKubectl(script, 'shop')).toBe(script.replaceAll('k ', 'kubectl -n shop '));
  const other = "curl -k x; echo ok k then; awk '{ k = 1; for (k in a) print k }'";
  expect(withKubectl(other, 'shop')).toBe(other);
  const task = readExerciseText(EXERCISE)?.task;
  expect(task?.changes?.[1]?.script).toMatch(/^kubectl -n shop create configmap old\n/);
  expect(task?.solutions[0]?.[0]).toMatch(/^kubectl -n shop create configmap \w+$/);
});

describe('the names of earlier releases', () => {
  const released = (text: string) =>
    text
      .replace(/study: \[(.*)\]/, 'lesson: $1')
      .replace('settle:', 'wait:')
      .replace(/solutions: \[(.*)\]/, 'cure: $1')
      .replace('breaks: [', 'timeline: [');

  test.each<[string, Reader, string]>([
    ['a cause', readCauses, CAUSE],
    ['an exercise', readExerciseText, EXERCISE],
    ['a lesson', readLesson, LESSON],
  ])('mean the same in %s', (_, read, text) => {
    expect(released(text)).not.toMatch(/study|settle|solutions|breaks: \[/);
    expect([text, released(text)].flatMap((each) => complaintsOf(read, each))).toEqual([]);
    expect(JSON.stringify(read(released(text), []))).toBe(JSON.stringify(read(text, [])));
  });

  test('cannot stand beside the present names', () => {
    expect(complaintsOf(readCauses, `${CAUSE}    wait: 3s\n`)).toEqual([
      'causes.wrong-port.wait: is an earlier name of settle; write only one of them',
    ]);
  });

  test("do not change the hash of a lesson's world, which saved lessons contain", () => {
    expect(hashText(JSON.stringify(lessons.find(({ id }) => id === 'service-selector')?.world))).toBe(724363607);
  });
});

test('the commands of one solution are not taken for two solutions of a cause', () => {
  expect(complaintsOf(readCauses, CAUSE.replace(/\[\[(.*)\]\]/, '[$1]'))).toEqual([
    expect.stringMatching(/solutions: takes only one, .* \[\[first, second\]\]$/),
  ]);
});

test('a lesson may write its backstory and a solution as scripts', () => {
  const text = LESSON.replace(/breaks: .*/, 'breaks: rm web.yaml').replace(/solutions: .*/, 'solutions: ["a\\nb"]');
  expect(readLesson(text)).toMatchObject({ world: { timeline: [{ run: 'rm web.yaml' }] }, solutions: [['a', 'b']] });
});

test('a quoted block stays in its command, but a quoted space opens none', () => {
  const commands = ["cut -d ' '", "kubectl patch pod a -p '\nspec:\n  a: b'", "echo 'done'"];
  expect(commandsOf(commands.join('\n'))).toEqual(commands);
});

test.each([
  ['node-1 runs 1 pod', '1', true],
  ['node-1 runs 1.27 and 11 and 2.1', '1', false],
  ['webs, cobweb', 'web', false],
  ['web-1', 'web', true],
  ['a, b', '', false],
])('"%s" mentions "%s": %s', (text, value, expected) => {
  expect(mentions(text, value)).toBe(expected);
});

test.each([
  ['Use <n>.', '<n>', true],
  ['Use <url>.', '<n>', true],
  ['Use 2 pods.', '<n>', false],
  ['Use web.', '<app>', true],
  ['Use db.', '<app>', false],
])('"%s" states the value %s: %s', (template, wanted, expected) => {
  const values: Record<string, string> = { n: '2', app: 'web', url: 'host:<n>' };
  expect(states(template, wanted, (name) => values[name])).toBe(expected);
});

test.each([
  [[], false, 'web has soup'],
  [[], true, 'web is down'],
  [['other', 'soup'], false, 'web is down'],
  [['web'], false, ''],
])('with the unstated values %j and a secret cause: %s, an open goal says "%s"', (unstated, isSecret, text) => {
  const lack = { detail: { en: 'web is down', es: '' }, found: { en: 'web has soup', es: '' } };
  expect(lackWithout(unstated, lack, isSecret).en).toBe(text);
});
