/** Plays each lesson as a learner who reads every step for two minutes. `-t ID` selects a lesson. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { proveReading } from '../../../src/lessons/verify/prove-reading.ts';
import { inCopiesOf } from '../../../src/lessons/verify/trial.ts';
import { sweep } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';

const READING_SECONDS = 120;
/** It once lost its evidence while the learner read. */
const SAMPLE = ['silent-node'];

// A project's trials run in fresh clusters.
const played = lessons.filter(({ project }) => !project);

for (const lesson of sweep(played, ({ id }) => SAMPLE.includes(id)))
  test(`${lesson.id} holds for a slow reader`, { timeout: 600_000 }, async () => {
    const checks = await inCopiesOf(lesson, nodeFiles, (start, copyOf) =>
      proveReading(lesson, copyOf(start), READING_SECONDS),
    );
    expect(checks.filter(({ ok }) => !ok)).toEqual([]);
  });
