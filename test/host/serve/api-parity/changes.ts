/** Changes an object at random, by the OpenAPI schema of the real server. */
import { nextInt, type RandomStream } from '../../../../src/sim/kernel/random.ts';
import {
  at,
  type Fields,
  fieldsAt,
  isFields,
  isList,
  type Json,
  listAt,
  type Path,
  textAt,
  withValue,
} from './json.ts';

const TEXTS = [
  ...[
    '',
    '',
    'a',
    'web',
    'base',
    'Bad_Name',
    'two words',
    ' a',
    '-a',
    'a.b',
    '1',
    '*',
    'None',
    'x'.repeat(64),
    'y'.repeat(300),
  ],
  ...[
    'example.com/a',
    'kubernetes.io/a',
    'a/b/c',
    '/',
    '/a',
    '../x',
    '50%',
    'ñ',
    '192.0.2.3',
    '2001:db8::1',
    '192.0.2.0/25',
  ],
];
const KEYS = [
  'a',
  'app',
  'cpu',
  'memory',
  'storage',
  'pods',
  'hugepages-2Mi',
  'example.com/a',
  'Bad Key',
  '',
  '..',
  'x'.repeat(64),
];
const NUMBERS = [-1, -1, 0, 0, 1, 2, 3, 100, 101, 1000, 65_536, 100_001, 2_147_483_647];
const TIMES = ['2019-06-01T00:00:00Z', '2020-06-01T00:00:00Z'];
/** By the name of a schema, or by a format. */
const SCALARS: Readonly<Record<string, readonly Json[]>> = {
  Quantity: ['0', '-1', '1', '2', '1m', '0.0001', '1.5', '150m', '100Mi', '2Gi', '1e3', '1Pi', 'much'],
  IntOrString: [-1, 0, 1, 80, 65_536, '', '0%', '50%', '101%', 'http', '80', 'Bad_Name'],
  Time: TIMES,
  MicroTime: TIMES.map((time) => time.replace('Z', '.000000Z')),
  RawExtension: [{}, { b: 2 }, 'text', [1]],
  byte: ['', 'YQ==', 'e30=', '!'],
};
/** Other tests compare managed fields and the schemas of custom resources. A stop signal is an alpha feature. */
const LEFT_ALONE = ['managedFields', 'openAPIV3Schema', 'stopSignal'];
/** How deep a new value gets optional fields. */
const NEW_DEPTH = 3;

export interface Change {
  readonly path: Path;
  /** Undefined removes the value. */
  readonly value: Json | undefined;
}

interface Place {
  readonly path: Path;
  readonly schema: Fields;
}

export interface Chance {
  readonly random: RandomStream;
  /** `components.schemas` of an OpenAPI v3 document. */
  readonly schemas: Fields;
}

const oneIn = ({ random }: Chance, count: number) => nextInt(random, 0, count) === 0;

function oneOf<T>({ random }: Chance, choices: readonly T[]): T {
  const choice = choices[nextInt(random, 0, choices.length)];
  if (choice === undefined) throw new Error('there is nothing to choose from');
  return choice;
}

/**
 * Makes one change, sometimes two.
 * @param focus  the part of the object in which most changes are
 */
export function changeAtRandom(chance: Chance, object: Json, schema: Fields, focus: Path) {
  const changes: Change[] = [];
  let changed = object;
  for (let left = oneIn(chance, 4) ? 2 : 1; left > 0; left--) {
    const place = choosePlace(chance, changed, placesIn(chance, changed, { path: [], schema }), focus);
    const change = { path: place.path, value: newValue(chance, at(changed, ...place.path), place.schema) };
    changed = withValue(changed, change.path, change.value) ?? {};
    changes.push(change);
  }
  return { changed, changes };
}

