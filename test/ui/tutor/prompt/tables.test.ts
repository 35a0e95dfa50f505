import { expect, test } from 'vitest';
import { askedColumns } from '../../../../src/ui/tutor/prompt/shell/asked-columns.ts';
import { isTableRow, startOfSentence } from '../../../../src/ui/tutor/prompt/tables.ts';

test.each([
  ['NAME  READY  AGE', true, 0],
  ['NAME  READY', false, 0],
  ['a sentence with single spaces', false, 0],
  ['+----+', true, 0],
  ['  | id |', true, 0],
  ['web  Normal  Pulled image', true, 0],
  ['web  Normal  Pulled the image', false, 13],
  ['漢字  Pulled the image', false, 6],
  ['  └─ web  1/1  Running', false, 5],
  ['✓ ready', false, 2],
])('%j is a table row: %s, and its sentence begins at %i', (line, isRow, start) => {
  expect([isTableRow(line), startOfSentence(line)]).toEqual([isRow, start]);
});

const pods = 'NAMESPACE,NAME,READY,RESTARTS,AGE,IP,NOMINATED NODE';

test.each([
  ['kubectl get pods', pods, ''],
  ['kubectl get pods -A', pods, 'NAMESPACE'],
  ['kubectl get pods --all-namespaces=false', pods, ''],
  ['kubectl get pods -o wide', pods, 'IP'],
  ['kubectl get nodes -owide', 'NAME,AGE,VERSION,INTERNAL-IP', 'INTERNAL-IP'],
  ['kubectl get x -o wide', 'AGE,IP', 'IP'],
  ['kubectl get events -o wide', 'LAST SEEN,SOURCE,MESSAGE,COUNT', 'SOURCE,COUNT'],
  ['kubectl get pods -o custom-columns=A:.a,B:.b', 'A,B', 'A,B'],
  ['ps -o pid,comm', 'PID,COMMAND', 'PID,COMMAND'],
  ['', 'NAME,LABELS', 'LABELS'],
  ['kubectl get pods -L "example.com/tier,app"', 'NAME,TIER,APP', 'TIER,APP'],
  ["kubectl get pods --sort-by='.status.containerStatuses[0].restartCount'", pods, 'RESTARTS'],
  ['kubectl get pods --field-selector status.podIP!=1,spec.image=x', pods, 'IP'],
  ['kubectl get pods --sort-by=.metadata.creationTimestamp', pods, 'AGE'],
])('%j asks for some of the columns %s: %j', (command, head, asked) => {
  const names = head.split(',');
  const columns = askedColumns(command, names, (column) => /^(NOMINATED NODE|IP)$/.test(names[column]!));
  expect(columns.map((column) => names[column]).join()).toBe(asked);
});

test('-o wide asks for a column that is usually empty once it has a value', () => {
  expect(askedColumns('kubectl get pods -o wide', ['AGE', 'NOMINATED NODE'], () => false)).toEqual([1]);
});
