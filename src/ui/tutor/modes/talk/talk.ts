/** The options of a talk of one or more lessons, and the parts of the tutor that it uses. `talk.machine.ts` says how a talk goes. */
import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { Watch } from '../lesson/open/lesson-reload.ts';
import type { Workspaces } from '../workspaces/workspaces.ts';
import type { LinkSlide } from './big-screen/big-screen-state.ts';
import type { SavedTalk } from './player/saved-talk.ts';
import type { Room } from './room/room.ts';
import type { TalkActor } from './talk.machine.ts';

export interface Talk {
  /** Lesson ids in order. */
  readonly lessons: readonly string[];
  /** Length of the talk in minutes. */
  readonly minutes?: number | undefined;
  /** URL for the last slide (default: that of this program). */
  readonly link?: string | undefined;
  /** Name and contact for the first and the last slide, as plain text. */
  readonly speaker?: string | undefined;
  /** The browsers of the audience. */
  readonly room?: Room | undefined;
  /** Covers the screen until the first lesson is ready (default: black). */
  readonly firstSlide?: LinkSlide | undefined;
  /** What to tell the speaker first. */
  readonly notice?: string | undefined;
  /** Go on without keys, with time to read. */
  readonly isAuto: boolean;
  /** Also finds lessons outside the talk, which the speaker may open from the list. */
  readonly lessonOf: (id: string) => WrittenLesson | undefined;
  /** For `--watch`. After a change, `lessonOf` gives the new version. */
  readonly watch?: Watch;
  /** Directory of the progress file, where `notes` reads. */
  readonly directory: string;
  /** Real time in epoch milliseconds. */
  readonly now: () => number;
  /** An interrupted talk to continue. */
  readonly resumed?: SavedTalk | undefined;
  /** The beat of the first lesson that is opened at which the talk begins (default 0). */
  readonly firstBeat?: number | undefined;
  /** This talk must not replace the file of an interrupted one: it begins where a link says, or that file does not open because of our bug. */
  readonly isUnsaved?: boolean;
}

export interface TalkParts {
  readonly platform: TutorPlatform;
  readonly workspaces: Workspaces;
  /** @returns the id of the incident for the encore */
  nextIncident(): string;
  /** @returns the talk's machine, which the tutor's machine invokes */
  actor(): TalkActor | undefined;
  /** @returns the height of the output's pane, and how many rows of the last command's output are above it unless it is scrolled */
  overflow(): { readonly height: number; readonly above: number } | undefined;
}
