import { sample, testPlayOf } from './play-lessons.ts';

for (const lesson of sample) testPlayOf(lesson);
