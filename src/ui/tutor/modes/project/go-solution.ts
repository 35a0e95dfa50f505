/** `solution` for a learner with a program of their own. The one solution in Go passes all stages, so they are warned before they get it. */

import type { GoSolution } from '../../../../lessons/projects/outside-command.ts';
import { literal } from '../../../words/markdown.ts';
import { saveWords } from '../../saving/save-words.ts';
import { fileNote, remark, type Telling } from './notes.ts';

export class GoSolutionOffer {
  readonly #solution: GoSolution;
  #hasWarned = false;

  constructor(solution: GoSolution) {
    this.#solution = solution;
  }

  show(): Telling[] {
    const { file, text } = this.#solution;
    // A tab would take eight columns.
    return this.#warning() ?? [fileNote(file, text.replaceAll('\t', '  ')), remark((words) => words.goIsModel)];
  }

  write(): Telling[] {
    const warning = this.#warning();
    if (warning) return warning;
    const { problem, subfolder } = this.#solution.write();
    if (problem) return [(language) => ({ tone: 'wrong', markdown: literal(saveWords[language].problem(problem)) })];
    return [remark((words) => words.goWritten(subfolder, this.#solution.file))];
  }

  #warning(): Telling[] | undefined {
    if (this.#hasWarned) return undefined;
    this.#hasWarned = true;
    return [remark((words) => words.goIsFinal)];
  }
}
