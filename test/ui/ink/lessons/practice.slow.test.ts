/** A day of practice and the placement, played at the prompt with a few small exercises. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { lessonAssets } from '../../../../src/lessons/format/load/build-output.ts';
import { CATALOGUE_ASSET, openCatalogue } from '../../../../src/lessons/incidents/catalogue.ts';
import { type Attempt, attemptsIn } from '../../../../src/lessons/skills/attempt.ts';
import { EXERCISE_FOLDER, readExercise } from '../../../../src/lessons/skills/exercise-yaml.ts';
import { SKILLS_ASSET } from '../../../../src/lessons/skills/load-skills.ts';
import type { Skill } from '../../../../src/lessons/skills/skill.ts';
import type { Progress } from '../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { sweep, VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const both = (text: string) => ({ en: text, es: text });

function fileOf(name: string, skill: string, fields: object) {
  const common = { title: both(`Title ${name}`), skills: [skill], lesson: 'first-pod', settle: '1s' };
  const words = { hints: [both('Think of ConfigMaps.')], note: both('The note.'), picture: ['control-plane'] };
  return { id: `exercise-${name}`, path: name, text: JSON.stringify({ ...common, ...words, ...fields }) };
}

const drill = (name: string, skill: string, more = {}) =>
  fileOf(name, skill, {
    minutes: 1,
    text: both(`Create the ConfigMap ${name}.`),
    goals: { made: { ...both('It exists.'), check: { exists: `configmap/${name}`, stableFor: '1s' } } },
    solutions: [`kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\nEOF`],
    ...more,
  });

const files = [
  drill('one', 'look-around'),
  // Its proof waits ten minutes, which pass fastest on machines without Kubernetes.
  drill('unprovable', 'logs', { solutions: ['true'], cluster: 'bare' }),
  drill('two', 'manifests', { hardening: 1 }),
  drill('three', 'labels'),
  fileOf('guess', 'pods', {
    text: both('What is the phase of the namespace?'),
    options: Object.fromEntries(
      ['Active', 'Pending', 'Bound'].map((shows) => [shows.toLowerCase(), { ...both(shows), shows }]),
    ),
    run: ['kubectl get namespace default'],
  }),
];
const heads = files.flatMap((file) => {
  const complaints: never[] = [];
  const head = readExercise(file, 1, complaints)?.head;
  expect(complaints).toEqual([]);
  return head ?? [];
});

/** Each builds on the one before. */
const skills = ['look-around', 'pods', 'logs', 'manifests', 'labels'].map(
  (id, index, all): Skill => ({
    ...{
      id,
      area: 'workloads',
      title: both(`Skill ${id}`),
      docs: '',
      buildsOn: all.slice(Math.max(0, index - 1), index),
    },
    ...{ lessons: lessons.filter((lesson) => lesson.skills[0] === id).map((lesson) => lesson.id), certs: [] },
    exercises: heads.filter(({ skill }) => skill === id),
  }),
);
const repairs: Skill = {
  ...{
    id: 'ingress',
    area: 'network',
    title: both('Skill ingress'),
    docs: '',
    buildsOn: ['labels'],
    lessons: [],
    certs: [],
  },
  exercises: [{ id: 'repair-ingress-exact', skill: 'ingress', kind: 'incident', minutes: 5, lesson: 'first-pod' }],
};
const assets: Record<string, string> = {
  ...lessonAssets(lessons),
  [SKILLS_ASSET]: JSON.stringify([...skills, repairs]),
  [CATALOGUE_ASSET]: JSON.stringify(openCatalogue(nodeFiles)),
  [EXERCISE_FOLDER.asset]: JSON.stringify(files),
};

/** The placement asks for everyday skills. Here they all have the same drill. */
const everyday = Object.entries({ logs: 'inside-a-pod', rollouts: 'rolling-update', services: 'first-service' }).map(
  ([id, lesson]): Skill => ({
    ...{
      id,
      area: 'workloads',
      title: both(`Skill ${id}`),
      docs: '',
      buildsOn: ['look-around'],
      lessons: [lesson],
      certs: [],
    },
    exercises: heads.slice(0, 1).map((head) => ({ ...head, skill: id })),
  }),
);
const placementAssets: Record<string, string> = {
  ...assets,
  [SKILLS_ASSET]: JSON.stringify([{ ...skills[0], exercises: [] }, ...everyday]),
};

function homeWith(attempts: readonly Attempt[] = [], solved: Progress['lessons'] = {}) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-practice-'));
  const folder = join(home, 'k8s-descompuesto');
  const path = join(folder, 'progress.json');
  mkdirSync(folder);
  writeFileSync(path, JSON.stringify({ version: 1, lessons: solved, learner: { attempts } }));
  const progress = (): Progress => JSON.parse(readFileSync(path, 'utf8'));
  return {
    folder,
    progress,
    results: () =>
      attemptsIn(progress())
        .slice(attempts.length)
        .map(({ id, outcome }) => `${id} ${outcome}`),
    async open(id: string, language: 'en' | 'es' = 'en') {
      const own = {
        asset: (name: string) => (id === 'placement' ? placementAssets : assets)[name],
        lessonSources: undefined,
      };
      const app = await openTutor(20, language, { lessonId: id }, { XDG_STATE_HOME: home }, own);
      onTestFinished(app.close);
      await app.settled();
      return app;
    },
  };
}

