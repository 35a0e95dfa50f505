/** The fields of the files in `systems/` and `causes/`. docs/INCIDENTS.md describes them for authors. */
import {
  choice,
  fields,
  flag,
  list,
  mapped,
  named,
  number,
  optional,
  type Shape,
  seconds,
  text,
} from '../../sim/lib/schema/shape.ts';
import type { YamlPosition } from '../../sim/lib/schema/yaml-position.ts';
import { choicesShape, drawField, settleField, solutionsField, studyField } from '../format/schema/fields.ts';
import { causeRulingsShape } from '../format/schema/short-cut-shapes.ts';
import { causeMarksField } from '../format/task/mark.ts';
import type { Catalogue, System, SystemSource } from './incident.ts';
import { AREAS } from './plan.ts';

const languages = { en: optional(text('In English')), es: optional(text('In Spanish')) };

/** A text in one language also stands for the other. */
function translated<T extends { readonly en: string | undefined; readonly es: string | undefined }>(shape: Shape<T>) {
  return mapped(shape, (read, place) => {
    const given = read.en ?? read.es;
    if (given === undefined) place.complain('needs a text in en or es');
    return { ...read, en: given ?? '', es: read.es ?? given ?? '' };
  });
}

const localized = (description: string) => translated(fields(description, languages));
const texts = (description: string, least = 0) => list(description, text('A text'), least);

const anything: Shape<unknown> = { schema: {}, isOptional: false, read: ({ value }) => value ?? {} };

const valuesOf = <T>(shape: Shape<Record<string, T>>) => mapped(shape, (read) => Object.values(read));
const withIds = <T>(shape: Shape<Record<string, T>>) =>
  mapped(shape, (read) => Object.entries(read).map(([id, entry]) => ({ id, ...entry })));

const journey = fields('Something that visitors do', {
  ...languages,
  path: text('The path of its request'),
  send: text('A form to post', ''),
  says: text('Text of a right answer'),
  isOldData: flag('That text was stored before the incident', false),
  oldRows: optional(texts('Further stored texts of a right answer, which only the judge knows')),
});

const fence = mapped(
  fields('What must be refused', {
    ...languages,
    path: text('A path that visitors must not open', ''),
    pods: text('Labels of the pods to which the role door must not connect', ''),
    port: number('Their port', 0, 65_535, 0),
  }),
  (read, place) => {
    if ((read.path === '') === (read.pods === '' || read.port === 0))
      place.complain('needs either path, or pods and port');
    return read;
  },
);

const systemShape = fields('A healthy system', {
  title: localized('Its name within a sentence'),
  about: localized('The way of a request'),
  namespace: text('Its namespace'),
  host: text('The name that visitors ask for'),
  cluster: text('As in a lesson'),
  roles: named('The values of the placeholders of causes', choicesShape),
  released: texts('The Deployments that a release restarts', 1),
  picture: texts('As in a lesson'),
  journeys: valuesOf(named('What visitors do', translated(journey))),
  fences: valuesOf(named('What must be refused', translated(fence))),
  manifests: text('Its objects'),
  before: text('A script that runs before the manifests', ''),
  after: text('A script that runs when their pods are Ready', ''),
});

/** A system is reached through the Service of its role `door`. */
const REQUIRED_ROLES = ['door', 'doorNamespace'];

export function readSystem(root: YamlPosition, id: string): System {
  const system = systemShape.read(root);
  for (const role of REQUIRED_ROLES) if (!system.roles[role]) root.at('roles').at(role).complain('is missing');
  if (!system.journeys.some(({ send }) => send === '')) root.at('journeys').complain('needs one without send');
  return { id, ...system };
}

export function sourceOfSystem(root: YamlPosition): SystemSource {
  const entriesOf = (field: string) =>
    Object.keys(root.at(field).fields).map((id, index) => [`${field}.${index}`, root.at(field).at(id).place]);
  return Object.fromEntries([
    ...Object.keys(root.fields).map((field) => [field, root.at(field).place]),
    ['roles.door', root.at('roles').at('door').place],
    ...['journeys', 'fences'].flatMap(entriesOf),
  ]);
}

