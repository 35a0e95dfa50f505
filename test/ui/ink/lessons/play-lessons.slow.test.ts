import { sweep } from '../../../support/sweep.ts';
import { sample, testPlayOf } from './play-lessons.ts';

/** The first lesson, two repairs and a project. */
const IN_CI = ['first-look', 'no-matches', 'last-words', 'my-scheduler'];

for (const lesson of sweep(sample, ({ id }) => IN_CI.includes(id))) testPlayOf(lesson);
