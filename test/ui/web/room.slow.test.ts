/** The server of the page and its room, with followers who send nonsense, too much and too often. */
import { once } from 'node:events';
import { get } from 'node:http';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { servePage } from '../../../src/host/serve/page/page-server.ts';
import { openRoom, roomLimits } from '../../../src/host/serve/page/room.ts';
import { createSeats } from '../../../src/host/serve/page/seats.ts';

const place = { lesson: 'first-look', step: 1, stepCount: 6, isOver: false };

async function serve() {
  const served = await servePage(new Map([['index.html', 'the page']]), { host: undefined, port: 0 });
  if (typeof served === 'string') throw new Error(served);
  onTestFinished(served.close);
  return served;
}

async function talk() {
  const served = await serve();
  const room = openRoom(served);
  onTestFinished(room.close);
  room.moveTo(place, 3);
  const connect = (seat: string, origin?: string) =>
    new WebSocket(`${served.address}room?seat=${seat}`, origin ? { origin } : {});
  const join = async (seat: string) => {
    const socket = connect(seat);
    const [first] = await once(socket, 'message');
    /** Resolves when the room has read everything that was sent before. */
    const sends = async (...messages: (object | string | Buffer)[]) => {
      for (const each of messages)
        socket.send(each.constructor === Object ? JSON.stringify({ ...place, ...(each as object) }) : (each as string));
      socket.ping();
      await once(socket, 'pong');
    };
    return { socket, sends, heard: JSON.parse(String(first)) };
  };
  return { room, connect, join };
}

test('the page is served to this machine only, and nothing else is', async () => {
  const { address, isPublic } = await serve();
  expect([isPublic, address]).toEqual([false, expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/$/)]);
  expect(await (await fetch(`${address}?embed`)).text()).toBe('the page');
  expect((await fetch(`${address}..%2Fpackage.json`)).status).toBe(404);
  expect((await fetch(address, { method: 'POST', body: 'x' })).status).toBe(405);
});

test('files for other machines are compressed', async () => {
  const headers = { 'accept-encoding': 'gzip, deflate', 'x-forwarded-for': '192.0.2.1' };
  const [response] = await once(get((await serve()).address, { headers }), 'response');
  expect(String(gunzipSync(Buffer.concat(await response.toArray())))).toBe('the page');
});

test('a port in use is named', async () => {
  const port = Number(new URL((await serve()).address).port);
  expect(await servePage(new Map(), { host: undefined, port })).toBe(
    `port ${port} is in use: choose another one with --port.`,
  );
});

test('a follower learns only the place, and has one guess, which is final once the answer is shown', async () => {
  const { room, join } = await talk();
  const [tab, otherTab] = [await join('a'), await join('a')];
  expect(tab.heard).toEqual(place);
  await tab.sends({ guess: 0 });
  await otherTab.sends({ guess: 2, isSolved: true });
  expect(room.tally()).toEqual({ followers: 1, solved: 1, guesses: [0, 0, 1] });
  room.moveTo(place, 0);
  await tab.sends({ guess: 1 });
  expect(room.tally().guesses).toEqual([0, 0, 1]);
  room.moveTo({ ...place, step: 2 }, 3);
  expect(room.tally()).toEqual({ followers: 1, solved: 0, guesses: [] });
});

test('nonsense changes nothing', async () => {
  const { room, join } = await talk();
  const guesses = [-1, 3, 1.5, 1e9, '1', '\x1b[2J', '__proto__', null, [1]].map((guess) => ({ guess }));
  const others = [{ guess: 1, step: 0 }, { guess: 1, lesson: '<script>' }, { isSolved: 'yes' }];
  await (await join('a')).sends(...guesses, ...others, '', 'null', '[', '"text"', Buffer.from([0xff, 0]));
  expect(room.tally()).toEqual({ followers: 1, solved: 0, guesses: [] });
});

test('whoever sends too much or too often is disconnected, and the others are not', async () => {
  const { room, join } = await talk();
  const [large, fast, quiet] = [await join('a'), await join('b'), await join('c')];
  large.socket.send('x'.repeat(roomLimits.messageBytes + 1));
  for (let count = 0; count < 1_000; count++) fast.socket.send('{}');
  await Promise.all([once(large.socket, 'close'), once(fast.socket, 'close')]);
  await quiet.sends({ guess: 0 });
  await expect.poll(room.tally).toEqual({ followers: 1, solved: 0, guesses: [1] });
});

test('other sites and odd names cannot connect', async () => {
  const { room, connect } = await talk();
  for (const [seat, origin] of [['a', 'https://example.org'], ['%1b'], ['x'.repeat(65)]] as const)
    await once(connect(seat, origin), 'error');
  expect(room.tally().followers).toBe(0);
});

test('only a browser with the key of the room can be its speaker', async () => {
  const { room, join } = await talk();
  const follower = await join('a');
  const beat = { layout: 'command', page: 0, options: [], isPaused: false };
  const next = { place: { ...place, step: 2, output: ['$ ls'], beat }, optionCount: 0 };
  await once(new WebSocket(`${room.address}room?speaker=wrong`), 'error');
  await follower.sends(next);
  expect((await join('b')).heard).toEqual(place);

  const speaker = new WebSocket(`${room.address}room?speaker=${room.key}`);
  await once(speaker, 'open');
  for (const message of [null, { place: 1 }, next]) speaker.send(JSON.stringify(message));
  const heard = await Promise.all([once(follower.socket, 'message'), once(speaker, 'message')]);
  expect(heard.map(([text]) => JSON.parse(text))).toEqual([
    next.place,
    { of: 'first-look/2', tally: { followers: 2, solved: 0, guesses: [] } },
  ]);
});

test('500 followers are counted, and the next one is told that the room is full', async () => {
  const { room, connect, join } = await talk();
  for (let seat = 0; seat < 500; seat++) await (await join(String(seat))).sends({ guess: seat % 2 });
  expect(room.tally()).toEqual({ followers: 500, solved: 0, guesses: [250, 250] });
  expect((await once(connect('late'), 'close'))[0]).toBe(1013);
});

test('one machine cannot keep all seats, and a seat that was left is given away first', () => {
  const dismissed: string[] = [];
  const seats = createSeats<string>(3, (connection) => dismissed.push(connection));
  for (const name of ['a', 'b', 'c']) seats.take(name, 'greedy', name);
  expect(seats.take('d', 'greedy', 'd')).toBeUndefined();
  expect(seats.take('e', 'phone', 'e')).toBeDefined();
  seats.leave('a', 'a');
  expect(seats.take('f', 'tablet', 'f')).toBeDefined();
  expect(dismissed).toEqual(['c']);
});

test('in an incident the room counts who has found each link, and lists who has finished under drawn names', async () => {
  const { room, join } = await talk();
  const incident = { lesson: 'incident-7-1', step: 0 };
  room.moveTo({ ...place, ...incident }, 3);
  const [ana, bea] = [await join('ana'), await join('bea')];
  await ana.sends({ ...incident, found: [0, 1, 3, -1, 'x', 0.5] }, { ...incident, found: 'all' });
  await bea.sends({ ...incident, found: [0], isSolved: true }, { ...incident, isSolved: true, name: 'mine' });
  expect(room.tally()).toMatchObject({
    followers: 2,
    found: [2, 1, 0],
    finished: [expect.stringMatching(/^[a-z]+-\d\d$/)],
  });
});
