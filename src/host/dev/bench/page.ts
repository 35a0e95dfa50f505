/** The web page in a real Chromium with an empty cache, and a full room. */
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { brotliCompressSync } from 'node:zlib';
import { WebSocket } from 'ws';
import { addressOf } from '../../../ui/web/site/link.ts';
import { nodeFiles } from '../../nodejs/files.ts';
import { type PageServer, servePage } from '../../serve/page/page-server.ts';
import { openRoom, roomLimits } from '../../serve/page/room.ts';
import { contentOf, createSite, type Site } from '../../serve/page/site.ts';
import { atLeast, atMost, type Benchmark, cpuMs, median } from './benchmark.ts';
import { findChromium, inChromium, type Tab } from './chromium.ts';
import { comparedByBench } from './comparison.ts';

/** Runs in the page before its own code. Its promises resolve with the time since navigation. */
const probe = `
  window.tasks = [];
  new PerformanceObserver((list) => tasks.push(...list.getEntries())).observe({ type: 'longtask' });
  window.painted = new Promise((resolve) => new PerformanceObserver((list) => {
    for (const { startTime } of list.getEntriesByName('first-contentful-paint')) resolve(startTime);
  }).observe({ type: 'paint' }));
  addEventListener('keydown', ({ timeStamp }) => {
    window.letter = new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp))));
  }, true);
  window.sees = (selector, text = '') => new Promise((resolve, reject) => {
    setTimeout(reject, 60000, 'the page has not shown ' + selector + ' ' + text);
    const look = () => {
      if (!document.querySelector(selector)?.textContent.includes(text)) return;
      observer.disconnect();
      resolve(performance.now());
    };
    const observer = new MutationObserver(look);
    observer.observe(document, { childList: true, subtree: true });
    look();
  });
  const readable = (selector, text) => Promise.all([painted, sees(selector, text)]).then((times) => Math.max(...times));
  window.firstScreen = readable('h1', 'cluster runs in this tab');
  window.lessonText = readable('.reading', 'broken on purpose');
  window.moving = sees('.flight:not(.recorded)');
  window.lesson = sees('.sc-scene');`;
const firstLink = 'en/index.html';
const lessonLink = 'en/learn/first-look.html';
const sandboxLink = addressOf({ view: 'sandbox', lang: 'en' });
/** A browser that has just started is still busy with itself. */
const startingMs = 2_000;
const measuredMs = 5_000;
const runs = 3;

const missingTool = () => (findChromium() === undefined ? 'Chromium, in PATH or in CHROMIUM' : undefined);

