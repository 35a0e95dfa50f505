/** The connection of a follower, or of a speaker who projects from the browser, to the room in `src/host/serve/page/room.ts`. */

import type { OpenedLessons } from '../../../lessons/format/load/open-lessons.ts';
import { planOfId } from '../../../lessons/incidents/plan.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { textFor } from '../../tutor/app/text/text.ts';
import { Follower } from '../../tutor/modes/talk/room/follow.ts';
import {
  changeBetween,
  nameOfSeat,
  type Room,
  roomIsFull,
  type SpeakerMessage,
  type SpeakerPosition,
  type Tally,
} from '../../tutor/modes/talk/room/room.ts';
import type { Remote } from '../../tutor/modes/workspaces/remote.ts';
import type { RoomBanner, Verdict } from '../frame/frame.ts';
import { inlineOf } from '../frame/rich.ts';
import { type PageWords, pageWords } from '../words/page-words.ts';
import { isSitePublic, onMessage, show, site } from './scope.ts';

const reportEveryMs = 200;

/** @param isWatching  the follower begins with the speaker's beat, as on a phone, instead of their own cluster */
export function followSpeaker(
  remote: Remote,
  lessonOf: OpenedLessons['lessonOf'],
  seat: string,
  isWatching: boolean,
): Follower {
  const follower = new Follower(remote, lessonOf, isWatching);
  let speaker: SpeakerPosition | undefined;
  let isFull = false;
  let reported = '';
  const send = connect<SpeakerMessage>(
    `seat=${seat}`,
    (message) => {
      // The speaker may have come back to this step, or started again.
      if (message.step !== speaker?.step) reported = '';
      speaker = message;
      void follower.hear(message);
    },
    (code) => {
      if (!speaker?.isOver) speaker = undefined;
      isFull = code === roomIsFull;
    },
  );
  onMessage('catchUp', () => void follower.catchUp());
  setInterval(() => {
    const words = pageWords[remote.language()];
    const report = speaker && follower.report();
    if (report && JSON.stringify(report) !== reported) send(report);
    reported = JSON.stringify(report);
    if (speaker && planOfId(speaker.lesson))
      return show({ room: { text: textFor(remote.language()).incident.room.you(nameOfSeat(seat)) } });
    show({ room: speaker ? bannerOf(speaker, follower, words) : { text: isFull ? words.roomFull : words.connecting } });
  }, reportEveryMs);
  return follower;
}

function bannerOf({ isOver, step, stepCount }: SpeakerPosition, follower: Follower, words: PageWords): RoomBanner {
  if (isOver) return { text: '', offers: 'takeHome' };
  if (follower.watched()) return { text: words.following(step + 1, stepCount), offers: 'ownCluster' };
  const verdict = verdictOf(follower, words);
  return follower.isFollowing()
    ? { text: words.following(step + 1, stepCount), offers: 'watch', verdict }
    : { text: words.speakerAt(step + 1, stepCount), offers: 'catchUp', verdict };
}

function verdictOf(follower: Follower, { vote }: PageWords): Verdict | undefined {
  const { answer, isRight } = follower.voteResult() ?? {};
  if (answer === undefined) return undefined;
  const own = isRight === undefined ? '' : isRight ? `✓ ${vote.right} ` : `✗ ${vote.wrong} `;
  const tone = isRight === undefined ? 'hint' : isRight ? 'right' : 'wrong';
  return { tone, text: inlineOf(`**${own}${vote.answer}** ${answer}`) };
}

/** The room answers each position with the count for it. */
export function leadRoom(key: string, language: Language): Room {
  const empty: Tally = { followers: 0, solved: 0, guesses: [] };
  let current = '';
  /** The inputs that the room has got on this connection. */
  let sent: readonly string[] = [];
  let counted = { of: '', tally: empty };
  const send = connect<typeof counted>(
    `speaker=${encodeURIComponent(key)}`,
    (answer) => {
      counted = answer;
      show({ room: undefined });
    },
    () => {
      sent = [];
      show({ room: { text: pageWords[language].roomLost } });
    },
  );
  return {
    address: site.href,
    isPublic: isSitePublic,
    moveTo(place, optionCount, inputs = []) {
      current = `${place.lesson}/${place.step}`;
      if (send({ place, optionCount, inputs: changeBetween(sent, inputs) })) sent = inputs;
    },
    tally: () => (counted.of === current ? counted.tally : { ...empty, followers: counted.tally.followers }),
  };
}

/** Connects again whenever the connection is lost. @returns a function that sends a message if it is open, and tells whether it did */
function connect<Message>(query: string, onText: (message: Message) => void, onClose: (code: number) => void) {
  let socket: WebSocket;
  const open = () => {
    socket = new WebSocket(`${site.href.replace(/^http/, 'ws')}room?${query}`);
    socket.onmessage = ({ data }) => onText(JSON.parse(data));
    socket.onclose = ({ code }) => {
      onClose(code);
      // The wait is random, so that a whole room does not reconnect at once.
      setTimeout(open, (1_000 + 3_000 * Math.random()) * (code === roomIsFull ? 10 : 1));
    };
  };
  open();
  return (message: object) => {
    const isOpen = socket.readyState === WebSocket.OPEN;
    if (isOpen) socket.send(JSON.stringify(message));
    return isOpen;
  };
}
