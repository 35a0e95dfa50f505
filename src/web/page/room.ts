/** A follower's connection to the speaker, and the line at the top of the page that says where the speaker is. */
import { type FollowerReport, roomIsFull, type SpeakerPosition } from '../../tutor/present/room.ts';
import type { PageText } from '../../tutor/text/page.ts';
import type { ToWorker } from '../messages.ts';
import { button, element } from './element.ts';
import { preference, setPreference } from './preferences.ts';

export interface JoinedRoom {
  readonly element: HTMLElement;
  report(report: FollowerReport): void;
  setFollowing(isFollowing: boolean): void;
  /** Call when the language has changed. */
  draw(): void;
}

/** Waits are random, so that a whole room does not reconnect at once. */
const retryMs = () => 1_000 + 3_000 * Math.random();

export function joinRoom(words: () => PageText, send: (message: ToWorker) => void): JoinedRoom {
  const status = element('span', { id: 'room', role: 'status' });
  const address = new URL(`room?seat=${seatName()}`, location.href.replace(/^http/, 'ws'));
  let socket: WebSocket | undefined;
  let speaker: SpeakerPosition | undefined;
  let lastReport: FollowerReport | undefined;
  let isFollowing = true;
  let isFull = false;

  const catchUp = () => {
    const created = button(words().catchUp, () => send({ type: 'catchUp' }));
    created.className = 'catch-up';
    // The terminal keeps the focus.
    created.addEventListener('mousedown', (event) => event.preventDefault());
    return created;
  };
  const content = (): (Node | string)[] => {
    if (!speaker) return [isFull ? words().roomFull : words().connecting];
    if (speaker.isOver) return [element('a', { href: 'take-home.html', target: '_blank' }, words().takeHome)];
    const place = [speaker.step + 1, speaker.stepCount] as const;
    return isFollowing ? [words().following(...place)] : [words().speakerAt(...place), catchUp()];
  };
  const draw = () => status.replaceChildren(...content());
  const sendReport = () => {
    if (lastReport && socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(lastReport));
  };
  const connect = () => {
    socket = new WebSocket(address);
    socket.onmessage = ({ data }) => {
      const place: SpeakerPosition = JSON.parse(data);
      speaker = place;
      send({ type: 'speaker', place });
      // The speaker may have come back to this step, or started again.
      if (lastReport?.step === place.step) sendReport();
      draw();
    };
    socket.onclose = ({ code }) => {
      if (speaker?.isOver) return;
      speaker = undefined;
      isFull = code === roomIsFull;
      draw();
      setTimeout(connect, retryMs() * (isFull ? 10 : 1));
    };
  };
  connect();
  draw();
  return {
    element: status,
    draw,
    report(report) {
      lastReport = report;
      sendReport();
    },
    setFollowing(now) {
      isFollowing = now;
      draw();
    },
  };
}

/** A random name, so that a follower who reloads the page or opens a second tab counts once. */
function seatName(): string {
  const name = preference('seat') ?? crypto.getRandomValues(new Uint32Array(3)).join('-');
  setPreference('seat', name);
  return name;
}
