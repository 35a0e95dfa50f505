/** The search reads each lesson's `messages.txt`. `UPDATE_GOLDEN=1` records that file from the lesson's cluster. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MESSAGES_FILE } from '../../src/lessons/format/load/load.ts';
import { lessons } from './all-lessons.ts';
import { printedMessages } from './printed-messages.ts';

for (const lesson of lessons.filter(({ project }) => !project))
  test(lesson.id, async () => {
    const messages = await printedMessages(lesson);
    const file = join(lesson.folder, MESSAGES_FILE);
    if (!process.env['UPDATE_GOLDEN']) expect(lesson.messages ?? []).toEqual(expect.arrayContaining(messages));
    else if (messages.length > 0) writeFileSync(file, `${messages.join('\n')}\n`);
    else rmSync(file, { force: true });
  });
