import type { Action } from '../../tutor/input/action.ts';
import type { Tutor } from '../../tutor/tutor.ts';

/** Does what a click means. Keys are left to the view, which has its own. */
export function followClick(tutor: Tutor, click: Exclude<Action, { kind: 'key' }>): void {
  if (click.kind === 'command') tutor.give(click.command, click.how, click.argument);
  else if (click.kind === 'lesson') tutor.begin(click.id);
  else {
    tutor.send({ type: 'overlay.closeAll' });
    if (!tutor.shell) tutor.begin(undefined);
    tutor.shell?.submit(click.line);
  }
}
