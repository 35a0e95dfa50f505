/** A manifest often repeats a mistake in each probe or container, and then no single edit cures it. */

import { type Edit, valueAt } from './edit.ts';

/** The edits of one object, and one more for each set that makes the same change in several probes or containers. */
export function withRepeats(edits: readonly Edit[]): readonly Edit[] {
  const sets = new Map<string, Map<string, Edit>>();
  // An edit that can be extended also changes the pod, which must happen only once.
  for (const edit of edits.filter(({ likelihood, extend }) => likelihood >= 1 && extend === undefined)) {
    const set = sets.get(patternOf(edit)) ?? new Map<string, Edit>();
    sets.set(patternOf(edit), set.set(JSON.stringify(edit.changes), edit));
  }
  const joined = [...sets.values()]
    .map((set) => [...set.values()])
    .flatMap((alike) =>
      alike[1] === undefined ? [] : { ...alike[1], changes: alike.flatMap(({ changes }) => changes) },
    );
  // All probes of a container call the same program, whereas another container may be innocent.
  const isOfProbes = ({ changes }: Edit) => changes.every(({ path }) => path.some((key) => key.endsWith('Probe')));
  return [...joined.filter(isOfProbes), ...edits, ...joined.filter((edit) => !isOfProbes(edit))];
}

function patternOf({ object, changes }: Edit): string {
  const parts = changes.map(({ path, value }) => {
    const place = path.join('.');
    const pattern = place.replace(
      /Probe\b/.test(place) ? /\w+Probe\b/ : /\w+ontainers\.\d+|\b(requests|limits)\b/g,
      '*',
    );
    return [pattern, valueAt(object, path), value];
  });
  return JSON.stringify(parts);
}
