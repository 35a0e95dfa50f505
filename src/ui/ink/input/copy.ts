/** Copies the content in view to the clipboard. Nothing is ever copied automatically. */

import { markedPart } from '../../tutor/cluster/marked-part.ts';
import { formatMoment } from '../../tutor/format-time.ts';
import { withoutColours } from '../../tutor/line.ts';
import { copyLimit } from '../../tutor/shell/shell-pane.ts';
import type { Tutor } from '../../tutor/tutor.ts';
import { openTab } from '../parts/xray/open-tab.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { copySequence } from './clipboard.ts';

/** Maximum number of trace rows to copy. */
const traceRows = 500;

/** @param write  writes directly to the terminal, outside the frame */
export function copyInSight(tutor: Tutor, model: TerminalModel, write: (sequence: string) => void) {
  const { copied, nothing, refused, tooLong } = model.text.copy;
  const what = textInSight(model);
  if (what === '') return tutor.say(nothing);
  if (!tutor.options.platform.canCopy) return tutor.say(refused);
  const sequence = copySequence(what);
  if (sequence === undefined) return tutor.say(tooLong(Math.floor(copyLimit / 1_000)));
  write(sequence);
  const lines = what.trimEnd().split('\n');
  tutor.say(copied(lines.length === 1 ? `«${lines[0] ?? ''}»` : lines.length));
}

export function textInSight(model: TerminalModel): string {
  if (model.overlay === 'map') return markedPart(model);
  if (model.overlay === 'xray')
    return `${withoutColours((openTab(model)?.tab.lines ?? []).join('\n')).trimEnd()}\n`.trimStart();
  if (model.overlay === 'trace')
    return model.cluster
      .trace(traceRows)
      .map(({ atUs, from, to, what }) => `${formatMoment(atUs)}\t${from}\t${to}\t${what}\n`)
      .join('');
  return (model.lesson?.isFinished && model.lesson.result) || (model.terminal?.lastOutput ?? '');
}