function choosePlace(chance: Chance, object: Json, places: readonly Place[], focus: Path): Place {
  const isPresent = !oneIn(chance, 3);
  const depth = oneOf(chance, [3, 4, 99, 99]);
  const isSmall = !oneIn(chance, 4);
  const preferences: ((place: Place) => boolean)[] = [
    ({ path }) => path[0] !== 'metadata' && path[0] !== 'apiVersion' && path[0] !== 'kind',
    ({ path }) => (focus.length === 0 ? path[0] !== 'status' : focus.every((step, i) => path[i] === step)),
    ({ path }) => (at(object, ...path) !== undefined) === isPresent,
    ({ path }) => !isSmall || !isFields(at(object, ...path)),
    ({ path }) => path.length <= depth,
  ];
  let chosen = places;
  for (const isPreferred of oneIn(chance, 8) ? preferences.slice(2) : preferences) {
    if (chosen.some(isPreferred)) chosen = chosen.filter(isPreferred);
  }
  return oneOf(chance, chosen);
}

/** Follows `$ref`, and keeps the last part of the name as `title`. */
function resolved(chance: Chance, schema: Fields): Fields {
  const name = (textAt(schema, '$ref') || textAt(schema, 'allOf', 0, '$ref')).split('/').at(-1) ?? '';
  return name === '' ? schema : { ...fieldsAt(chance.schemas, name), title: name.split('.').at(-1) };
}

const propertiesOf = (schema: Fields) =>
  Object.keys(fieldsAt(schema, 'properties')).filter((name) => !LEFT_ALONE.includes(name));

/** Every value inside, and every absent field of the objects among them. */
function placesIn(chance: Chance, value: Json | undefined, { path, schema: given }: Place): Place[] {
  const schema = resolved(chance, given);
  const child = (step: string | number, ...inSchema: Path) => {
    const place = { path: [...path, step], schema: fieldsAt(schema, ...inSchema) };
    return [place, ...placesIn(chance, at(value, step), place)];
  };
  if (isList(value)) return 'items' in schema ? value.flatMap((_item, i) => child(i, 'items')) : [];
  if (!isFields(value)) return [];
  if ('additionalProperties' in schema) return Object.keys(value).flatMap((key) => child(key, 'additionalProperties'));
  return propertiesOf(schema).flatMap((name) => child(name, 'properties', name));
}

function newValue(chance: Chance, old: Json | undefined, given: Fields): Json | undefined {
  const schema = resolved(chance, given);
  if (old === undefined) return invent(chance, schema, 0);
  if (oneIn(chance, 4)) return undefined;
  const fresh = invent(chance, schema, 0);
  if (isList(old) && isList(fresh)) return oneOf(chance, [[...old, ...old.slice(0, 1)], [...old, ...fresh], fresh]);
  if (isFields(old) && isFields(fresh)) return oneOf(chance, [{ ...old, ...fresh }, { ...old, ...fresh }, fresh]);
  return typeof old === 'boolean' ? !old : fresh;
}

function invent(chance: Chance, given: Fields, depth: number): Json {
  const schema = resolved(chance, given);
  const known = SCALARS[textAt(schema, 'title')] ?? SCALARS[textAt(schema, 'format')];
  if (known !== undefined) return oneOf(chance, known);
  const inner = (...path: Path) => invent(chance, fieldsAt(schema, ...path), depth + 1);
  switch (schema['type']) {
    case 'boolean':
      return oneIn(chance, 2);
    case 'integer':
    case 'number':
      return oneOf(chance, NUMBERS);
    case 'string':
      return oneOf(chance, 'enum' in schema && !oneIn(chance, 3) ? listAt(schema, 'enum') : TEXTS);
    case 'array':
      return Array.from({ length: oneOf(chance, [0, 1, 1, 1, 2]) }, () => inner('items'));
    default: {
      if ('additionalProperties' in schema) return { [oneOf(chance, KEYS)]: inner('additionalProperties') };
      const names = propertiesOf(schema);
      const isWanted = (name: string) =>
        listAt(schema, 'required').includes(name)
          ? !oneIn(chance, 6)
          : depth < NEW_DEPTH && oneIn(chance, Math.max(2, names.length >> 1));
      return Object.fromEntries(names.filter(isWanted).map((name) => [name, inner('properties', name)]));
    }
  }
}
