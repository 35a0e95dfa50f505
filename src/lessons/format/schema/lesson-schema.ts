/** Schema of `lesson.yaml`. Editors use it as JSON Schema: `lessons-content/lesson.schema.json`. */

import {
  choice,
  fields,
  flag,
  type JsonSchema,
  list,
  mapped,
  named,
  number,
  oneOrMore,
  optional,
  text,
} from '../../../sim/lib/schema/shape.ts';
import { GUIDANCES, TRACKS } from '../lesson/lesson.ts';
import { CLOSE_UP_PARTS } from '../lesson/pictures.ts';
import { marksField } from '../task/mark.ts';
import { explained } from './clear-complaints.ts';
import { controlsField } from './control-shapes.ts';
import { clock } from './fault-shapes.ts';
import { breaksField, fixShape, settleField, solutionsField } from './fields.ts';
import { awaited, conditions, forbidden, goal, hint, premise, weakFix } from './predicate-shapes.ts';
import { projectShape, stageShape } from './project-shapes.ts';
import { rulingsShape } from './short-cut-shapes.ts';

const vocabulary = (description: string) =>
  fields(description, {
    commands: list(
      'Programs with their verb or flag',
      text('A program with its verb or flag: kubectl edit, kubectl -l, ssh'),
    ),
    terms: list('Terms of the glossary, in English', text('A term: pod, selector')),
  });

const change = mapped(
  fields('A change, in one language or in both', {
    en: optional(text('In English: 14:02 web: new version')),
    es: optional(text('In Spanish: 14:02 web: versión nueva')),
  }),
  ({ en, es }, place) => {
    if (en === undefined && es === undefined) place.complain('needs en or es');
    return { en: en ?? es ?? '', es: es ?? en ?? '' };
  },
);

const question = fields('A question; with evidence it is a hypothesis, without it a prediction', {
  options: list('The options. Their texts are in the Markdown files: - **option**: …', text('An option'), 2),
  answer: text('The correct option'),
  observeAt: optional(text('The step that shows the outcome')),
  evidence: list(
    'Output of commands in the broken cluster that supports the answer, the best first',
    text('Plain text of a line'),
  ),
  shownBy: list(
    'Output that shows the outcome of a prediction; the verdict waits for one of these lines',
    text('Plain text of a line'),
  ),
  testedBy: optional(
    mapped(
      list(
        'A prediction about a repair gets a verdict only if all these conditions hold afterwards',
        conditions('A condition'),
        1,
      ),
      (all) => all.flat(),
    ),
  ),
  also: list(
    'Other options that are correct if the learner has already seen more',
    fields('An option', {
      answer: text('The option'),
      evidence: list('What the learner must have seen; one of these is enough', text('Plain text of a line'), 1),
    }),
  ),
});

/** Every lesson needs these, except a project with `needsRun`, which no learner sees. */
export const LISTING_FIELDS = ['track', 'level', 'mode'];

