/** The web page in a real Chromium with an empty cache, and a full room. */
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { brotliCompressSync } from 'node:zlib';
import { WebSocket } from 'ws';
import { nodeFiles } from '../../node/files.ts';
import { type PageServer, servePage } from '../../serve/page/page-server.ts';
import { openRoom, roomLimits } from '../../serve/page/room.ts';
import { createSite, type Site } from '../../serve/page/site.ts';
import { atMost, type Benchmark, cpuMs, median } from './benchmark.ts';
import { findChromium, inChromium, type Tab } from './chromium.ts';
import { comparedByBench } from './comparison.ts';

/** Runs in the page before its own code. `sees` resolves with the time since navigation at which a text is in the DOM. */
const probe = `
  window.tasks = [];
  new PerformanceObserver((list) => tasks.push(...list.getEntries())).observe({ type: 'longtask' });
  addEventListener('keydown', (event) => { window.pressedAt = event.timeStamp; }, true);
  window.sees = (text) => new Promise((resolve, reject) => {
    setTimeout(reject, 60000, 'the page has not shown ' + JSON.stringify(text));
    const look = () => {
      if (!document.body?.textContent.replaceAll('\\u00a0', ' ').includes(text)) return;
      observer.disconnect();
      resolve(performance.now());
    };
    const observer = new MutationObserver(look);
    observer.observe(document, { childList: true, subtree: true });
    look();
  });
  window.firstScreen = sees('learn it by fixing it');
  window.lessonText = sees('broken on purpose');
  window.lesson = sees('step 1 of');`;
const lessonLink = '#lesson=first-look&lang=en';
/** A browser that has just started is still busy with itself. */
const startingMs = 2_000;
const measuredMs = 5_000;
const runs = 3;

const missingTool = () => (findChromium() === undefined ? 'Chromium, in PATH or in CHROMIUM' : undefined);

export const pageBenchmarks: readonly Benchmark[] = [
  {
    name: 'page-first-screen',
    what: 'Real time from navigation to the first screen of the web page.',
    missingTool,
    run: async () => atMost('page-first-screen', await timeUntil('firstScreen', '#lang=en'), 'ms', 1_500),
  },
  {
    name: 'page-lesson-text',
    what: 'Real time from navigation until the first step of a linked lesson can be read.',
    missingTool,
    run: async () => atMost('page-lesson-text', await timeUntil('lessonText', lessonLink), 'ms', 1_500),
  },
  comparedByBench(
    {
      name: 'page-lesson-open',
      what: 'Real time from navigation to the first step of a linked lesson, with its cluster booted.',
      missingTool,
      unit: 'ms',
      goal: { faster: 2 },
      rounds: 3,
    },
    () => timeUntil('lesson', lessonLink),
  ),
  comparedByBench(
    {
      name: 'page-download',
      what: 'What the page loads until a lesson is open, compressed with Brotli. The rest follows in the background, for use offline.',
      missingTool,
      unit: 'MB',
      goal: { share: 0.65 },
      rounds: 1,
    },
    downloadMegabytes,
  ),
  {
    name: 'page-key-to-screen',
    what: "Real time from a key in a lesson's shell to its letter in the page.",
    missingTool,
    run: async () => atMost('page-key-to-screen', median(await inPage(lessonLink, typeCommand)), 'ms', 30),
  },
  {
    name: 'page-long-tasks',
    what: "How often the page's main thread is blocked for more than 50 ms after the first screen, while a lesson opens and a command runs.",
    missingTool,
    run: async () => atMost('page-long-tasks', await inPage('#lang=en', countLongTasks), 'tasks', 0),
  },
  {
    name: 'page-idle-cpu',
    what: 'CPU use of the whole browser with a lesson open and time paused, in percent of one core.',
    missingTool,
    run: async () => atMost('page-idle-cpu', await inPage(lessonLink, measureIdle), '% of a core', 5),
  },
  {
    name: 'room-cpu',
    what: 'CPU use of a room whose 500 followers all guess at a new step every two seconds; includes the simulated followers.',
    run: async () => atMost('room-cpu', await measureRoom(), '% of a core', 10),
  },
];

