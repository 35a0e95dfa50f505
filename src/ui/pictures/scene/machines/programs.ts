/** The notes on the state of the learner's programs, each at the place where its program stands. */

import type { ProgramView } from '../../../cluster/parts-view.ts';
import { programWords } from '../../subject/program-words.ts';
import type { Subject } from '../../subject/subject.ts';
import { isTrouble, type Note, placesOf, type Scene, type Tone } from '../scene.ts';
import { machineWordsIn } from './words.ts';

export const programTones: Readonly<Record<ProgramView['state'], Tone>> = {
  running: 'well',
  paused: 'waiting',
  waiting: 'waiting',
  stopped: 'failing',
  unstarted: 'plain',
  connecting: 'plain',
  attached: 'plain',
};

export function withPrograms(scene: Scene, { entries, focus, language }: Subject): Scene {
  const { programs = [], real } = focus ?? {};
  if (scene.kind === 'closeUp' && real) {
    const text = machineWordsIn[language].real(real.names.join(', '));
    return { ...scene, notes: [{ moment: 'fact', tone: 'plain', at: undefined, text }] };
  }
  if (programs.length === 0 || scene.kind === 'empty') return scene;
  // The packet's close-up has the program and its state in the place of kube-proxy.
  if (scene.kind === 'closeUp' && scene.closeUp.of === 'packet') return scene;
  const groups = new Map(programs.map((program) => [`${program.file} ${program.state}`, program]));
  const own = [...groups.values()].map((program) => noteOn(program, programs, scene));
  const firstFact = scene.notes.findLastIndex(({ moment }) => moment !== 'fact') + 1;
  // A program that has no place on a path must not come between a part and its own note, if the lesson has named that part.
  const isAside =
    scene.kind === 'path' &&
    entries.some((entry) => entry !== 'path') &&
    own.every(({ at, moment }) => at === undefined && moment === 'fact');
  return { ...scene, notes: scene.notes.toSpliced(isAside ? scene.notes.length : firstFact, 0, ...own) };
}

/** The copies of a program that are in the same state share one note. */
function noteOn({ file, state }: ProgramView, all: readonly ProgramView[], scene: Scene): Note {
  const words = machineWordsIn[scene.language];
  const hosts = [...new Set(all.filter((each) => each.file === file && each.state === state).map(({ host }) => host))];
  const [own, ofHost] = [file, hosts.join()].map((wanted) => placesOf(scene).find(({ name }) => name === wanted));
  const told = `${file} ${programWords[scene.language][state]}`;
  const where = hosts.length > 2 ? words.nodes(hosts.length) : hosts.join(', ');
  const text = own || ofHost || where === 'laptop' || scene.kind === 'closeUp' ? told : words.on(told, where);
  const at = (own ?? ofHost)?.key;
  return !isTrouble({ tone: programTones[state] })
    ? { moment: 'fact', tone: 'plain', at, text }
    : { moment: 'symptom', tone: programTones[state], at, text };
}