export const lessonShape = fields('A lesson', {
  id: text('The id: lower-case words joined by dashes'),
  track: optional(text(`Its chapter: a name of your own, or one of ${TRACKS.join(', ')}`)),
  level: optional(number('The difficulty, from 1 (easy) to 3 (hard)', 1, 3)),
  minutes: optional(number('How many minutes it takes; by default, this follows from its words and tasks', 1, 60)),
  prerequisites: list('Lessons to take first', text('An id')),
  concepts: list('The concepts that it teaches', text('A concept: Service, labels, …')),
  skills: list('The skills that it trains; `k8s-descompuesto skills` lists them', text('An id')),
  teaches: vocabulary('What its texts explain'),
  needs: vocabulary('What it uses without explaining it'),
  certs: list('The competences of exams that it covers', text('An exam and a competence: CKA/services')),
  mode: optional(
    choice('How much guidance the learner gets, from learn (the most) to incident (the least)', GUIDANCES),
  ),
  sources: list('Where the idea comes from', text('A source')),
  world: fields('The cluster, and what breaks in it', {
    cluster: text(
      'The cluster: single, small, ha, big, lab, bare, cloud or pair; or the text of a cluster file',
      'small',
    ),
    after: optional(text('An earlier lesson. Its cluster is used, and its files, manifests and backstory come first')),
    seed: number('Random seed', 0, Number.MAX_SAFE_INTEGER, 1),
    clock: optional(clock('The time of day at which the manifests are applied')),
    manifests: list('Manifests in the folder of the lesson, which are applied first', text('A file name: web.yaml')),
    files: list(
      'Files in the folder of the lesson, which the learner finds on the laptop',
      text('A file name: notes.txt'),
    ),
    settle: settleField('How long the cluster runs before the backstory, and again after it', 20),
    breaks: breaksField,
  }),
  picture: list(
    'What the picture shows; by default, the objects of the goals',
    text('An object or a component: service/web, etcd'),
  ),
  controls: controlsField('The controls that the picture offers; each runs a command in the shell'),
  marks: marksField('The causes, which the scene shows at their places once they are no secret'),
  requests: optional(
    text(
      'A pod that logs a line for each request, beginning with ok or failed; a strip shows them at every step, in the picture stage with one cell for each second',
    ),
  ),
  short: optional(
    fields('A short version, which learn --minutes chooses if its length is nearer; verify tests it too', {
      minutes: number('How many minutes it takes', 1, 60),
      steps: list('Its steps', text('A step'), 1),
    }),
  ),
  changeLog: list(
    'Recent changes, as an engineer on call would see them. The first step shows them; so do steps with goals, unless steps have solutions',
    change,
  ),
  steps: list(
    'The steps, in order. The text of each is under the heading ## <id>',
    fields('A step', {
      id: text('The heading of its text'),
      show: list('The panes to show', text('A pane: cluster, shell, trace')),
      ask: optional(question),
      premise: oneOrMore(
        'What its text assumes, before its own commands and its task. If time ends that, Enter returns to the start of the step',
        explained(text('A premise or a goal'), 'the name of an entry of premises or goals; write the condition there'),
      ),
      holdClock: optional(flag('The clock stands while the learner reads, because the step is about a timer', false)),
      goals: list('Goals that this step is about', text('A goal')),
      creates: list(
        'Objects that its commands create and later steps need; verify checks that',
        text('An object or a rollout: deployment/web, deployment/web revision 2'),
      ),
      solution: optional(
        list(
          'Commands that meet the goals of this step, after the earlier steps. Each step with goals is then a task of its own',
          text('A command'),
          1,
        ),
      ),
      decoys: optional(
        list('Wrong fixes, which must not meet the goals of this step; the step needs a solution', fixShape),
      ),
      marks: marksField('The causes of the task that this step sets'),
      shortCuts: rulingsShape(),
      symptomOnly: optional(
        flag('The picture hides the cause, from the previous task until this one is solved', false),
      ),
      picture: optional(
        list('What the picture shows from this step on', text('An object or a component: service/web, etcd'), 1),
      ),
      controls: controlsField('The controls from this step on; [] ends them'),
      introduces: optional(
        list(
          'The parts of a close-up that its text explains; the steps before it do not draw them',
          choice('A part of a close-up', Object.values(CLOSE_UP_PARTS).flat()),
        ),
      ),
      slowly: optional(flag('After each command, the close-up or statechart replays what it has set off', false)),
      offstage: optional(
        flag('A presenter runs its commands unseen, with the key that opens the step; a learner types them', false),
      ),
      typesAtOnce: optional(flag('A presenter types its first command with the key that opens the step', false)),
      waitFor: optional(awaited),
      stage: optional(stageShape),
    }),
    1,
  ),
  goals: named('What must be true in the end. The text of each is under the heading ## goal <name>', goal),
  premises: optional(
    explained(
      named(
        'What steps assume. The text of each is under the heading ## premise <name>',
        explained(premise, 'a condition, such as { nodesReady: 3 }'),
      ),
      'a map from names to conditions, such as all-up: { nodesReady: 3 }',
    ),
  ),
  forbid: list('Short cuts that do not count', forbidden),
  shortCuts: rulingsShape(),
  hints: list('Hints, from general to specific', hint),
  solutions: solutionsField(
    'Fixes; verify checks that each one works. If steps have solutions, these are further ones for the last task',
    0,
  ),
  weak: list('Fixes that work, but are poor practice', weakFix),
  decoys: list('Wrong fixes; verify checks that none of them works', fixShape),
  staysBroken: optional(
    list(
      'Only for built-in lessons: what the story leaves broken after the first solution, so that why may report it',
      text('Its name, as why prints it: service/orders, cp-2'),
      1,
    ),
  ),
  project: optional(projectShape),
  presenter: fields('Settings for talks', {
    notes: flag('It has speaker notes, under the headings ## notes <step>', false),
    checkpoints: list('The steps that begin the parts of a talk', text('A step')),
    freshParts: optional(
      flag(
        'Every part works from the start of the lesson, so a jump takes no time; otherwise it plays the skipped beats',
        false,
      ),
    ),
    encore: optional(choice('What the last slide offers the room; the key e opens it', ['incident'] as const)),
  }),
});

export const lessonSchema: JsonSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'A lesson of k8s-descompuesto',
  ...lessonShape.schema,
  if: {
    required: ['project'],
    properties: { project: { type: 'object', required: ['needsRun'], properties: { needsRun: { const: true } } } },
  },
  else: { required: LISTING_FIELDS },
};
