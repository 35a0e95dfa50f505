/** The service worker: keeps all files of the page, so that it works without a connection after the first visit. */
import { LANGUAGES } from '../../../sim/lib/language.ts';
import { formatLink, parseLink } from '../site/link.ts';

/** `src/host/serve/page/site.ts` defines it: the folder of this version, and the paths of its files. */
declare const site: { readonly folder: string; readonly paths: readonly string[] };

interface ServiceWorkerEvent {
  readonly request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(name: string, listener: (event: ServiceWorkerEvent) => void): void;
};

/** One host may have several copies of the page. */
const { scope } = self.registration;
const cacheName = `${scope} ${site.folder}`;
const startPages = ['index.html', ...LANGUAGES.flatMap((lang) => [`${lang}/index.html`, `${lang}/lessons.html`])];
/** After this time without an answer, the network counts as down. */
const patienceMs = 3_000;

self.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(cacheName)
      .then((cache) => cache.addAll([...startPages, ...site.paths]))
      .then(() => self.skipWaiting()),
  );
});

self.addEventListener('activate', (event) => event.waitUntil(Promise.all([self.clients.claim(), removeOldVersions()])));

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const [path = ''] = request.url.slice(scope.length).split(/[?#]/);
  // The files of a version never change. The page itself names the newest version, so the network comes first.
  if (path.startsWith('app-'))
    event.respondWith(caches.match(request, { ignoreVary: true }).then((kept) => kept ?? fetch(request)));
  else if (request.mode === 'navigate' && /^($|index(\.html)?$|(en|es|docs)\/)/.test(path))
    event.respondWith(newestPage(request, fileOf(path)));
  else if (/^images\/.*\.image$/.test(path)) event.respondWith(snapshotInTime(request));
});

/** Some hosts redirect `x.html` to `x`, and `index.html` to its folder. */
function fileOf(path: string): string {
  return `${path.replace(/(^|\/)$/, '$1index').replace(/\.html$/, '')}.html`;
}

async function newestPage(request: Request, path: string): Promise<Response> {
  const asking = fetch(request);
  const answer = await inTime(asking, patienceMs);
  if (answer && answer.status < 500) return answer;
  const kept = await caches.match(path, { cacheName, ignoreVary: true });
  // A response that was reached by a redirect cannot answer a navigation, but its copy can.
  if (kept) return new Response(kept.body, kept);
  const link = parseLink(path);
  // The pages of the lessons are not kept: the first page opens any of them.
  return link.lesson ? Response.redirect(scope + new URL(request.url).search + formatLink(link)) : asking;
}

/** Without its snapshot, a lesson runs its setup. `web` may take some seconds to make one. */
async function snapshotInTime(request: Request): Promise<Response> {
  return (await inTime(fetch(request), 3 * patienceMs)) ?? Response.error();
}

function inTime(asking: Promise<Response>, ms: number): Promise<Response | undefined> {
  return Promise.race([asking.catch(() => undefined), new Promise<undefined>((resolve) => setTimeout(resolve, ms))]);
}

/** The previous version stays, because an open tab may still load its files. */
async function removeOldVersions(): Promise<void> {
  const older = (await caches.keys()).filter((name) => name.startsWith(`${scope} `) && name !== cacheName);
  await Promise.all(older.slice(0, -1).map((name) => caches.delete(name)));
}