export const pageBenchmarks: readonly Benchmark[] = [
  {
    name: 'page-first-screen',
    what: 'Real time from navigation until the text of the first page is painted.',
    missingTool,
    run: async () => atMost('page-first-screen', await timeUntil('firstScreen', firstLink), 'ms', 300),
  },
  {
    name: 'page-lesson-text',
    what: 'Real time from navigation until the first step of a linked lesson can be read.',
    missingTool,
    run: async () => atMost('page-lesson-text', await timeUntil('lessonText', lessonLink), 'ms', 300),
  },
  {
    name: 'page-text-download',
    what: "What a browser needs to show the first page or a lesson's first step, whichever is more, compressed with Brotli.",
    missingTool,
    async run() {
      const bytes = [await downloadedBytes(firstLink, false), await downloadedBytes(lessonLink, false)];
      return atMost('page-text-download', Math.max(...bytes) / 1_000, 'kB', 100);
    },
  },
  {
    name: 'page-cluster-moves',
    what: "Real time from navigation until the first page's simulation runs and its first request travels.",
    missingTool,
    run: async () => atMost('page-cluster-moves', await timeUntil('moving', firstLink), 'ms', 1_200),
  },
  comparedByBench(
    {
      name: 'page-lesson-open',
      what: 'Real time from navigation to the first step of a linked lesson, with its cluster booted.',
      missingTool,
      unit: 'ms',
      measures: 'time',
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
      measures: 'size',
      rounds: 1,
    },
    async () => (await downloadedBytes(lessonLink, true)) / 1_000_000,
  ),
  {
    name: 'page-key-to-screen',
    what: "Real time from a key in a lesson's shell to its letter in the page.",
    missingTool,
    run: async () => atMost('page-key-to-screen', median(await inPage(lessonLink, typeCommand)), 'ms', 30),
  },
  {
    name: 'page-long-tasks',
    what: "How often the page's main thread is blocked for more than 50 ms while the first page loads, a lesson opens and a command runs.",
    missingTool,
    run: async () => atMost('page-long-tasks', await inPage(firstLink, countLongTasks), 'tasks', 0),
  },
  {
    name: 'page-frame-rate',
    what: 'Frames per second of the sandbox while 50 pods appear, move to their nodes and start.',
    missingTool,
    run: async () => atLeast('page-frame-rate', (await inPage(sandboxLink, watchPodsStart)).rate, 'frames/s', 58),
  },
  {
    name: 'page-scene-long-tasks',
    what: "How often the page's main thread is blocked for more than 50 ms meanwhile.",
    missingTool,
    run: async () => atMost('page-scene-long-tasks', (await inPage(sandboxLink, watchPodsStart)).longTasks, 'tasks', 0),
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
async function inPage<Result>(
  link: string,
  work: (tab: Tab) => Promise<Result>,
  onRequest = (_content: string | Uint8Array) => {},
  hasScripts = true,
) {
  const site = new Map(await createSite(nodeFiles, {}));
  // As on a static host.
  site.set(link, contentOf(site, link) ?? '');
  for (const path of site.keys()) if (!hasScripts && path.endsWith('.js')) site.delete(path);
  // Without the service worker, whose download in the background is not part of any figure.
  site.delete('offline.js');
  return withServer(site, ({ address, server }) =>
    inChromium(async (tab) => {
      server.on('request', ({ url = '' }) => onRequest(contentOf(site, url.slice(1)) ?? ''));
      await tab.call('Page.enable');
      await tab.call('Page.addScriptToEvaluateOnNewDocument', { source: probe });
      await wait(startingMs);
      await tab.call('Page.navigate', { url: address + link });
      return work(tab);
    }),
  );
}

async function timeUntil(promise: 'firstScreen' | 'lessonText' | 'lesson' | 'moving', link: string): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < runs; run++) times.push(await inPage(link, (tab) => tab.evaluate<number>(promise)));
  return median(times);
}

/** With scripts, until the lesson is open; without them, until the text is painted. */
async function downloadedBytes(link: string, hasScripts: boolean): Promise<number> {
  const loaded = new Set<string | Uint8Array>();
  await inPage(
    link,
    (tab) => tab.evaluate(hasScripts ? 'lesson' : 'painted'),
    (text) => void loaded.add(text),
    hasScripts,
  );
  return [...loaded].reduce((sum, text) => sum + brotliCompressSync(text).length, 0);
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
  for (const letter of 'kubectl get componentstatuses') {
    await press(tab, letter, letter.toUpperCase().charCodeAt(0), letter);
    times.push(await tab.evaluate<number>('letter'));
    await wait(100);
  }
  return times;
}

async function countLongTasks(tab: Tab): Promise<number> {
  await tab.evaluate('moving');
  await press(tab, 'Enter', 13, '\r');
  await typeCommand(tab);
  await press(tab, 'Enter', 13, '\r');
  await tab.evaluate(`sees('.output', 'Healthy')`);
  return tab.evaluate('tasks.length');
}

async function watchPodsStart(tab: Tab): Promise<{ rate: number; longTasks: number }> {
  await tab.evaluate('lesson');
  await wait(measuredMs);
  await tab.call('Input.insertText', { text: 'kubectl create deployment web --image=nginx:1.27 --replicas=50' });
  await press(tab, 'Enter', 13, '\r');
  const measured = await tab.evaluate<{ rate: number; longTasks: number }>(`new Promise((resolve) => {
    const [start, before] = [performance.now(), tasks.length];
    let frames = 0;
    const count = (now) => now - start < ${2 * measuredMs}
      ? (frames++, requestAnimationFrame(count))
      : resolve({ rate: 1000 * frames / (now - start), longTasks: tasks.length - before });
    requestAnimationFrame(count);
  })`);
  await tab.evaluate(`sees('.figure', '50/50')`);
  return measured;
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
