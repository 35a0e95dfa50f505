/** Draws the names and values of a task from the seed. `<app>` in its file stands for a name, unless `draw` lists other values for it. */
import { randomStream } from '../../sim/kernel/random.ts';
import { shuffle } from '../shuffle.ts';

/** kubectl prints `<none>`, so that is no placeholder. */
export const PLACEHOLDER = /<(?!none>)([a-z][a-zA-Z\d]*)>/g;

/** None is a part of another one, so that a search for one finds only that one. */
export const NAMES =
  `alder aspen basalt birch cedar cobalt comet condor coral cypress delta dune ember falcon fjord flint garnet gecko glacier
  harbor hazel heron indigo jade juniper kelp lagoon larch lemur lotus lynx maple marlin meadow mesa nebula nickel oasis onyx orchid
  osprey otter pebble pluto quartz raven reef saffron sierra spruce tapir topaz tundra umber vega walnut willow yucca zephyr zinc`.split(
    /\s+/,
  );

/**
 * @param choices  by placeholder; several placeholders in one key, such as `first second`, get different values
 * @returns        the text with each placeholder replaced
 */
export function withDrawnValues(
  text: string,
  choices: Readonly<Record<string, readonly string[]>>,
  seed: number,
  taskId: string,
): string {
  const random = randomStream(seed, taskId);
  const values = new Map<string, string | undefined>();
  for (const [key, among] of Object.entries(choices)) {
    const drawn = shuffle(among, random);
    for (const name of key.split(' ')) values.set(name, drawn.pop());
  }
  const names = shuffle(NAMES, random);
  const fill = (placeholder: string, name: string) => {
    if (!values.has(name)) values.set(name, names.pop());
    return values.get(name) ?? placeholder;
  };
  // A value may contain the placeholder of a name.
  return text.replace(PLACEHOLDER, fill).replace(PLACEHOLDER, fill);
}
