/** The learner's programs, where a close-up shows one in the place of a component. */
import type { Language } from '../../../sim/lib/language.ts';
import type { ProgramView } from '../../cluster/parts-view.ts';
import type { Health } from '../../words/health.ts';
import { programWords } from './program-words.ts';
import type { Subject } from './subject.ts';

const programHealth: Readonly<Record<ProgramView['state'], Health>> = {
  running: 'good',
  paused: 'warning',
  waiting: 'warning',
  stopped: 'broken',
  unstarted: 'off',
  connecting: 'off',
  attached: 'off',
};

/** @returns the learner's program that does the work of this component on this machine */
export function standInOn(host: string | undefined, component: string, { focus }: Subject): ProgramView | undefined {
  return focus?.real ? undefined : focus?.programs?.find((each) => each.replaces === component && each.host === host);
}

export function statusOfProgram({ file, state }: ProgramView, language: Language) {
  return { name: file, health: programHealth[state], text: programWords[language][state] };
}