function solvedEarlier(skill: string, daysAgo: number): Attempt {
  const at = new Date(Date.now() - daysAgo * 86_400_000).toISOString();
  return { id: `exercise-earlier-${skill}`, kind: 'drill', skills: [skill], outcome: 'unaided', at, minutes: 1 };
}

async function answer(app: OpenTutor, option: string) {
  const options = app.tutor.state.lesson?.question?.options ?? [];
  await app.run(String(options.findIndex(({ text }) => text === option) + 1));
}

async function solve(app: OpenTutor, name: string) {
  await app.run(`kubectl create configmap ${name}`);
  await app.sees(/Solved|Resuelto/);
  await app.run('');
}

async function expectNoOffer(app: OpenTutor) {
  await app.run('');
  app.tutor.give('takeCommand');
  expect(app.tutor.shell?.terminal.editor.line).toBe('');
  expect(app.screen()).not.toContain('kubectl');
}

test('a day continues after quitting, passes over what cannot be proved, and ends with what went well', async () => {
  const home = homeWith(
    ['look-around', 'logs', 'pods', 'labels'].map((skill, index) => solvedEarlier(skill, 30 - index)),
  );
  const first = await home.open('practice');
  expect(first.screen()).toMatch(/Title one.* 1\/4 · /);
  await expectNoOffer(first);
  await solve(first, 'one');
  await first.sees('Solved without help. “Skill look-around” is solid');
  await first.run('');
  expect(first.screen()).toMatch(/Title guess.* 2\/3 · /);
  await answer(first, 'Bound');
  expect(home.results()).toEqual(['exercise-one unaided', 'exercise-guess wrong']);
  first.tutor.options.lessons.keep();
  first.close();

  const second = await home.open('practice');
  await second.sees(/Title three.* 3\/3 · /);
  await second.run('hint');
  await second.sees('Think of ConfigMaps.');
  await expectNoOffer(second);
  await solve(second, 'three');
  await second.sees('with some help');
  await second.run('');
  expect(second.screen()).toMatch(
    /Done for today.*What went well.*Solid now: “Skill look-around”.*with a hint: “Skill labels”.*Come back tomorrow\. First steps 0 of 21/s,
  );
  expect(second.screen()).not.toContain('Skill pods');
  expect(home.progress().lessons).toEqual({});
  expect(readdirSync(home.folder)).toEqual(['practice.json', 'progress.json', 'progress.json.bak']);
  await second.run('');
  expect(second.tutor.state.lesson?.id).toBe('first-look');
  expect([first.bug(), second.bug()]).toEqual([undefined, undefined]);
});

test('a skipped exercise proves nothing, and its end leads to its lesson', VARIATION, async () => {
  const home = homeWith();
  const app = await home.open('practice:look-around', 'es');
  await app.run('saltar');
  await app.sees('no demuestra nada');
  await app.run('atrás');
  await solve(app, 'one');
  expect(home.results()).toEqual(['exercise-one skipped']);
  await app.run('estudiar');
  expect(app.tutor.state.lesson?.id).toBe('first-pod');
});

const predictions = [
  { how: 'a right answer', lines: [], outcome: 'unaided' },
  { how: 'a hint', lines: ['hint'], outcome: 'hint' },
  { how: 'the warning of the X-ray', lines: ['xray'], outcome: 'unaided' },
  { how: 'the X-ray', lines: ['xray', 'xray'], outcome: 'hint' },
  { how: 'why', lines: ['why', 'why'], outcome: 'hint' },
  { how: 'a change that is undone', lines: ['kubectl create configmap x', 'undo'], outcome: 'hint' },
  { how: 'a look at the next step', lines: ['next', 'next', 'back', 'back'], outcome: 'skipped' },
];

test.each(sweep(predictions, ({ how }) => how === 'the X-ray'))(
  'a prediction with $how counts as $outcome',
  async ({ lines, outcome }) => {
    const home = homeWith();
    const app = await home.open('practice:pods');
    await expectNoOffer(app);
    for (const line of lines) await app.run(line);
    await answer(app, 'Active');
    expect(home.results()).toEqual([`exercise-guess ${outcome}`]);
  },
);

test('the solution of a prediction names the answer, and then the cluster shows it', VARIATION, async () => {
  const home = homeWith();
  const app = await home.open('practice:pods');
  for (const line of ['solution', 'solution']) await app.run(line);
  expect(app.screen()).toMatch(/The answer: Active.*Enter ▸ kubectl get namespace default/s);
  expect(home.results()).toEqual(['exercise-guess solution']);
});

