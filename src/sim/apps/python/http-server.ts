/** `python -m http.server`: serves the files of a directory. @source cpython:Lib/http/server.py */
import type { Io } from '../../kernel/io.ts';
import { joinHostPort } from '../../lib/address.ts';
import { scanFlags } from '../../lib/flags/scan.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { hostsEntry, isIpv4 } from '../../lib/network/resolver.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import type { ContainerProcessConfig } from '../../linux/container/container-process.ts';
import { containerFiles } from '../shared/container-files.ts';
import { mimeTypeOf } from '../shared/mime-types.ts';
import { end, print } from '../shared/script-output.ts';
import { type IncomingRequest, isHttpRequest, isProbe } from '../shared/server.ts';
import type { Script } from './run.ts';

interface HttpServer {
  readonly config: ContainerProcessConfig | undefined;
  readonly script: Pick<Script, 'env'>;
  partial: string;
  root: string;
}

const FLAGS = new Map([
  ['b', 'bind'],
  ['bind', 'bind'],
  ['d', 'directory'],
  ['directory', 'directory'],
]);

/** @param args  `8000 --directory /srv --bind 127.0.0.1` */
export function startHttpServer(me: HttpServer, io: Io, args: readonly string[]): void {
  const given = new Map<string | undefined, string | undefined>();
  for (const token of scanFlags('pflag', args, (name) => (FLAGS.has(name) ? 'required' : undefined))) {
    if (token.kind === 'flag') given.set(FLAGS.get(token.name), token.value);
    else if (token.kind === 'operand' && !given.has('port') && /^\d+$/.test(token.value))
      given.set('port', token.value);
    else if (token.kind !== 'terminator') {
      end(me, io, 64, `not simulated: python -m http.server ${token.kind === 'error' ? token.arg : token.value}\n`);
      return;
    }
  }
  me.root = filesOf(me, io).absolute(given.get('directory') ?? '.');
  listen(me, io, given.get('bind') ?? '0.0.0.0', Number(given.get('port') ?? 8000));
}

function listen(me: HttpServer, io: Io, host: string, port: number): void {
  const ip = isIpv4(host) || host === '::' ? host : hostsEntry(io.readFile, host);
  // The simulated loopback interface has only one address.
  if (ip === undefined || (ip.startsWith('127.') && ip !== '127.0.0.1'))
    end(me, io, 64, `not simulated: python -m http.server --bind ${host}\n`);
  else if (!['0.0.0.0', '::', '127.0.0.1', io.ip].includes(ip))
    end(me, io, 1, 'OSError: [Errno 99] Cannot assign requested address\n');
  else if (!io.listen(port, ip === '::' ? {} : { ip, isIpv4Only: true }))
    end(me, io, 1, 'OSError: [Errno 98] Address already in use\n');
  else print(me, io, `Serving HTTP on ${ip} port ${port} (http://${joinHostPort(ip, port)}/) ...\n`, false);
}

export function answerRequest(me: HttpServer, io: Io, { call, fromIp, body }: IncomingRequest): void {
  if (!isHttpRequest(body)) {
    io.cancel(call, 'malformed HTTP response');
    return;
  }
  const response = responseTo(me, io, body);
  io.reply(call, response);
  if (isProbe(body)) return;
  const time = formatDate(io.wallMs(), '%d/%b/%Y %T');
  print(me, io, `${fromIp} - - [${time}] "${body.method} ${body.path} HTTP/1.1" ${response.status} -\n`, true);
}

function responseTo(me: HttpServer, io: Io, { method, path: url }: AppRequest): AppResponse {
  if (method !== 'GET' && method !== 'HEAD')
    return errorPage(501, `Unsupported method ('${method}')`, 'Server does not support this operation');
  const path = url.replace(/\?.*/s, '');
  const place = `${me.root.replace(/\/$/, '')}${path}`;
  const isDirectory = path.endsWith('/');
  const file = isDirectory ? `${place}index.html` : place;
  const files = filesOf(me, io);
  const notFound = errorPage(404, 'File not found', 'Nothing matches the given URI');
  if (!isDirectory && files.stat(place)?.kind === 'directory')
    return { status: 301, headers: { Location: `${path}/${url.slice(path.length)}` }, body: '' };
  if (files.isForbidden(file)) return notFound;
  const content = io.readFile(file);
  if (content !== undefined)
    return { status: 200, headers: { 'Content-Type': mimeTypeOf(file) ?? 'application/octet-stream' }, body: content };
  return isDirectory && files.stat(place)?.kind === 'directory'
    ? page(200, listing(path, place, io.listFiles(place)))
    : notFound;
}

function filesOf({ config, script: { env } }: HttpServer, io: Io) {
  return containerFiles({ me: { config, env }, io });
}

function page(status: number, body: string): AppResponse {
  return { status, headers: { 'Content-Type': 'text/html' }, body };
}

function listing(path: string, directory: string, files: readonly string[]): string {
  const names = new Set(files.map((file) => file.slice(directory.length).replace(/\/.*$/, '/')));
  const lines = [...names].map((name) => `<li><a href="${name}">${name}</a></li>\n`).join('');
  const title = `Directory listing for ${path}`;
  return `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n<hr>\n<ul>\n${lines}</ul>\n<hr>\n</body>\n</html>\n`;
}

function errorPage(status: number, message: string, explanation: string): AppResponse {
  const body = `<!DOCTYPE HTML>
<html lang="en">
    <head>
        <meta charset="utf-8">
        <title>Error response</title>
    </head>
    <body>
        <h1>Error response</h1>
        <p>Error code: ${status}</p>
        <p>Message: ${message}.</p>
        <p>Error code explanation: ${status} - ${explanation}.</p>
    </body>
</html>
`;
  return page(status, body);
}
