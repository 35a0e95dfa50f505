/** Finds the entries of a `picture` that show nothing: the scene ignores an unknown word, and an object that never exists. */

import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState, World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { namesMechanism, pictureAt } from '../../format/lesson/pictures.ts';
import { withLabels } from '../../goals/cluster-view.ts';
import type { Entry } from '../../run/picture-entry.ts';
import { allEntriesOf, entryMeantBy, KNOWN_PICTURES, unknownMechanisms } from '../prove-pictures.ts';
import type { Places, Warning } from './places.ts';
import { inBoth } from './words.ts';

export class PictureWatch {
  readonly #lesson: Lesson;
  readonly #world: World;
  /** The entries that have shown nothing so far. */
  readonly #empty: Set<Entry>;

  constructor(lesson: Lesson, world: World) {
    this.#lesson = lesson;
    this.#world = world;
    this.#empty = new Set(allEntriesOf(lesson));
    this.look();
  }

  /** A picture may show an object that is still to come, or that is gone, so it counts at any moment. */
  look(): void {
    for (const entry of this.#empty) if (exists(entry, this.#world.kernel.state)) this.#empty.delete(entry);
  }

  warnings(places: Places): Warning[] {
    const lesson = this.#lesson;
    const placeOf = (word: string, entry: string) => {
      const exact = places.search(places.mainFile, word, entry);
      return { ...(exact.line > 0 ? exact : places.search(places.mainFile, entry)), kind: 'picture' as const };
    };
    const empty = [...this.#empty].map(({ text: entry }) => {
      const meant = entryMeantBy(entry);
      const isObject = entry.includes('/') && meant === undefined;
      const message = inBoth((words) =>
        words.emptyPicture(entry, isObject ? words.noSuchObject : words.noSuchEntry(meant)),
      );
      return { ...placeOf('picture', entry), message };
    });
    // A pack gets these among its checks.
    if (!lesson.demo) return empty;
    const unknown = unknownMechanisms(lesson, this.#world).map((entry) => ({
      ...placeOf('picture', entry),
      message: inBoth((words) => words.emptyPicture(entry, words.noSuchPicture(KNOWN_PICTURES.join(', ')))),
    }));
    const isUnplayed = lesson.steps.some(({ slowly }, at) => slowly && !pictureAt(lesson, at).some(namesMechanism));
    const unplayed = { ...placeOf('<!--', 'slowly'), message: inBoth((words) => words.slowlyWithoutCloseUp) };
    return [...empty, ...unknown, ...(isUnplayed ? [unplayed] : [])];
  }
}

function exists(entry: Entry, state: KernelState): boolean {
  switch (entry.kind) {
    case 'unknown':
      return false;
    case 'client':
    case 'machine':
    case 'node':
      return state.hosts.has(entry.name);
    case 'object':
      // These three are not stored in the cluster.
      return /^(dns|file|release)\//.test(entry.target) || objectNamed(state, entry.target) !== undefined;
    case 'pods': {
      const pods = objectsOf(state, 'pods', entry.namespace);
      if (entry.pattern.includes('=')) return withLabels(pods, entry.pattern).length > 0;
      return pods.some(({ metadata }) => metadata.name.startsWith(entry.pattern));
    }
    default:
      return true;
  }
}
