/** `learn --present --room`: serves the page to the audience, with the room and the lessons to take home. */
import type { Lesson } from '../lessons/lesson.ts';
import { type Listening, servePage } from '../serve/page/page-server.ts';
import { openRoom } from '../serve/page/room.ts';
import { createSite } from '../serve/page/site.ts';
import type { Room } from '../tutor/present/room.ts';
import { type Language, textFor } from '../tutor/text/language.ts';
import type { CommandContext } from './command.ts';
import { exportLessons } from './export/export.ts';

export interface RoomOptions {
  readonly listening: Listening;
  readonly language: Language;
  /** The lessons of the talk. */
  readonly presented: readonly Lesson[];
  /** All lessons, if they are not just the built-in ones. */
  readonly lessons: readonly Lesson[] | undefined;
}

const takeHomePath = 'take-home.html';

/** @returns the room and the link for the last slide, or an error message */
export async function startRoom(
  { listening, language, presented, lessons }: RoomOptions,
  { platform, stdout }: CommandContext,
): Promise<{ readonly room: Room; readonly link: string } | string> {
  const site = new Map(createSite(platform.files, { language, lessons, hasRoom: true }));
  const served = await servePage(site, listening);
  if (typeof served === 'string') return served;
  const room = openRoom(served);
  const { present } = textFor(language);
  stdout.write(`${served.address}\n${served.isPublic ? present.roomIsPublic : present.roomIsLocal}\n`);
  // Before the talk, because playing the lessons would stall its screen.
  site.set(takeHomePath, (await exportLessons(presented, language, 'html', served.address)).text);
  return { room, link: served.address + takeHomePath };
}
