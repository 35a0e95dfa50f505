/** The texts of an exercise that can be shown before its cluster runs. */

import type { Files } from '../../platform/files.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { Preview } from '../texts/preview.ts';
import type { PlannedExercise } from './day.ts';
import { exerciseFiles, readExercise } from './exercise-yaml.ts';
import type { Skill } from './skill.ts';

/** A repair from the catalogue of incidents has only its skill. */
export function previewOfExercise(files: Files, { title }: Skill, { id, seed }: PlannedExercise): Preview {
  const file = exerciseFiles(files).find((each) => each.id === id);
  const texts = file && readExercise(file, seed, [])?.task.texts;
  const textIn = (language: Language) => {
    const { situation = '', goals = {} } = texts?.[language] ?? {};
    return [situation, '', ...Object.values(goals).map((goal) => `- ${goal}`)].join('\n');
  };
  return { title, text: { en: textIn('en'), es: textIn('es') } };
}
