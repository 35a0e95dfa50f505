/** Serves the page for a talk: to the audience with `--room`, with the lessons to take home, and to the speaker with `--browser`. */

import type { WrittenLesson } from '../../lessons/format/lesson/lesson.ts';
import { hasOwnNotes, withoutOwnNotes } from '../../lessons/format/lesson/speaker-notes.ts';
import { bodyName, lessonAssets } from '../../lessons/format/load/build-output.ts';
import type { Language } from '../../sim/lib/language.ts';
import { composeLastSlide } from '../../ui/ink/parts/last-slide.ts';
import { textFor } from '../../ui/tutor/app/text/text.ts';
import type { LinkSlide } from '../../ui/tutor/modes/talk/big-screen/big-screen-state.ts';
import { invitationTo } from '../../ui/tutor/modes/talk/room/room-link.ts';
import { addressOf, type Link } from '../../ui/web/site/link.ts';
import { speakerFilesPath } from '../../ui/web/site/speaker-files.ts';
import { type Listening, type PageServer, servePage } from '../serve/page/page-server.ts';
import { openRoom, type ServedRoom } from '../serve/page/room.ts';
import { createSite } from '../serve/page/site.ts';
import { createSiteSnapshots, snapshotPath } from '../serve/page/site-snapshots.ts';
import { type CommandContext, complain, exitStatus } from './command.ts';
import { themeFor } from './commands/tutor.ts';
import { isOwnComputer } from './listening.ts';
import { takeHomePage } from './take-home.ts';
import { waitForEnd } from './wait-for-end.ts';

export interface RoomOptions {
  readonly listening: Listening;
  readonly language: Language;
  /** The lessons of the talk. */
  readonly presented: readonly WrittenLesson[];
  /** All lessons, if they are not just the built-in ones. */
  readonly lessons: readonly WrittenLesson[] | undefined;
}

export interface StartedRoom {
  readonly room: ServedRoom;
  readonly served: PageServer;
  /** For the last slide. */
  readonly link: string;
  readonly invitation: LinkSlide;
  /** Draws the invitation, for the time in which the tutor loads. */
  readonly draw: (width: number, height: number) => string[];
}

const takeHomePath = 'take-home.html';

/** @returns an error message if it cannot listen */
async function serveTalk(
  { listening, language, presented, lessons }: RoomOptions,
  hasRoom: boolean,
  context: CommandContext,
) {
  const { platform } = context;
  const isPrivate = !hasRoom && isOwnComputer(listening.host);
  const shown = isPrivate ? lessons : lessons?.map(withoutOwnNotes);
  if (!isPrivate && !hasRoom && presented.some(hasOwnNotes))
    complain(context, textFor(language).learning.demoFiles.notesNeedRoom, exitStatus.good);
  const site = new Map(
    await createSite(platform.files, { language, lesson: presented[0]?.id, lessons: shown, hasRoom }),
  );
  // Only those of the talk, so that the audience cannot keep the speaker's machine busy.
  const snapshots = createSiteSnapshots(presented, 1);
  const served = await servePage(site, listening, snapshots);
  if (typeof served === 'string') return served;
  for (const lesson of presented) void snapshots.get(snapshotPath(lesson));
  return { site, served };
}

function filesWithNotes(lessons: readonly WrittenLesson[]): Record<string, string | undefined> {
  const noted = lessons.filter(hasOwnNotes);
  const assets = lessonAssets(noted);
  return Object.fromEntries(noted.map(({ id }) => [bodyName(id), assets[bodyName(id)]]));
}

/** @returns whole lines; empty if the server has one address */
function otherAddressesOf({ otherAddresses }: PageServer, language: Language): string {
  const list = otherAddresses.map((address) => `  ${address}\n`).join('');
  return list && `${textFor(language).present.otherAddresses}\n${list}`;
}

/** Serves the talk until Ctrl-C. @returns the exit status */
export async function presentInBrowser(
  options: RoomOptions,
  talk: Link,
  hasRoom: boolean,
  context: CommandContext,
): Promise<number> {
  const { ended } = waitForEnd(false);
  const opened = await (hasRoom ? startRoom(options, context) : serveTalk(options, false, context));
  if (typeof opened === 'string') return complain(context, opened, exitStatus.failed);
  const { link, room } = 'room' in opened ? opened : {};
  const at = (place: Link) => opened.served.address + addressOf({ ...place, lang: options.language });
  const { inBrowser } = textFor(options.language).present;
  context.stdout.write(inBrowser(at({ ...talk, link: talk.link ?? link, key: room?.key }), at({ view: 'notes' })));
  await ended;
  room?.close();
  opened.served.close();
  return exitStatus.good;
}

/** @returns an error message if it cannot be opened */
export async function startRoom(options: RoomOptions, context: CommandContext): Promise<StartedRoom | string> {
  const { language, presented } = options;
  const { environment, stdout } = context;
  const opened = await serveTalk(options, true, context);
  if (typeof opened === 'string') return opened;
  const { served, site } = opened;
  const room = openRoom(served);
  site.set(speakerFilesPath(room.key), JSON.stringify(filesWithNotes(options.lessons ?? [])));
  const { present } = textFor(language);
  stdout.write(
    `${served.address}\n${otherAddressesOf(served, language)}${served.isPublic ? present.roomIsPublic : present.roomIsLocal}\n`,
  );
  // If a lesson cannot be played, the talk says so when it opens that lesson.
  takeHomePage({ lessons: presented, language, site: served.address }).then(
    (page) => site.set(takeHomePath, page),
    () => {},
  );
  const invitation = invitationTo(room);
  return {
    room,
    served,
    link: served.address + takeHomePath,
    invitation,
    draw: (width, height) => [
      ...composeLastSlide(invitation, width, height - 1, themeFor(environment), textFor(language)),
      textFor(language).lesson.preparing,
    ],
  };
}
