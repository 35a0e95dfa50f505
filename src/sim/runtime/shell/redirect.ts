/** Redirections: `< file`, `2>&1`, `<<< text`. */

import { complain } from './complain.ts';
import { isConnection, openConnection } from './connection-file.ts';
import { expandText } from './expand.ts';
import { stat } from './files.ts';
import { openFile, partnerOf } from './streams.ts';
import type { RedirectionNode } from './syntax/tree.ts';
import type { Files, Run, Stream, Task, Wait, Words } from './task.ts';
import { getValue, setVariable } from './values.ts';

/** Opens the files of a command. @returns false, after an error message, if one cannot be opened; undefined while it waits for the other end of a FIFO */
export function redirect(
  run: Run,
  frame: { saved: Files | undefined; readonly words: Words },
  redirections: readonly RedirectionNode[],
): boolean | undefined {
  const { task } = run;
  const { words } = frame;
  frame.saved ??= task.files;
  while (words.at < redirections.length) {
    const { operator, target, fd, fdVariable } = redirections[words.at]!;
    let wait: Wait | undefined;
    if (target.type === 'HereDoc') {
      const text = hereText(expandText(run, words, target.content), target.stripTabs);
      setFile(task, fd ?? 0, { k: 'text', text, at: 0 });
    } else {
      const text = expandText(run, words, target);
      const isInput = operator === '<' || operator === '<&' || operator === '<>' || operator === '<<<';
      const place = placeOf(run, fdVariable, fd ?? (isInput ? 0 : 1), text);
      if (operator === '<<<') setFile(task, place, { k: 'text', text: `${text}\n`, at: 0 });
      else if ((operator === '>&' || operator === '<&') && /^(\d+-?|-)$/.test(text)) {
        const from = Number.parseInt(text, 10);
        if (text !== '-' && task.files[from] === undefined) {
          complain(run, `${text}: Bad file descriptor`);
          return false;
        }
        setFile(task, place, text === '-' ? undefined : task.files[from]);
        if (/\d-$/.test(text)) setFile(task, from, undefined);
      } else {
        const opened = isConnection(run, text) ? connect(run, words, text) : openTarget(run, operator, text);
        if (opened === undefined) return words.connecting === undefined ? false : undefined;
        setFile(task, place, opened);
        if (operator.startsWith('&') || operator === '>&') setFile(task, 2, opened);
        wait = partnerOf(run, opened);
      }
    }
    if (words.memo.length > 0) words.memo = [];
    words.at++;
    if (wait === undefined) continue;
    task.wait = wait;
    return undefined;
  }
  return true;
}

function setFile(task: Task, place: number, stream: Stream | undefined): void {
  const files = [...task.files];
  files[place] = stream;
  task.files = files;
}

/** `{name}> file` uses the first free file descriptor from 10 on and stores its number in the variable; `{name}>&-` closes it. */
function placeOf(run: Run, variable: string | undefined, usual: number, target: string): number {
  if (variable === undefined) return usual;
  if (target === '-') return Number(getValue(run, variable) ?? usual);
  let place = 10;
  while (run.task.files[place] !== undefined) place++;
  setVariable(run, variable, String(place));
  return place;
}

function connect(run: Run, words: Words, path: string): Stream | undefined {
  const opened = openConnection(run, words, path);
  if (typeof opened !== 'string') return opened;
  complain(run, `connect: ${opened}`);
  complain(run, `${path}: ${opened}`);
  return undefined;
}

function openTarget(run: Run, operator: RedirectionNode['operator'], path: string): Stream | undefined {
  const how = operator === '<' ? 'read' : operator === '<>' ? 'both' : operator.endsWith('>>') ? 'append' : 'write';
  const isKept = operator === '>' && run.task.options.includes('C') && stat(run, path)?.kind === 'file';
  const opened = isKept ? 'File exists' : openFile(run, path, how);
  if (typeof opened !== 'string') return opened;
  complain(run, `can't ${how === 'read' ? 'open' : 'create'} ${path}: ${opened}`);
  return undefined;
}

function hereText(text: string, stripsTabs: boolean): string {
  return stripsTabs ? text.replace(/^\t+/gm, '') : text;
}
