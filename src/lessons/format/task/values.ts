/** Draws the values of a task from a seed, and fills them into its texts and scripts. */
import { nextInt, type RandomStream } from '../../../sim/kernel/random.ts';
import { shuffle } from './shuffle.ts';

/** kubectl prints `<none>`, so that is no placeholder. */
const PLACEHOLDER = /<(?!none>)([a-z][a-zA-Z\d]*)>/g;

/** No name contains another, so that a search for a name finds nothing else. */
export const NAMES =
  `alder aspen basalt birch cedar cobalt comet condor coral cypress delta dune ember falcon fjord flint garnet gecko glacier
  harbor hazel heron indigo jade juniper kelp lagoon larch lemur lotus lynx maple marlin meadow mesa nebula nickel oasis onyx orchid
  osprey otter pebble pluto quartz raven reef saffron sierra spruce tapir topaz tundra umber vega walnut willow yucca zephyr zinc`.split(
    /\s+/,
  );

/** The possible values by placeholder. Several placeholders in one key, such as `first second`, get different values. */
export type Choices = Readonly<Record<string, readonly string[]>>;

/** @returns the value of a placeholder; undefined if it has none */
export type Values = (placeholder: string) => string | undefined;

/** `k` at the start of a command. */
const K = /((?:^|[\n|;]|&&|\$\(|\b(?:do|then|else) |\{ )\s*)k (?!=)/g;

/**
 * @param names  for the placeholders that `choices` lacks. With names, each list is shuffled whole, which takes more random numbers than its
 *               values need. Released seeds depend on that count, both with names and without.
 */
export function drawValues(choices: Choices, random: RandomStream, names?: readonly string[]): Values {
  const values = new Map<string, string | undefined>();
  for (const [key, among] of Object.entries(choices)) {
    const left = names ? shuffle(among, random) : [...among];
    for (const placeholder of key.split(' '))
      values.set(placeholder, names ? left.pop() : left.splice(nextInt(random, 0, left.length), 1)[0]);
  }
  const unusedNames = shuffle(names ?? [], random);
  return (placeholder) => {
    if (!values.has(placeholder)) values.set(placeholder, unusedNames.pop());
    return values.get(placeholder);
  };
}

export function placeholdersIn(text: string): string[] {
  return [...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name);
}

/** A placeholder without a value stays as it is. */
export function withValues(text: string, values: Values): string {
  const fill = (placeholder: string, name: string) => values(name) ?? placeholder;
  // A value may contain another placeholder.
  return text.replace(PLACEHOLDER, fill).replace(PLACEHOLDER, fill);
}

/** Spells `k` out as kubectl in the task's namespace, so that a learner who is shown the script can type it. */
export function withKubectl(script: string, namespace = 'default'): string {
  return script.replace(K, `$1kubectl -n ${namespace} `);
}
