/** Remembers what the plain tutor has said, so that it says each thing once. */

import { hasRemark } from '../../lessons/run/step-remarks.ts';
import type { ViewModel } from '../tutor/app/views/view-model.ts';
import type { Note } from '../tutor/prompt/shell/scrollback.ts';
import { noteLines, remarksOn, type Statement, spoken, statementsOn } from './plain-screen.ts';
import { plainTexts } from './words.ts';

export interface News {
  /** A note waits for the next call of `take`, so that it follows the text of its step. */
  add(note: Note): void;
  /** @param isAsked  the user has just entered a line. @returns the lines that are new since the last call */
  take(model: ViewModel, isAsked: boolean): string[];
  /** Makes statements of these kinds new again; all of them without a kind. */
  forget(...kinds: readonly Statement['kind'][]): void;
}

export function createNews(): News {
  let known: readonly Statement[] = [];
  let placeOfKnown = '';
  /** Said since the user's last line. A goal that comes and goes with a crashing pod is not reported again and again. */
  const unasked = new Set<string>();
  const notes: Note[] = [];
  let remarked = { place: '', remarks: [] as readonly string[] };

  const takenBack = (model: ViewModel): string[] => {
    const { language, lesson } = model.state;
    const before = remarked;
    remarked = { place: `${language} ${lesson?.id} ${lesson?.stepIndex}`, remarks: remarksOn(model) };
    // A setback replaces the remark on a short cut, which is still true.
    if (before.place !== remarked.place || hasRemark(lesson, 'setback')) return [];
    return before.remarks
      .filter((remark) => !remarked.remarks.includes(remark))
      .map((remark) =>
        plainTexts[language].takenBack(
          spoken(remark)[0]
            ?.split(/(?<=[.!?]) /, 1)
            .join() ?? '',
        ),
      );
  };

  return {
    add: (note) => void notes.push(note),
    take(model, isAsked) {
      const [above, pinned] = statementsOn(model);
      if (isAsked) unasked.clear();
      const keys = new Set([...known.map(({ key }) => key), ...unasked]);
      const isNew = ({ key }: Statement) => !keys.has(key);
      const all = [...above, ...pinned];
      const noted = [...takenBack(model), ...notes.splice(0).flatMap(noteLines)];
      const isWorthSaying = (each: Statement) => isNew(each) && each.kind !== 'scene' && each.kind !== 'detail';
      if (!isAsked && noted.length === 0 && !all.some(isWorthSaying)) return [];
      // A scene that is away for a moment, as during a replay, is no news when it comes back.
      const isAway = remarked.place === placeOfKnown && !all.some(({ kind }) => kind === 'scene');
      known = isAway ? [...all, ...known.filter(({ kind }) => kind === 'scene')] : all;
      placeOfKnown = remarked.place;
      if (!isAsked) for (const { key } of all.filter(isNew)) unasked.add(key);
      const linesOf = (statements: readonly Statement[]) => statements.filter(isNew).map(({ line }) => line);
      const sceneIn = (statements: readonly Statement[]) => {
        const sentences = linesOf(statements.filter(({ kind }) => kind === 'scene'));
        return sentences.length === 0 ? [] : [sentences.join(' ')];
      };
      const restOf = (statements: readonly Statement[]) => linesOf(statements.filter(({ kind }) => kind !== 'scene'));
      const [scene, text] = [sceneIn(above), restOf(above)];
      // The scene belongs to a new step's text. Within a step a verdict comes first, because the scene then reveals the answer.
      const start = text.length > 0 ? [...text, ...scene, ...noted] : [...noted, ...scene];
      return [...start, ...restOf(pinned), ...sceneIn(pinned)];
    },
    forget(...kinds) {
      known = known.filter(({ kind }) => kinds.length > 0 && !kinds.includes(kind));
    },
  };
}
