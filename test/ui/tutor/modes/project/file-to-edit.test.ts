/** After a failed trial, the tutor offers the file that the failure is about. */
import { expect, test } from 'vitest';
import { fileToEdit } from '../../../../../src/ui/tutor/modes/project/solution.ts';

const files = { 'cafe.yaml': '', pods: '', 'run.sh': '', 'run.sh.old': '', 'lib/run.sh': '' };

test.each([
  ['No pods were bound by run.sh.', 'run.sh'],
  ['bash: /root/lib/run.sh: line 2: x: command not found', 'lib/run.sh'],
  ['run.sh.old had ended with status 1.', 'run.sh.old'],
  ['There is no file dry-run.sh.', 'cafe.yaml'],
])('%s → %s', (text, file) => {
  expect(fileToEdit(files, [], { en: '', es: '', mentions: [{ foreignText: text }] })).toBe(file);
});

test('our own sentences name their file as data, so their words do not count', () => {
  const mentions = [{ file: 'gone.sh' }, { file: 'lib/run.sh' }];
  expect(fileToEdit(files, [], { en: 'run.sh', es: 'run.sh', mentions })).toBe('lib/run.sh');
});

test('the file of the faulty line comes before any other that the text names', () => {
  const message = { en: 'run.sh failed.', es: 'run.sh falló.' };
  const place = { file: 'lib/run.sh', line: 1, message, example: [] };
  expect(fileToEdit(files, [], { ...message, place, mentions: [{ file: 'run.sh' }] })).toBe('lib/run.sh');
});
