/** The lessons outside the sample, for `.ci/run full tests`. */
import { lessons } from '../../../lessons/all-lessons.ts';
import { sample, testPlayOf } from './play-lessons.ts';

for (const lesson of lessons) if (!sample.includes(lesson)) testPlayOf(lesson);
