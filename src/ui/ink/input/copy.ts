/** Copies the content in view to the clipboard. Nothing is ever copied automatically. */

import { formatMoment } from '../../tutor/format-time.ts';
import { withoutColours } from '../../tutor/line.ts';
import type { Session } from '../../tutor/session.ts';
import { copyLimit } from '../../tutor/shell/shell-pane.ts';
import { markedPart } from '../parts/map.ts';
import { openTab } from '../parts/xray/open-tab.ts';
import type { Scene } from '../scene.ts';
import { copySequence } from './clipboard.ts';

/** Maximum number of trace rows to copy. */
const traceRows = 500;

/** @param write  writes directly to the terminal, outside the frame */
export function copyInSight(session: Session, scene: Scene, write: (sequence: string) => void) {
  const { copied, nothing, refused, tooLong } = scene.text.copy;
  const what = textInSight(scene);
  if (what === '') return session.say(nothing);
  if (!session.options.platform.canCopy) return session.say(refused);
  const sequence = copySequence(what);
  if (sequence === undefined) return session.say(tooLong(Math.floor(copyLimit / 1_000)));
  write(sequence);
  const lines = what.trimEnd().split('\n');
  session.say(copied(lines.length === 1 ? `«${lines[0] ?? ''}»` : lines.length));
}

export function textInSight(scene: Scene): string {
  if (scene.overlay === 'map') return markedPart(scene);
  if (scene.overlay === 'xray')
    return `${withoutColours((openTab(scene)?.tab.lines ?? []).join('\n')).trimEnd()}\n`.trimStart();
  if (scene.overlay === 'trace')
    return scene.cluster
      .trace(traceRows)
      .map(({ atUs, from, to, what }) => `${formatMoment(atUs)}\t${from}\t${to}\t${what}\n`)
      .join('');
  return (scene.lesson?.isFinished && scene.lesson.result) || (scene.terminal?.lastOutput ?? '');
}