const entry = {
  needs: texts('Roles that a system must have, besides those that the placeholders name'),
  draw: drawField,
};

const onset = mapped(
  fields('How it begins by itself, after all changes', {
    run: text('A script that sets it off', ''),
    visitors: optional(number('Requests per second of a crowd that comes and stays', 2, 100_000)),
    over: seconds('The time in which the crowd grows from half of that', 0),
    settle: settleField('How long the cluster runs until the learner is called', 30),
  }),
  ({ settle, visitors, over, ...rest }) => ({
    ...rest,
    waitSeconds: settle,
    ...(visitors !== undefined && { crowd: { rate: Math.round(visitors), riseSeconds: Math.round(over) } }),
  }),
);

const alert = fields('The alert that calls the learner; {value} in its sentence stands for the measurement', {
  ...languages,
  name: text('Its name, such as NodeFilesystemSpaceFillingUp'),
  measure: text('A script that prints a number'),
  above: number('It fires above this number', 0, Number.MAX_SAFE_INTEGER),
});

const harmlessScript = text('A script that does what its line in the change log says, without harm; or true or false');
const harmless: Shape<string | boolean> = {
  ...harmlessScript,
  schema: { ...harmlessScript.schema, type: ['string', 'boolean'] },
  read: (place) => (typeof place.value === 'boolean' ? place.value : harmlessScript.read(place)),
};

const cause = fields('A cause', {
  ...entry,
  ...languages,
  log: optional(localized('Its line in the change log')),
  harmless: optional(harmless),
  develops: optional(onset),
  alert: optional(translated(alert)),
  source: optional(
    fields('The public post-mortem of an outage like it', {
      title: text('Its author and title'),
      url: text('Its address'),
    }),
  ),
  study: studyField('The lesson that explains it', 'the post-mortem names that lesson'),
  skills: texts('The skills that its repair takes'),
  weight: number('How many lots it has in the draw', 1, 10, 1),
  subject: text('The object or node that is wrong: Service/<namespace>/<app>'),
  marks: causeMarksField,
  breaks: text('A script that causes it', ''),
  settle: settleField('How long the cluster runs afterwards', 5),
  stopsApi: flag('Nothing can be changed through the API afterwards', false),
  staysBroken: optional(texts('The parts that stay failed after its cure, as why names them')),
  keeps: optional(texts('The workloads and CronJobs that it brings, and that a repair must not delete or stop')),
  look: text('A command that shows it'),
  shows: text('What that command prints only while the cause is there'),
  shortCuts: causeRulingsShape,
  solutions: solutionsField(
    'The fix that cures it',
    1,
    'the hints give that solution; write its commands as [[first, second]]',
  ),
});

const innocent = fields('A harmless change', {
  ...entry,
  log: localized('Its line in the change log'),
  run: text('A script that makes it'),
  stays: fields('What a repair must keep', { target: text('An object'), has: anything }),
});

const entriesShape = fields('Causes of one area, and harmless changes', {
  area: optional(choice('The area of the causes', AREAS)),
  causes: withIds(named('By id', translated(cause))),
  innocent: withIds(named('By id', innocent)),
});

export function readEntries(root: YamlPosition): Pick<Catalogue, 'causes' | 'innocent'> {
  const { area, causes, innocent } = entriesShape.read(root);
  if (area === undefined && causes.length > 0) root.at('area').complain('is missing');
  for (const { id, breaks, develops } of causes)
    if (breaks === '' && develops === undefined) root.at('causes').at(id).at('breaks').complain('is missing');
  return {
    causes: causes.map(({ study, settle, solutions, marks, ...rest }) => ({
      ...rest,
      ...(marks && { marks: marks.map((mark) => ({ ...mark, at: mark.at || rest.subject })) }),
      area: area ?? AREAS[0],
      lesson: study[0] ?? '',
      waitSeconds: settle,
      cure: solutions[0] ?? [],
    })),
    innocent,
  };
}
