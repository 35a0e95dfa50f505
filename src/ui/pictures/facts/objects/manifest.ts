/** A manifest file on the laptop, and how it differs from the objects that it describes. */
import { viewOf } from '../../../../lessons/goals/cluster-view.ts';
import { type Described, isApplied, readManifest } from '../../../../lessons/goals/manifest-file.ts';
import { differencesOf } from '../../../../lessons/run/moments/differences.ts';
import { shortName } from '../../../../lessons/run/moments/target.ts';
import { fileOn } from '../../../../sim/cluster/observe/machines.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { targetOf, textAt, textsAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { withoutSecret } from '../secrets.ts';
import { type Detail, emptyPlace, good, type State, type Thing, warning } from '../thing.ts';
import { excerptOf, firstRows, publicExcerptOf } from './excerpt.ts';
import { neutral } from './status.ts';
import { type ObjectWords, objectWordsIn } from './words.ts';

const mostObjects = 6;
const mostFiles = 8;

/** One object of a file. */
interface Compared extends State {
  readonly target: string;
  readonly exists: boolean;
  readonly details: readonly Detail[];
}

export function fileThingOf(subject: Subject, target: string): Thing {
  const words = objectWordsIn[subject.language];
  const names = { key: target, shape: 'file', kind: '', name: excerptOf(shortName(target)), details: [] } as const;
  if (contentAt(subject.world, target) === undefined) return { ...names, ...emptyPlace(words.notYet) };
  const first = worstOf(comparedObjectsOf(subject, target));
  if (!first) return { ...names, ...warning(words.noManifest) };
  return { ...names, health: first.health, word: first.word, details: firstRows(first.details, words) };
}

export function worstOf(objects: readonly Compared[]): Compared | undefined {
  return objects.find(({ health }) => health === 'warning') ?? objects.find(({ exists }) => !exists) ?? objects[0];
}

/** @param target  `file/web.yaml` in the home folder, or `file/tmp/web.yaml` */
export function comparedObjectsOf(subject: Subject, target: string): Compared[] {
  return comparedWithCluster(subject, describedIn(subject.world, contentAt(subject.world, target) ?? ''));
}

export function comparedWithCluster({ language, world }: Subject, files: readonly Described[]): Compared[] {
  const words = objectWordsIn[language];
  return files.map((file) => {
    const own = targetOf(file.object);
    const live = objectNamed(world.kernel.state, own);
    const names = { target: own, exists: live !== undefined };
    if (!live) return { ...names, ...neutral(words.notApplied), details: summaryOf(file.object) };
    if (isApplied(file, live, viewOf(world)))
      return { ...names, ...good(words.applied), details: summaryOf(file.object) };
    const differences = differencesBetween(world, file, live, words);
    return { ...names, ...warning(words.differs), details: withDifferences(summaryOf(file.object), differences) };
  });
}

/** @returns undefined if the laptop has no such file */
export function pathOfFile({ kernel: { state } }: World, target: string): string | undefined {
  const path = target.replace(/^file\/+(default\/)?/, '');
  return [`/root/${path}`, `/${path}`].find((each) => fileOn(state, 'laptop', each) !== undefined);
}

function contentAt(world: World, target: string): string | undefined {
  const path = pathOfFile(world, target);
  return path && fileOn(world.kernel.state, 'laptop', path);
}

const described = new Map<string, readonly Described[]>();

/** @returns nothing for a file that the API server would reject */
export function describedIn(world: World, content: string): readonly Described[] {
  const known = described.get(content);
  if (known) return known;
  const read = readManifest(content, viewOf(world));
  // The definition of a custom kind may come later.
  if (typeof read === 'string' && read.startsWith('no matches for kind')) return [];
  const objects = typeof read === 'string' ? [] : read.slice(0, mostObjects);
  if (described.size >= mostFiles) described.clear();
  described.set(content, objects);
  return objects;
}

export function summaryOf(object: KubeObject): Detail[] {
  const images = ['spec.containers.image', 'spec.template.spec.containers.image'].flatMap((path) =>
    textsAt(object, path),
  );
  const fields = [
    ['kind', object.kind],
    ['name', object.metadata.name],
    ['replicas', textAt(object, 'spec.replicas')],
    ['image', images[0] ?? ''],
  ] as const;
  return fields.flatMap(([name, value]) => (value === '' ? [] : { kind: 'field', name, value: excerptOf(value) }));
}

/** A single difference takes the place of its field, so that the file keeps its look. Several need all the rows. */
function withDifferences(summary: readonly Detail[], differences: readonly Detail[]): readonly Detail[] {
  const [only] = differences;
  const hasPlace = differences.length === 1 && summary.some(({ name }) => name === only?.name);
  return only && hasPlace ? summary.map((field) => (field.name === only.name ? only : field)) : differences;
}

function differencesBetween(
  world: World,
  { object, written }: Described,
  live: KubeObject,
  words: ObjectWords,
): Detail[] {
  if (object.kind === 'Secret') return [];
  const [before, after] = [live, object].map((each) => JSON.stringify(withFieldsOf(each, written)));
  return differencesOf({ kind: 'object', id: '', at: '', name: object.metadata.name, before, after }).map(
    ({ after: inFile = '', before: inCluster, label }) => ({
      kind: 'field',
      name: excerptOf(label),
      value: publicExcerptOf(world, inFile),
      word:
        inCluster === undefined || withoutSecret(world, inCluster) !== ''
          ? words.inCluster(inCluster && excerptOf(inCluster))
          : words.differs,
      health: 'warning',
    }),
  );
}

/** Leaves out the fields that the file does not set, such as defaults and the status. */
function withFieldsOf(value: unknown, written: unknown): unknown {
  if (Array.isArray(value) && Array.isArray(written))
    return value.slice(0, written.length).map((item, index) => withFieldsOf(item, written[index]));
  if (!isRecord(value) || !isRecord(written)) return value;
  const keys = Object.keys(written).filter((key) => key !== 'status' && written[key] !== null);
  return Object.fromEntries(keys.map((key) => [key, withFieldsOf(value[key], written[key])]));
}
