/** Carries out the actions of the site around the tutor, and passes all others to the tutor's dispatcher. */

import type { Language } from '../../../sim/lib/language.ts';
import type { Dispatcher } from '../../tutor/app/input/dispatcher.ts';
import type { TutorOptions } from '../../tutor/app/options.ts';
import type { AppChannel } from '../../tutor/app/views/view-model.ts';
import type { Follower } from '../../tutor/modes/talk/room/follow.ts';
import type { Website } from '../../tutor/modes/website/website.ts';
import type { WelcomeWebsite } from '../../tutor/modes/website/welcome-website.ts';
import type { PageAction } from '../frame/controls.ts';
import { commandToConfirm } from '../screens/confirmation.ts';
import type { Link } from '../site/link.ts';
import { send } from './scope.ts';

export interface Site {
  readonly tutor: AppChannel;
  readonly website: WelcomeWebsite | undefined;
  options(): TutorOptions;
  readonly dispatcher: Dispatcher;
  /** @returns undefined outside a room */
  follower(): Follower | undefined;
  open(link: Link): void;
}

/** Resolves when the frame can show the action's effect. */
export async function performOnPage(action: PageAction, site: Site): Promise<void> {
  const { dispatcher, tutor } = site;
  const changeWebsite = (change: (website: Website) => unknown) =>
    site.website?.open().then(change).then(tutor.onChange);
  dispatcher.dismissMessage();
  if (action.kind !== 'field' && action.kind !== 'submit' && action.kind !== 'close') leaveField(tutor);
  const asked = commandToConfirm(tutor.state);
  if (asked && action.kind === 'command') tutor.send({ type: 'confirmation.dropped' });
  if (action.kind === 'confirm') {
    if (asked) tutor.give(asked);
  } else if (action.kind === 'open') site.open(action.link);
  else if (action.kind === 'flip') await changeWebsite((website) => website.flip(action.id, action.isOn));
  // Without etcd, kubectl waits for a long time.
  else if (action.kind === 'deletePod') void changeWebsite((website) => website.deletePod());
  else if (action.kind === 'guess') site.follower()?.vote(action.option);
  else if (action.kind === 'watch') site.follower()?.watch(action.isWatching);
  else if (action.kind === 'endTalk') void endTalk(site.options(), tutor.state.language);
  else dispatcher.perform(action);
}

/** An action outside the open text field takes the focus from it. */
function leaveField(tutor: AppChannel): void {
  const { asking } = tutor.state.find;
  if (asking?.kind === 'palette') tutor.send({ type: 'window.closed' });
  if (asking) tutor.send({ type: 'inputLine.closed' });
}

/** The next talk then begins at its first beat. */
async function endTalk({ platform, talk }: TutorOptions, lang: Language): Promise<void> {
  const { forgetTalk } = await import('../../tutor/modes/talk/player/saved-talk.ts');
  if (talk && talk.firstBeat === undefined) forgetTalk(platform.files, talk.directory);
  send({ type: 'reopen', link: { view: 'lessons', path: 'present', lang } });
}
