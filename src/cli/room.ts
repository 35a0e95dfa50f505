/** `learn --present --room`: serves the page to the audience, with the room and the lessons to take home. */
import type { Lesson } from '../lessons/lesson.ts';
import { type Listening, servePage } from '../serve/page/page-server.ts';
import { openRoom } from '../serve/page/room.ts';
import { createSite } from '../serve/page/site.ts';
import { createSiteImages, imagePath } from '../serve/page/site-images.ts';
import type { Room } from '../tutor/present/room.ts';
import { invitationTo } from '../tutor/present/room-stage.ts';
import type { LinkSlide } from '../tutor/state.ts';
import { type Language, textFor } from '../tutor/text/language.ts';
import { composeLastSlide } from '../ui/parts/last-slide.ts';
import type { CommandContext } from './command.ts';
import { themeFor } from './commands/tutor.ts';
import { takeHomePage } from './take-home.ts';

export interface RoomOptions {
  readonly listening: Listening;
  readonly language: Language;
  /** The lessons of the talk. */
  readonly presented: readonly Lesson[];
  /** All lessons, if they are not just the built-in ones. */
  readonly lessons: readonly Lesson[] | undefined;
}

export interface StartedRoom {
  readonly room: Room;
  /** For the last slide. */
  readonly link: string;
  readonly invitation: LinkSlide;
  /** Draws the invitation, for the time in which the tutor loads. */
  readonly draw: (width: number, height: number) => string[];
}

const takeHomePath = 'take-home.html';

/** @returns an error message if it cannot be opened */
export async function startRoom(
  { listening, language, presented, lessons }: RoomOptions,
  { environment, platform, stdout }: CommandContext,
): Promise<StartedRoom | string> {
  const site = new Map(createSite(platform.files, { language, lessons, hasRoom: true }));
  // Only those of the talk, so that the audience cannot keep the speaker's machine busy.
  const images = createSiteImages(presented, 1);
  const served = await servePage(site, listening, images);
  if (typeof served === 'string') return served;
  for (const lesson of presented) void images.get(imagePath(lesson));
  const room = openRoom(served);
  const { present } = textFor(language);
  stdout.write(`${served.address}\n${served.isPublic ? present.roomIsPublic : present.roomIsLocal}\n`);
  // If a lesson cannot be played, the talk says so when it opens that lesson.
  takeHomePage({ lessons: presented, language, site: served.address }).then(
    (page) => site.set(takeHomePath, page),
    () => {},
  );
  const invitation = invitationTo(room);
  return {
    room,
    link: served.address + takeHomePath,
    invitation,
    draw: (width, height) => [
      ...composeLastSlide(invitation, width, height - 1, themeFor(environment), textFor(language)),
      textFor(language).lesson.preparing,
    ],
  };
}
