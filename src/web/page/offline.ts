/** The service worker: keeps all files of the page, so that it works without a connection after the first visit. */

/** `src/serve/page/site.ts` defines it: the folder of this version, and the paths of its files. */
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

self.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(cacheName)
      .then((cache) => cache.addAll(['index.html', ...site.paths]))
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
  else if (path === '' || path === 'index.html') event.respondWith(fetch(request).catch(cachedPage));
});

async function cachedPage(): Promise<Response> {
  return (await caches.match('index.html', { cacheName, ignoreVary: true })) ?? Response.error();
}

/** The previous version stays, because an open tab may still load its files. */
async function removeOldVersions(): Promise<void> {
  const older = (await caches.keys()).filter((name) => name.startsWith(`${scope} `) && name !== cacheName);
  await Promise.all(older.slice(0, -1).map((name) => caches.delete(name)));
}

export {};
