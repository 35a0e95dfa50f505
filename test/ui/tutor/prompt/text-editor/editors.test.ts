/** Which editor opens, and what it knows about a file. */
import { expect, test } from 'vitest';
import type { Edit } from '../../../../../src/platform/edit.ts';
import type { OutsideEditor } from '../../../../../src/platform/outside-editor.ts';
import { Editors } from '../../../../../src/ui/tutor/prompt/text-editor/editors.ts';
import { isManifest, objectIn } from '../../../../../src/ui/tutor/prompt/text-editor/manifest-files.ts';
import { aboutSaving, editorWords } from '../../../../../src/ui/tutor/prompt/text-editor/words.ts';

const editor =
  (name: string): Edit =>
  async (text, _path, command, save) => {
    save(text);
    return `${name} ${command}`;
  };
const own = (chosen?: string) =>
  ({
    edit: editor('own'),
    wants: (command: string) => command === 'vi',
    chosenOrVi: () => chosen,
  }) as unknown as OutsideEditor;

test.each([
  ['any', 'nano', 'inside nano'],
  ['any', 'vi', 'own vi'],
  ['inside', 'vi', 'inside vi'],
  ['none', 'nano', undefined],
] as const)('with the editors %s allowed, %s opens: %s', async (allowed, command, opened) => {
  const editors = Object.assign(new Editors(editor('inside'), own()), { allowed: () => allowed });
  expect(await editors.edit('', 'a', command, () => undefined)).toBe(opened);
});

test.each([
  ['vim', 'editor', 'own vi'],
  ['vim', 'nano', 'inside nano'],
  [undefined, 'editor', 'inside editor'],
] as const)('in an exam with the editor %s, the command %s opens: %s', async (chosen, command, opened) => {
  expect(await new Editors(editor('inside'), own(chosen)).editInExam('', 'a', command, () => undefined)).toBe(opened);
});

test('only a file that was written counts as saved', async () => {
  let saves = 0;
  const editors = Object.assign(new Editors(undefined, own()), { onSave: () => saves++ });
  for (const problem of [undefined, 'full', 'full']) await editors.edit('', 'a', 'nano', () => problem);
  expect(saves).toBe(1);
});

test.each([
  ['/root/a.yaml', ' \n', true],
  ['/root/a.yml', 'kind: Pod', true],
  ['/root/a.txt', 'kind: Pod', false],
  ['/etc/a.yaml', 'kind: Pod', false],
  ['/root/a.yaml', 'kind: Config', false],
  ['/root/a.yaml', 'replicas: 1', false],
])('%s with %j is for kubectl apply: %s', (path, text, isForApply) => {
  expect(isManifest(text, path)).toBe(isForApply);
});

test('a text names its object', () => {
  expect(['kind: Pod\nmetadata:\n  name: "a"\n  namespace: b', 'a: b'].map(objectIn)).toEqual(['Pod b a', '']);
});

test('after saving, the editor says whether the file is written, and whether it is still to be applied', () => {
  const { notSaved, saved, savedDraft } = editorWords.en;
  const notices = [
    aboutSaving('a', undefined, 'en'),
    aboutSaving('/tmp/kubectl-edit-a', undefined, 'en'),
    aboutSaving('a', 'full', 'en'),
  ];
  expect(notices).toEqual([saved, savedDraft, notSaved('full')]);
});
