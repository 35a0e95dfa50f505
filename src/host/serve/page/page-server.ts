/** Serves the files of the web page over HTTP, from memory: no request can name a file on the disk. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { isIPv6 } from 'node:net';
import { extname } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { systemReason } from '../../../platform/save-problem.ts';
import { contentSecurityPolicy, isOwnPage, policyFor } from './document.ts';
import { NOT_FOUND_PATH } from './not-found-page.ts';
import { ownAddresses } from './own-addresses.ts';
import { contentOf, type Site } from './site.ts';
import { type SiteSnapshots, SNAPSHOTS_FOLDER } from './site-snapshots.ts';

export interface PageServer {
  readonly server: Server;
  /** What to type into a browser. */
  readonly address: string;
  /** The same server on this computer's other networks. */
  readonly otherAddresses: readonly string[];
  /** Whether other machines can connect. */
  readonly isPublic: boolean;
  close(): void;
}

export interface Listening {
  /** Default: 127.0.0.1. */
  readonly host: string | undefined;
  /** Default: `usualPort`, or the next free one. */
  readonly port: number | undefined;
}

/** Browsers keep progress by host and port, so the port should be the same every time. */
export const usualPort = 8036;
const portsToTry = 20;
/** A browser opens up to six connections while it loads the page. */
const maxConnections = 4_000;
/** If its snapshot takes longer, the page sets up the lesson itself. */
const longestSnapshotWaitMs = 8_000;
const forEver = 'max-age=31536000, immutable';

const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.xml': 'application/xml',
};

const compressors = {
  br: (text: string) => promisify(brotliCompress)(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (text: string) => promisify(gzip)(text),
  identity: async (text: string) => Buffer.from(text),
};
type Encoding = keyof typeof compressors;

/** @returns an error message if it cannot listen */
export async function servePage(
  site: Site,
  { host = '127.0.0.1', port }: Listening,
  snapshots?: SiteSnapshots,
): Promise<PageServer | string> {
  const timeouts = { headersTimeout: 10_000, requestTimeout: 10_000, connectionsCheckingInterval: 5_000 };
  const server = createServer(timeouts, createHandler(site, snapshots));
  server.maxConnections = maxConnections;
  let error: NodeJS.ErrnoException | undefined;
  for (const each of port === undefined ? Array.from({ length: portsToTry }, (_, i) => usualPort + i) : [port]) {
    error = await listen(server, host, each);
    if (error?.code !== 'EADDRINUSE') break;
  }
  const bound = server.address();
  if (error || bound === null || typeof bound === 'string') return whyNotListening(error, host, port ?? usualPort);
  // A failed connection, for example when file descriptors run out, must not end a talk.
  server.on('error', () => {});
  const [shown = '127.0.0.1', ...others] = ['0.0.0.0', '::'].includes(bound.address) ? await ownAddresses() : [host];
  const urlOf = (name: string) => `http://${isIPv6(name) ? `[${name}]` : name}:${bound.port}/`;
  return {
    server,
    address: urlOf(shown),
    otherAddresses: others.map(urlOf),
    isPublic: !isLoopback(bound.address),
    close() {
      server.close();
      server.closeAllConnections();
      snapshots?.close();
    },
  };
}

function createHandler(
  site: Site,
  snapshots: SiteSnapshots | undefined,
): (request: IncomingMessage, response: ServerResponse) => Promise<void> {
  const made = new Map<string, ReturnType<typeof contentOf>>();
  const encoded = new Map<string, Promise<Buffer>>();
  return async (request, response) => {
    const [asked = ''] = (request.url ?? '').split('?');
    const wanted = asked.replace(/\/$/, '/index.html').slice(1);
    const isLost = !site.has(wanted) && request.headers.accept?.includes('text/html') === true;
    const path = isLost ? NOT_FOUND_PATH : wanted;
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return void response.writeHead(405, { allow: 'GET, HEAD', connection: 'close' }).end();
    if (!made.has(path) && site.has(path)) made.set(path, contentOf(site, path));
    const text = made.get(path) ?? (await snapshotInTime(path, snapshots));
    if (text === undefined) return void response.writeHead(404).end('Not found\n');
    if (typeof text !== 'string') return sendSnapshot(path, text, response);
    const encoding = encodingFor(request);
    const key = `${encoding} ${path}`;
    if (!encoded.has(key)) encoded.set(key, compressors[encoding](text));
    const body = await encoded.get(key);
    response.writeHead(isLost ? 404 : 200, {
      'content-type': `${contentTypes[extname(path)] ?? 'text/plain'}; charset=utf-8`,
      'content-length': body?.length,
      ...(encoding !== 'identity' && { 'content-encoding': encoding }),
      'cache-control': path.startsWith('app-') ? forEver : 'no-cache',
      // A worker follows the policy of its own response, not that of the page. Exported lessons state their own.
      ...(isOwnPage(text) && { 'content-security-policy': policyFor(text) }),
      ...(path.endsWith('.js') && { 'content-security-policy': contentSecurityPolicy }),
      'x-content-type-options': 'nosniff',
      vary: 'accept-encoding',
    });
    response.end(body);
  };
}

async function snapshotInTime(path: string, snapshots: SiteSnapshots | undefined): Promise<Uint8Array | undefined> {
  if (!path.startsWith(SNAPSHOTS_FOLDER) || snapshots === undefined) return undefined;
  return Promise.race([snapshots.get(path), wait(longestSnapshotWaitMs, undefined, { ref: false })]);
}

function sendSnapshot(path: string, snapshot: Uint8Array, response: ServerResponse): void {
  response.writeHead(200, {
    'content-type': contentTypes[extname(path)] ?? 'application/octet-stream',
    'content-length': snapshot.length,
    'cache-control': path.startsWith(SNAPSHOTS_FOLDER) ? forEver : 'no-cache',
    'x-content-type-options': 'nosniff',
  });
  response.end(snapshot);
}

/** For a browser on this machine, compressing would take longer than sending. */
function encodingFor({ headers, socket }: IncomingMessage): Encoding {
  const isProxied = headers['x-forwarded-for'] !== undefined;
  if (isLoopback(socket.remoteAddress ?? '') && !isProxied) return 'identity';
  const accepted = String(headers['accept-encoding']).split(/[\s,]+/);
  return (['br', 'gzip'] as const).find((encoding) => accepted.includes(encoding)) ?? 'identity';
}

function listen(server: Server, host: string, port: number): Promise<NodeJS.ErrnoException | undefined> {
  return new Promise((resolve) => {
    server.once('error', resolve);
    server.listen(port, host, () => resolve(undefined));
  });
}

async function whyNotListening(error: NodeJS.ErrnoException | undefined, host: string, port: number): Promise<string> {
  if (error?.code === 'EADDRINUSE') return `port ${port} is in use: choose another one with --port.`;
  if (error?.code === 'EACCES') return `you may not listen on port ${port}: choose one above 1023 with --port.`;
  if (['EADDRNOTAVAIL', 'ENOTFOUND', 'EAI_AGAIN'].includes(error?.code ?? ''))
    return `--host ${host} is not an address of this computer: use ${(await ownAddresses()).join(', ') || '127.0.0.1'}, or 0.0.0.0 for all of them.`;
  return `cannot listen on ${host}, port ${port}: ${systemReason(error)}.`;
}

function isLoopback(address: string): boolean {
  return /^(::1$|(::ffff:)?127\.)/.test(address);
}
