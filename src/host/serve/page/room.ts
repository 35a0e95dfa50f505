/**
 * The room of a talk: a WebSocket for each follower. Followers get the speaker's place and may report a guess, a solved step and the links that they have found in an incident. Only numbers are
 * kept of what they send, so nothing that they write can reach a screen or another follower. A speaker who projects from a browser
 * has a WebSocket too, and proves it with the room's key.
 */

import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { type WebSocket, WebSocketServer } from 'ws';
import { planOfId } from '../../../lessons/incidents/plan.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import {
  changeBetween,
  type InputsChange,
  inputsAfter,
  nameOfSeat,
  type Room,
  roomIsFull,
  type SpeakerPosition,
} from '../../../ui/tutor/modes/talk/room/room.ts';
import type { PageServer } from './page-server.ts';
import { createRateLimit } from './rate-limit.ts';
import { createSeats, type Seat } from './seats.ts';

export const roomLimits = {
  followers: 500,
  messageBytes: 512,
  /** The speaker's messages have the output of a step and the inputs of the cluster. */
  speakerBytes: 16 * 1024 * 1024,
  /** For one connection. A browser sends a few per step. */
  messages: { burst: 20, perSecond: 5 },
  /** For one address, behind which the whole audience may be. */
  connections: { burst: 1_500, perSecond: 25 },
};
/** Phones go to sleep without closing their connections. */
const pingEveryMs = 30_000;
const policyViolation = 1008;

export interface ServedRoom extends Room {
  /** The secret with which a browser becomes the speaker. */
  readonly key: string;
  close(): void;
}

export function openRoom({ server, address, otherAddresses, isPublic }: PageServer): ServedRoom {
  const seats = createSeats<WebSocket>(roomLimits.followers, (socket) => socket.close(roomIsFull));
  const sockets = new WebSocketServer({ noServer: true, maxPayload: roomLimits.messageBytes });
  const speakers = new WebSocketServer({ noServer: true, maxPayload: roomLimits.speakerBytes });
  const connectionLimits = new Map<string, () => boolean>();
  const silent = new Set<WebSocket>();
  let speaker: SpeakerPosition | undefined;
  let placeText = '';
  let inputs: readonly string[] = [];
  let optionCount = 0;
  const stepKey = () => `${speaker?.lesson}/${speaker?.step}`;

  const isIncident = () => planOfId(speaker?.lesson ?? '') !== undefined;
  const finished = new Set<string>();

  const isOption = (value: unknown): value is number =>
    typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < optionCount;
  const takeReport = (seat: Seat, name: string, text: string) => {
    const { lesson, step, guess, isSolved, found } = parseObject(text);
    if (!speaker || lesson !== speaker.lesson || step !== speaker.step) return;
    if (isOption(guess)) seat.guesses.set(stepKey(), guess);
    if (isSolved === true) seat.solved.add(stepKey());
    if (!isIncident()) return;
    for (const link of Array.isArray(found) ? found.filter(isOption) : []) seat.found.add(link);
    if (isSolved === true && finished.size < roomLimits.followers) finished.add(nameOfSeat(name));
  };
  const welcome = (socket: WebSocket, name: string, from: string) => {
    // After an oversized or malformed frame, `ws` closes the connection itself.
    socket.on('error', () => {});
    const isAllowed = createRateLimit(roomLimits.messages);
    const admit = () => {
      if (isAllowed()) return true;
      socket.close(policyViolation);
      socket.terminate();
      return false;
    };
    const seat = seats.take(name, from, socket);
    socket.on('message', (data) => admit() && seat && takeReport(seat, name, String(data)));
    socket.on('ping', admit);
    socket.on('pong', () => admit() && silent.delete(socket));
    socket.on('close', () => seats.leave(name, socket));
    if (!seat) socket.close(roomIsFull);
    else if (speaker) socket.send(JSON.stringify({ ...speaker, inputs: changeBetween([], inputs) }));
  };
  const welcomeSpeaker = (socket: WebSocket) => {
    socket.on('error', () => {});
    let sent: readonly string[] = [];
    socket.on('message', (data) => {
      const { place, optionCount: count, inputs: change } = parseObject(String(data));
      if (isInputsChange(change)) sent = inputsAfter(sent, change);
      // If the speaker has two tabs, the newer one leads.
      if (socket !== [...speakers.clients].at(-1) || !isPosition(place) || typeof count !== 'number') return;
      room.moveTo(place, count, sent);
      socket.send(JSON.stringify({ of: stepKey(), tally: room.tally() }));
    });
  };
  const mayConnect = (from: string) => {
    const limit = connectionLimits.get(from) ?? createRateLimit(roomLimits.connections);
    connectionLimits.set(from, limit);
    return limit();
  };
  server.on('upgrade', (request, connection, head) => {
    connection.on('error', () => {});
    const [, name] = /^\/room\?seat=([\w-]{1,64})$/.exec(request.url ?? '') ?? [];
    const from = request.socket.remoteAddress ?? '';
    if (!mayConnect(from) || !isFromOwnPage(request)) connection.destroy();
    else if (request.url === `/room?speaker=${room.key}`)
      speakers.handleUpgrade(request, connection, head, welcomeSpeaker);
    else if (name === undefined) connection.destroy();
    else sockets.handleUpgrade(request, connection, head, (socket) => welcome(socket, name, from));
  });
  const pinging = setInterval(() => {
    for (const socket of silent) socket.terminate();
    silent.clear();
    for (const socket of sockets.clients) {
      silent.add(socket);
      socket.ping();
    }
    connectionLimits.clear();
  }, pingEveryMs);

  const room: ServedRoom = {
    key: randomUUID(),
    address,
    otherAddresses,
    isPublic,
    moveTo(place, count, now = []) {
      const [text, change] = [JSON.stringify(place), changeBetween(inputs, now)];
      const message = change ? JSON.stringify({ ...place, inputs: change }) : text;
      inputs = now;
      speaker = place;
      optionCount = count;
      if (message !== placeText) for (const socket of sockets.clients) socket.send(message);
      placeText = text;
    },
    tally() {
      const key = stepKey();
      const guesses: number[] = [];
      let [followers, solved] = [0, 0];
      for (const seat of seats.all()) {
        const guess = seat.guesses.get(key);
        if (guess !== undefined) guesses[guess] = (guesses[guess] ?? 0) + 1;
        if (seat.isPresent) followers++;
        if (seat.isPresent && seat.solved.has(key)) solved++;
      }
      const counts = { followers, solved, guesses: Array.from(guesses, (count) => count ?? 0) };
      if (!isIncident()) return counts;
      const finders = (link: number) => [...seats.all()].filter(({ found }) => found.has(link)).length;
      return {
        ...counts,
        found: Array.from({ length: optionCount }, (_, link) => finders(link)),
        finished: [...finished],
      };
    },
    close() {
      clearInterval(pinging);
      for (const socket of [...sockets.clients, ...speakers.clients]) socket.terminate();
    },
  };
  return room;
}

function isPosition(value: unknown): value is SpeakerPosition {
  return isRecord(value) && typeof value['lesson'] === 'string' && typeof value['step'] === 'number';
}

function isInputsChange(value: unknown): value is InputsChange {
  return isRecord(value) && typeof value['kept'] === 'number' && Array.isArray(value['added']);
}

/** Other sites that a follower has open must not vote. A proxy passes on the host that the browser asked for. */
function isFromOwnPage({ headers: { origin, host, 'x-forwarded-host': forwarded } }: IncomingMessage): boolean {
  return origin === undefined || [host, forwarded].includes(origin.replace(/^https?:\/\//, ''));
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}