async function withServer<Result>(site: Site, work: (served: PageServer) => Promise<Result>): Promise<Result> {
  const served = await servePage(site, { host: undefined, port: 0 });
  if (typeof served === 'string') throw new Error(served);
  return work(served).finally(served.close);
}

/** @param onRequest  called with the content of each file that the browser asks for */
function inPage<Result>(
  link: string,
  work: (tab: Tab) => Promise<Result>,
  onRequest = (_content: string | Uint8Array) => {},
) {
  const site = new Map(createSite(nodeFiles, {}));
  // Without the service worker, whose download in the background is not part of any figure.
  site.delete('offline.js');
  return withServer(site, ({ address, server }) =>
    inChromium(async (tab) => {
      server.on('request', ({ url = '' }) => onRequest(site.get(url.slice(1) || 'index.html') ?? ''));
      await tab.call('Page.enable');
      await tab.call('Page.addScriptToEvaluateOnNewDocument', { source: probe });
      await wait(startingMs);
      await tab.call('Page.navigate', { url: address + link });
      return work(tab);
    }),
  );
}

async function timeUntil(promise: 'firstScreen' | 'lessonText' | 'lesson', link: string): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < runs; run++) times.push(await inPage(link, (tab) => tab.evaluate<number>(promise)));
  return median(times);
}

async function downloadMegabytes(): Promise<number> {
  const loaded = new Set<string | Uint8Array>();
  await inPage(
    lessonLink,
    (tab) => tab.evaluate('lesson'),
    (text) => void loaded.add(text),
  );
  return [...loaded].reduce((sum, text) => sum + brotliCompressSync(text).length, 0) / 1_000_000;
}

async function press(tab: Tab, key: string, windowsVirtualKeyCode: number, text = ''): Promise<void> {
  for (const type of ['keyDown', 'keyUp'])
    await tab.call('Input.dispatchKeyEvent', { type, key, windowsVirtualKeyCode, text });
}

/** Types a command. @returns the milliseconds until each letter was shown */
async function typeCommand(tab: Tab): Promise<number[]> {
  await tab.evaluate('lesson');
  await wait(startingMs);
  const times: number[] = [];
  let typed = '';
  for (const letter of 'kubectl get componentstatuses') {
    typed += letter;
    await tab.evaluate(`void (window.shown = sees('~$ ${typed}'))`);
    await press(tab, letter, letter.toUpperCase().charCodeAt(0), letter);
    const ms = await tab.evaluate<number>('shown.then((at) => at - pressedAt)');
    if (letter !== ' ') times.push(ms);
    await wait(100);
  }
  return times;
}

async function countLongTasks(tab: Tab): Promise<number> {
  await tab.evaluate(`sees('leader')`);
  await press(tab, 'Enter', 13, '\r');
  await typeCommand(tab);
  await press(tab, 'Enter', 13, '\r');
  await tab.evaluate(`sees('Healthy')`);
  return tab.evaluate('firstScreen.then((at) => tasks.filter(({ startTime }) => startTime > at).length)');
}

async function measureIdle(tab: Tab): Promise<number> {
  await tab.evaluate('lesson');
  await press(tab, 'F8', 119);
  await wait(measuredMs);
  const before = await tab.cpuSeconds();
  await wait(measuredMs);
  return (100_000 * ((await tab.cpuSeconds()) - before)) / measuredMs;
}

function measureRoom(): Promise<number> {
  return withServer(new Map(), async (served) => {
    const room = openRoom(served);
    for (let seat = 0; seat < roomLimits.followers; seat++) {
      const socket = new WebSocket(`${served.address}room?seat=${seat}`);
      socket.on('message', (place) => socket.send(JSON.stringify({ ...JSON.parse(String(place)), guess: seat % 3 })));
      await once(socket, 'open');
    }
    const [counts, countEveryMs] = [16, 500];
    const spent = await cpuMs(async () => {
      for (let count = 0; count < counts; count++) {
        room.moveTo({ lesson: 'any', step: Math.floor(count / 4), stepCount: counts, isOver: false }, 3);
        room.tally();
        await wait(countEveryMs);
      }
    });
    room.close();
    return (100 * spent) / (counts * countEveryMs);
  });
}
