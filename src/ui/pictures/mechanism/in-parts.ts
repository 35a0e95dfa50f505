/** Lets the parts of a mechanism's picture appear as a lesson introduces them. */
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { laterPartsOf, type Subject } from '../subject/subject.ts';
import type { Mechanism, Still } from './mechanism.ts';

export function inParts<Picture>(mechanism: Mechanism<Picture>): Mechanism<Picture> {
  const { without } = mechanism;
  if (!without) return mechanism;
  const lastPicture = memoizeLast<Picture>();
  const reduced = (picture: Picture, subject: Subject) => {
    const [parts, { language }] = [laterPartsOf(subject), subject];
    if (parts.length === 0) return picture;
    return lastPicture([picture, language, ...parts], () => without(picture, parts, language));
  };
  return {
    ...mechanism,
    pictureOf(subject) {
      const picture = mechanism.pictureOf(subject);
      return picture && reduced(picture, subject);
    },
    narrate(subject, change) {
      const narrator = mechanism.narrate(subject, change);
      const reducedStill = (still: Still<Picture>) => ({ ...still, picture: reduced(still.picture, subject) });
      return {
        after: (event) => narrator.after(event).map(reducedStill),
        patienceUs: () => narrator.patienceUs(),
        end: () => narrator.end?.().map(reducedStill) ?? [],
      };
    },
  };
}
