/** The learner's programs in the panorama. */

import type { Language } from '../../../sim/lib/language.ts';
import type { ClusterView, ProgramView } from '../../cluster/parts-view.ts';
import { partOfProgram } from '../../cluster/stand-ins.ts';
import { programWords } from '../subject/program-words.ts';
import { broken, good, type Thing, warning } from './panorama.ts';

const idle = (word: string) => ({ health: 'unrevealed', word }) as const;
const states = {
  running: good,
  paused: warning,
  waiting: warning,
  stopped: broken,
  unstarted: idle,
  connecting: idle,
  attached: idle,
};

export function programThing(program: ProgramView, language: Language, name = program.file): Thing {
  const state = states[program.state](programWords[language][program.state]);
  return { key: partOfProgram(program), name, isLit: true, ...state };
}

/** A program that replaces nothing is named with its machine. */
export function otherPrograms(view: ClusterView, programs: readonly ProgramView[], language: Language): Thing[] {
  const placed = view.nodes.flatMap(({ parts }) => parts.flatMap(({ standIn }) => standIn ?? []));
  const others = programs.filter((program) => !placed.includes(program));
  const nameOf = ({ file, host }: ProgramView) => (host === 'laptop' ? file : `${host} ${file}`);
  return [...new Map(others.map((each) => [partOfProgram(each), programThing(each, language, nameOf(each))])).values()];
}
