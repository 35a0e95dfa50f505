/** Sets up a tutor whose clusters the user's own kubectl can reach. Loaded after the first frame, because it imports the whole simulation. */

import { type SetUpTutor, setUpTutor, type TutorOpening, type TutorSettings } from '../../ui/tutor/app/set-up.ts';
import { attachOwnKubectl } from './own-kubectl.ts';

export function setUpAttachedTutor(settings: TutorSettings, opening: TutorOpening): Promise<SetUpTutor> {
  return setUpTutor({ ...settings, attach: attachOwnKubectl }, opening);
}
