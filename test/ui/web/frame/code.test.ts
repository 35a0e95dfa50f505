/** What a tap on the code in a lesson's text does, and how events in the output are split. */
import { expect, test } from 'vitest';
import type { Use } from '../../../../src/ui/web/frame/code.ts';
import { withEventRows } from '../../../../src/ui/web/frame/event-rows.ts';
import { inlineOf, type Rich, richOf, textOf } from '../../../../src/ui/web/frame/rich.ts';
import { findLines } from '../../../../src/ui/web/view/editor/pattern.ts';

function usesIn(nodes: readonly Rich[]): Use[] {
  return nodes.flatMap((node) =>
    typeof node === 'object' && 'tag' in node ? (node.use ?? usesIn(node.children)) : [],
  );
}

test.each<[string, Use | undefined]>([
  ['nano web.yaml', { kind: 'open', path: 'web.yaml', mayCreate: true }],
  ['menu.yaml', { kind: 'open', path: 'menu.yaml', mayCreate: false }],
  ['kubectl edit deployment web', { kind: 'run', line: 'kubectl edit deployment web' }],
  ['kubectl delete pod db', { kind: 'type', line: 'kubectl delete pod db' }],
  ['kubectl edit pod NAME', { kind: 'type', line: 'kubectl edit pod NAME' }],
  ['fault heal power MACHINE', { kind: 'type', line: 'fault heal power MACHINE' }],
  ['learn first-rollout', { kind: 'lesson', id: 'first-rollout' }],
  ['learn etcd --present', undefined],
  ['nano FILE', undefined],
  ['restartPolicy: Always', undefined],
  ['kubectl', undefined],
])('`%s` in a sentence', (code, use) => {
  expect(usesIn(richOf(`Use \`${code}\`.`))[0]).toEqual(use);
});

test('the docs, links and the labels of buttons have nothing to tap', () => {
  const code = '`nano web.yaml`';
  const texts = [richOf(code, { resolve: String }), richOf(`[${code}](https://example.org)`), inlineOf(code)];
  expect(texts.flatMap(usesIn)).toEqual([]);
});

test.each([
  ['As in `cache.yaml`: type `nano web.yaml`.', 'kind: Pod', 'web.yaml'],
  ['Add it to `web.yaml`.', 'env: []', 'web.yaml'],
  ['This is `cache.yaml`:', 'kind: Pod', undefined],
])('the file for the pattern after "%s"', (sentence, text, path) => {
  expect(usesIn(richOf(`${sentence}\n\n\`\`\`yaml\n${text}\n\`\`\``)).at(-1)).toEqual({ kind: 'pattern', text, path });
});

test('a pattern keeps its text when its comments are set apart', () => {
  const text = 'spec:   # what you want\n\n  - name: "a # b"';
  expect(textOf(richOf(`\`\`\`yaml\n${text}\n\`\`\``))).toBe(text);
});

test('lines that a step quotes are found in its file, but a whole manifest only with its indentation', () => {
  const file = 'kind: Pod\nspec:\n  a: 1\n  b: 2\n';
  expect(findLines(file, 'a: 1   # one\nb: 2')).toBe('kind: Pod\nspec:\n  a: 1'.length);
  expect(findLines(file, 'a: 1\nb: 3')).toBeUndefined();
  expect(findLines(file, 'kind: Pod\nspec:\na: 1')).toBeUndefined();
});

test.each([
  ['  Warning  Failed     12s (x2 over 30s)  kubelet            ', 'Error:  ErrImagePull'],
  ['  Normal  Scheduled  0s    default-scheduler  ', 'Successfully assigned default/web to node-2'],
  ['43s         Normal   RegisteredNode   node/cp-1     ', 'Node cp-1 event: Registered'],
  ['shop   3s (x4 over 1m)   Warning   BackOff   Pod/web   ', 'Back-off pulling image'],
])('the message of an event is split from %j', (columns, message) => {
  expect(withEventRows(`a\nb\n${columns}${message}`)).toEqual(['a\nb', { columns, message }]);
});

test('other tables stay whole', () => {
  const wide = '43s   Normal   Started   pod/web      kubelet   Started   43s   1   web.18868fcaf8cf4f80';
  const text = `NAME   READY   STATUS\nweb    1/1     Running\n${wide}`;
  expect(withEventRows(text)).toEqual([text]);
});
