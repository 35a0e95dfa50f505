/** The files of systems and causes in a pack. */
import { expect, test } from 'vitest';
import { loadCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import type { SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { memoryFiles } from '../../support/memory-platform.ts';

const offer = { es: 'la oferta', path: '/', says: 'roses' };
const SYSTEM = {
  title: { en: 'a' },
  about: { en: 'a' },
  namespace: 'a',
  host: 'a',
  cluster: 'single',
  roles: { door: 'gate', doorNamespace: 'a' },
  released: ['app'],
  journeys: { offer },
  manifests: '{}',
};
const CAUSE = {
  study: ['a'],
  subject: 'Node/a',
  en: 'Wrong.',
  breaks: 'break',
  look: 'look',
  shows: 'a',
  solutions: [['cure']],
};

function load(system: object, cause: object, file: object = {}, others: Record<string, object> = {}) {
  const files = { ...memoryFiles(), lessonSources: 'built-in' };
  const contents = {
    'built-in/systems/old.yaml': { ...SYSTEM, roles: { ...SYSTEM.roles, app: 'app' } },
    'pack/systems/mine.yml': { ...SYSTEM, ...system },
    'pack/causes/mine.yaml': { area: 'nodes', causes: { mine: { ...CAUSE, ...cause } }, ...file },
    ...others,
  };
  for (const [path, content] of Object.entries(contents)) files.save(path, JSON.stringify(content));
  const complaints: SchemaError[] = [];
  return {
    ...loadCatalogue(files, ['pack'], complaints),
    complaints: complaints.map(({ field, message }) => `${field} ${message}`),
  };
}

const fence = (fields: object) => ({ fences: { rule: { en: 'a', ...fields } } });
const NEEDS_EITHER = 'fences.rule needs either path, or pods and port';

test.each<[object, object, object, string[]]>([
  [{ title: {} }, {}, {}, ['title needs a text in en or es']],
  [{ roles: { door: 'gate' } }, {}, {}, ['roles.doorNamespace is missing']],
  [{ journeys: { offer: { ...offer, send: 'a=b' } } }, {}, {}, ['journeys needs one without send']],
  [{ journeys: { offer, form: { ...offer, send: 'a=b' } } }, {}, {}, []],
  [fence({}), {}, {}, [NEEDS_EITHER]],
  [fence({ pods: 'a=b' }), {}, {}, [NEEDS_EITHER]],
  [fence({ path: '/', pods: 'a=b', port: 1 }), {}, {}, [NEEDS_EITHER]],
  [fence({ pods: 'a=b', port: 1 }), {}, {}, []],
  [{}, {}, { area: undefined }, ['area is missing']],
  [{}, {}, { area: undefined, causes: {} }, []],
  [{}, { breaks: undefined }, {}, ['causes.mine.breaks is missing']],
  [{}, { breaks: undefined, develops: {} }, {}, []],
  [{}, { needs: ['app', 'store'] }, {}, ['causes.mine fits no system; the nearest lacks the role store']],
  [{ title: {} }, { needs: ['store'] }, {}, ['title needs a text in en or es']],
])(
  'the complaints about a system with %j, and a cause with %j in a file with %j',
  (system, cause, file, complaints) => {
    expect(load(system, cause, file).complaints).toEqual(complaints);
  },
);

test('a pack adds its entries with their origin, and a text in one language stands for both', () => {
  const catalogue = load({}, { develops: { visitors: 10.4, over: '20s' }, marks: [{ en: 'bad', es: 'mal' }] });
  expect(catalogue).toMatchObject({
    systems: [
      { id: 'old', origin: 'built-in' },
      { id: 'mine', origin: 'pack', journeys: [{ en: 'la oferta' }] },
    ],
    causes: [
      {
        origin: 'pack',
        area: 'nodes',
        es: 'Wrong.',
        cure: ['cure'],
        marks: [{ at: 'Node/a' }],
        develops: { crowd: { rate: 10, riseSeconds: 20 } },
      },
    ],
    builtIn: { systems: [{ id: 'old' }], causes: [] },
  });
  expect(Object.keys(catalogue.sources)).toEqual(['mine']);
  expect(load({}, { develops: {} }).causes[0]?.develops).toEqual({ run: '', waitSeconds: 30 });
});

test('a file with an error, a hidden file and the folder of a lesson are left out', () => {
  expect(load({ title: {} }, {}, {}, { 'pack/causes/.hidden.yaml': { bad: 1 } })).toMatchObject({
    systems: [{ id: 'old' }],
    complaints: { length: 1 },
  });
  expect(load({}, {}, {}, { 'pack/causes/lesson.yaml': { bad: 1 } })).toMatchObject({ causes: [], complaints: [] });
});
