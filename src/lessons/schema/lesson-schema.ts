/** Schema of `lesson.yaml`. Editors use it as JSON Schema: `lessons-content/lesson.schema.json`. */

import { MODES, TRACKS } from '../lesson.ts';
import { clock, timelineEntry } from './fault-shapes.ts';
import { conditions, forbidden, goal, hint, weakFix } from './predicate-shapes.ts';
import {
  choice,
  fields,
  flag,
  type JsonSchema,
  list,
  mapped,
  named,
  number,
  optional,
  seconds,
  text,
} from './shape.ts';

const commands = list('Commands, as a learner types them', text('A command'), 1);

const vocabulary = (description: string) =>
  fields(description, {
    commands: list('Programs with their verb or flag', text('kubectl edit, kubectl -l, ssh')),
    terms: list('Terms of the glossary, in English', text('pod, selector')),
  });

const change = mapped(
  fields('In one language or in both', {
    en: optional(text('14:02 web: new version')),
    es: optional(text('14:02 web: versión nueva')),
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

export const lessonShape = fields('A lesson', {
  id: text('Lower-case words joined by dashes'),
  track: text(`Its chapter: a name of your own, or one of ${TRACKS.join(', ')}`),
  level: number('1 easy, 3 hard', 1, 3),
  minutes: number('How long it takes', 1, 60),
  prerequisites: list('Lessons to take first', text('An id')),
  concepts: list('The concepts that it teaches', text('Service, labels, …')),
  teaches: vocabulary('What its texts explain'),
  needs: vocabulary('What it uses without explaining it'),
  certs: list('Certificates and domains', text('CKA/services')),
  mode: choice('How much help there is: from “watch it done” to “alone”', MODES),
  sources: list('Where the idea comes from', text('A source')),
  world: fields('The cluster, and what breaks in it', {
    cluster: text('single, small, ha, big, lab, bare, cloud or pair; or the text of a cluster file', 'small'),
    after: optional(text('An earlier lesson. Its cluster is used, and its files, manifests and timeline come first')),
    seed: number('Random seed', 0, Number.MAX_SAFE_INTEGER, 1),
    clock: optional(clock('What clocks show when the manifests are applied')),
    manifests: list('Files beside this one that are applied first', text('web.yaml')),
    files: list('Files beside this one that the learner finds on the laptop', text('notes.txt')),
    settle: seconds('How long the cluster may settle, before and after the timeline', 20),
    timeline: list('What breaks, and when', timelineEntry),
  }),
  picture: list(
    'What the picture shows; without it, that follows from the goals',
    text('An object or a component: service/web, etcd'),
  ),
  requests: optional(
    text('A pod that logs a line for each request, beginning with ok or failed; a strip shows them at every step'),
  ),
  short: optional(
    fields('A short version, for learn --minutes', {
      minutes: number('How long it takes', 1, 60),
      steps: list('Its steps', text('A step'), 1),
    }),
  ),
  changeLog: list(
    'Recent changes, as an engineer on call would see them; shown on the first step and at each task',
    change,
  ),
  steps: list(
    'The steps, in order. The text of each is under the heading ## <id>',
    fields('A step', {
      id: text('The heading of its text'),
      show: list('The panes to show', text('cluster, shell, trace')),
      ask: optional(question),
      goals: list('Goals that this step is about', text('A goal')),
      creates: list(
        'Objects that its commands create and later steps need; a learner who skips it gets a note',
        text('deployment/web, or deployment/web revision 2 for a rollout'),
      ),
      solution: optional(
        list(
          'Meets the goals of this step after the earlier ones; the steps then build on each other',
          text('A command'),
          1,
        ),
      ),
      decoys: optional(list('Wrong ways to meet the goals of a step that has a solution', commands)),
      symptomOnly: optional(
        flag('The picture hides the cause, from the previous task until this one is solved', false),
      ),
      picture: optional(list('What the picture shows from this step on', text('service/web, etcd'), 1)),
    }),
    1,
  ),
  goals: named('What must be true in the end. The text of each is under the heading ## goal <name>', goal),
  forbid: list('Short cuts that do not count', forbidden),
  hints: list('Hints, from general to specific', hint),
  solutions: list(
    'Ways to fix it; each is proved to work. Where steps have solutions: more ways for the last task',
    commands,
  ),
  weak: list('Fixes that work, but are poor practice', weakFix),
  decoys: list('Wrong ways to fix it; each is proved not to work', commands),
  presenter: fields('Settings for talks', {
    notes: flag('It has speaker notes, under the headings ## notes <step>', false),
    checkpoints: list('Steps to jump to', text('A step')),
  }),
});

export const lessonSchema: JsonSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'A lesson of k8s-descompuesto',
  ...lessonShape.schema,
};