test(
  'the solution of a hardening drill is offered as one command, and the drill stays on the path',
  VARIATION,
  async () => {
    const home = homeWith();
    const app = await home.open('practice:hardening');
    for (const isSwitched of [false, true]) expect(app.tutor.cluster.scene('en', isSwitched).kind).toBe('empty');
    for (const line of ['solution', 'solution', '', '']) await app.run(line);
    await app.sees('Solved');
    expect(app.tutor.cluster.scene('en').notes).toContainEqual(
      expect.objectContaining({ text: 'you created ConfigMap two' }),
    );
    for (const line of ['', '']) await app.run(line);
    await app.sees('Enter ▸ the next hardening drills');
    expect(home.results()).toEqual(['exercise-two solution']);
  },
);

test('a repair from the incidents keeps whole commands out of its hints', VARIATION, async () => {
  const home = homeWith([], { 'first-pod': { step: 0, done: true, unaided: [] } });
  const app = await home.open('practice:ingress');
  await app.run('');
  for (const line of ['hint', 'true', 'hint', 'true', 'hint']) await app.run(line);
  await app.sees('shows the way');
  await expectNoOffer(app);
  await app.run('skip');
  await app.sees('Skipped');
  expect(home.results()).toEqual(['repair-ingress-exact skipped']);
  expect(readdirSync(home.folder)).toEqual(['practice.json', 'progress.json', 'progress.json.bak']);
});

test('with nothing to practise, one sentence says what to do', VARIATION, async () => {
  const app = await homeWith().open('practice');
  await app.sees('finish a lesson first');
  for (const [id, sentence] of [
    ['practice:lables', 'did you mean labels?'],
    ['practice:logs', 'No exercise could be prepared'],
  ] as const) {
    app.tutor.begin(id);
    await app.sees(sentence);
  }
  expect(app.tutor.run).toBeUndefined();
});

test('the placement marks what was solved, and Enter opens the lesson to begin with', async () => {
  const home = homeWith();
  const app = await home.open('placement');
  expect(app.screen()).toContain('I know some Kubernetes');
  expect(app.screen()).not.toContain('×');
  await app.run('');
  expect(app.screen()).toMatch(/1\/8 · .*Create the ConfigMap one.*if you do not know this one/s);
  await app.run('kubctl get pods');
  expect(app.screen()).toMatch(/Did you mean .?kubectl get pods/);
  await solve(app, 'one');
  for (const line of ['', 'skip', '', 'skip', '']) await app.run(line);
  expect(app.screen()).toMatch(/Where to begin.*• Skill logs.*First steps 2 of 21/s);
  expect(home.results()).toEqual(['exercise-one unaided', 'exercise-one skipped', 'exercise-one skipped']);
  expect(home.progress().placed).toEqual(['inside-a-pod', 'first-look']);
  await app.run('');
  expect(app.tutor.state.lesson?.id).toBe('rolling-update');
});

test(
  'the placement offers an experienced user the inside, an incident and a project, each on its digit',
  VARIATION,
  async () => {
    const app = await homeWith().open('placement');
    await app.run('');
    for (let task = 0; task < 3; task++) {
      await solve(app, 'one');
      await app.run('');
    }
    expect(app.screen()).toMatch(
      /1 +The inside.*2 +An incident.*3 +A project.*Enter ▸ begin: What happens when you press Enter/s,
    );
    const begin = vi.spyOn(app.tutor, 'begin').mockImplementation(() => {});
    for (const line of ['1', '2', '3', '', '4']) await app.run(line);
    const incident = app.tutor.options.lessons.nextIncident?.();
    expect(begin.mock.calls.flat()).toEqual(['press-enter', incident, 'my-scheduler', 'press-enter']);
    expect(app.screen()).toContain('The options are 1 to 3.');
  },
);

test('the placement begins no task after ten minutes', VARIATION, async () => {
  const app = await homeWith().open('placement');
  await app.run('');
  await solve(app, 'one');
  vi.setSystemTime(Date.now() + 600_000);
  onTestFinished(() => void vi.useRealTimers());
  await app.run('');
  expect(app.screen()).toContain('Where to begin');
});

test.each([
  ['kubectl craete configmap one', 'unaided', 'Solved without help'],
  ['kubectl make configmap one', 'hint', '✓ Solved. '],
])(
  'the command that the tutor proposes after %s counts as %s',
  async (line, outcome, verdict) => {
    const home = homeWith();
    const app = await home.open('practice:look-around');
    await app.run(line);
    expect(app.screen()).toContain('kubectl create configmap one');
    await solve(app, 'one');
    expect(app.screen()).toContain(verdict);
    expect(home.results()).toEqual([`exercise-one ${outcome}`]);
  },
  60_000,
);
