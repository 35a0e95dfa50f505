/** Combines the handlers of all actions in the keymap; each file beside this one has those of one subject. */

import type { Session } from '../../tutor/session.ts';
import type { ActionId } from '../input/keymap.ts';
import { attachActions } from './attach.ts';
import { clockActions } from './clock.ts';
import { copyActions } from './copy.ts';
import { examActions } from './exam.ts';
import { findActions } from './find.ts';
import { learningActions } from './learning.ts';
import { lessonActions } from './lesson.ts';
import { mapActions } from './map.ts';
import { menuActions } from './menu.ts';
import { placeActions } from './places.ts';
import { presentActions } from './present.ts';
import { timelineActions } from './timeline.ts';
import { whyActions } from './why.ts';
import { xrayActions } from './xray.ts';

/** @param key  the pressed key, as named in the keymap */
export type Action = (key: string) => void;
export type Actions = Readonly<Record<ActionId, Action>>;

/** @param write  writes directly to the terminal, outside the frame */
export function createActions(session: Session, write: (sequence: string) => void): Actions {
  const actions: Actions = {
    ...attachActions(session),
    ...clockActions(session),
    ...copyActions(session, write),
    ...examActions(session),
    ...findActions(session, (action, key) => actions[action](key)),
    ...learningActions(session),
    ...lessonActions(session),
    ...menuActions(session),
    ...mapActions(session),
    ...placeActions(session),
    ...presentActions(session),
    ...timelineActions(session),
    ...xrayActions(session),
    ...whyActions(session, () => actions.timeline('t')),
  };
  return actions;
}
