/** The cost of doing nothing on the lesson screen. */
import { atMost, type Benchmark } from './benchmark.ts';
import { idleShare } from './idle.ts';
import { inLesson } from './open-tutor.ts';

export const lessonBenchmarks: readonly Benchmark[] = [
  {
    name: 'lesson-cpu',
    what: 'CPU use while the learner reads a lesson and time runs at 1×, in percent of one core.',
    run: async () => atMost('lesson-cpu', await inLesson(idleShare), '% of a core', 3),
  },
  {
    name: 'lesson-cpu-mechanism',
    what: 'The same in the lesson `etcd`, with three control plane machines, a visitor and a live close-up.',
    run: async () => atMost('lesson-cpu-mechanism', await inLesson(idleShare, 'etcd'), '% of a core', 3),
  },
];
