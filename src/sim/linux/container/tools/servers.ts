/** Tools that listen on a port: `nc -l` and busybox's `httpd`. */

import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { percentDecoded } from '../../../lib/network/percent-decode.ts';
import type { RawText } from '../../../lib/network/raw-text.ts';
import { environmentOf } from '../../../sh/expansion/variables.ts';
import { readText, stat } from '../../../sh/files.ts';
import { reap, spawn } from '../../../sh/interpreter/processes.ts';
import { read, write } from '../../../sh/streams.ts';
import type { IncomingRequest, Stream } from '../../../sh/task.ts';
import { INPUT, TURN } from '../../../sh/tool.ts';
import { fail, notSimulated, readOptions, usage } from '../../../sh/tools/options.ts';
import { mayListen } from '../confinement.ts';
import type { ContainerRun, ContainerTool } from '../container-run.ts';

/** The text of a request, as it is sent. */
function textOf({ method, path, headers = {}, body, written }: AppRequest): string {
  if (written !== undefined) return written;
  if (method === '') return body ?? '';
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  const sent = body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body);
  return `${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n${sent}`;
}

/** Parses the answer that a script has written. @returns undefined if it is not HTTP */
function answerOf(text: string): AppResponse | undefined {
  const match = /^HTTP\/\d(?:\.\d)? (\d{3})[^\n]*\r?\n/.exec(text);
  if (match === null) return undefined;
  const [head = ''] = /^[\s\S]*?\r?\n\r?\n/.exec(text) ?? [text];
  const headers: Record<string, string> = {};
  for (const [, name = '', value = ''] of head.matchAll(/^([\w-]+):[ \t]*(.*?)\r?$/gm)) headers[name] = value;
  return { status: Number(match[1]), headers, body: text.slice(head.length), written: text };
}

function reply({ io }: ContainerRun, { call, request }: IncomingRequest, text: string): void {
  const answer = answerOf(text);
  const isTyped = request.written !== undefined || request.method === '';
  if (answer !== undefined) io.reply(call, answer);
  // `nc` accepts any answer, other clients only HTTP.
  else if (isTyped) io.reply(call, { text, closes: true } satisfies RawText);
  else io.cancel(call, text === '' ? 'EOF' : 'malformed HTTP response');
}

interface ListenerState {
  readonly port: number;
  /** Runs for each connection, which is its standard input and output. */
  readonly command: readonly string[];
  readonly isLasting: boolean;
  asked: IncomingRequest | undefined;
  output: Extract<Stream, { k: 'capture' }> | undefined;
  pid: number;
}

/** `nc -l -p PORT [-k] [-e COMMAND]` */
export const ncListener: ContainerTool<ListenerState> = {
  start(run, args) {
    const at = args.findIndex((arg) => /^-[a-z]*e$/.test(arg));
    const command = at < 0 ? [] : args.slice(at + 1);
    const own = at < 0 ? args : [...args.slice(0, at), args[at]!.replace('e', '')].filter((arg) => arg !== '-');
    const options = readOptions(run, 'nc', own, { letters: 'lkp:w:vnq:', others: 'usi' });
    if (typeof options === 'number') return options;
    const port = Number(options.get('p') ?? options.rest.at(-1));
    if (!(port > 0 && port < 65_536)) return usage(run, 'nc');
    if (!mayListen(run.me.config, port)) return fail(run, 'nc: bind: Permission denied');
    if (!run.io.listen(port, { maySpeakFirst: true })) return fail(run, 'nc: bind: Address already in use');
    return { port, command, isLasting: options.has('k'), asked: undefined, output: undefined, pid: 0 };
  },
  go(run, state) {
    const { me, io, task } = run;
    const { port, command } = state;
    for (;;) {
      if (state.asked === undefined) {
        const next = me.asked.findIndex((one) => one.port === port);
        if (next < 0) return { k: 'connection', port };
        [state.asked] = me.asked.splice(next, 1);
        const text = textOf(state.asked!.request);
        state.output = { k: 'capture', text: '' };
        if (command.length === 0) write(run, text);
        else state.pid = spawn(run, command, { files: [{ k: 'text', text, at: 0 }, state.output, task.files[2]] });
      }
      if (command.length === 0) {
        for (let text = read(run); text !== undefined; text = read(run)) {
          if (text === null) return INPUT;
          state.output!.text += text;
        }
      } else {
        if (me.tasks.has(state.pid)) return { k: 'children', pids: [state.pid] };
        reap(run, state.pid);
      }
      reply(run, state.asked!, state.output!.text);
      state.asked = undefined;
      if (state.isLasting) continue;
      io.unlisten(port);
      return 0;
    }
  },
};

const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html',
  htm: 'text/html',
  txt: 'text/plain',
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
};

function page(run: ContainerRun, home: string, { path, method }: AppRequest): AppResponse {
  if (method !== 'GET' && method !== 'HEAD') return { status: 501, headers: { Connection: 'close' }, body: '' };
  const asked = `${home.replace(/\/$/, '')}${percentDecoded(path.split('?')[0]!)}`;
  const file = stat(run, asked)?.kind === 'directory' ? `${asked.replace(/\/$/, '')}/index.html` : asked;
  const body = path.includes('..') ? undefined : readText(run, file);
  const type = TYPES[file.slice(file.lastIndexOf('.') + 1)] ?? 'application/octet-stream';
  const usual = { Connection: 'close', 'Content-type': type };
  if (body !== undefined) return { status: 200, headers: { ...usual, 'Accept-Ranges': 'bytes' }, body };
  const text =
    '<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\nThe requested URL was not found\n</BODY></HTML>\n';
  return { status: 404, headers: { ...usual, 'Content-type': 'text/html' }, body: text };
}

/** A script in `/cgi-bin` that answers a request. */
interface CgiRequest {
  readonly asked: IncomingRequest;
  readonly pid: number;
  readonly output: Extract<Stream, { k: 'capture' }>;
}

/** @source busybox:networking/httpd.c send_cgi_and_exit. @returns undefined if the request is not for a script */
function startScript(run: ContainerRun, home: string, asked: IncomingRequest): CgiRequest | undefined {
  const { method, path, headers = {}, body } = asked.request;
  const [name = '', query = ''] = path.split('?');
  const file = `${home.replace(/\/$/, '')}${percentDecoded(name)}`;
  if (!name.startsWith('/cgi-bin/') || name.includes('..') || stat(run, file)?.kind !== 'file') return undefined;
  const sent = body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body);
  const variables = new Map([
    ...environmentOf(run.task),
    ...Object.entries({
      GATEWAY_INTERFACE: 'CGI/1.1',
      SERVER_SOFTWARE: 'busybox httpd/1.37.0',
      SERVER_PROTOCOL: 'HTTP/1.1',
      REQUEST_METHOD: method,
      REQUEST_URI: path,
      SCRIPT_NAME: name,
      SCRIPT_FILENAME: file,
      PATH_INFO: '',
      QUERY_STRING: query,
      CONTENT_LENGTH: String(sent.length),
    }),
  ]);
  for (const [header, value] of Object.entries(headers)) {
    const variable = header.toUpperCase().replaceAll('-', '_');
    variables.set(variable === 'CONTENT_TYPE' ? variable : `HTTP_${variable}`, String(value));
  }
  const output = { k: 'capture', text: '' } as const;
  const files = [{ k: 'text', text: sent, at: 0 } as const, output, run.task.files[2]];
  return { asked, output, pid: spawn(run, [file], { files, env: variables }) };
}

/** The script writes headers and a body; `Status: 302 Found` sets the status. */
function scriptAnswer(text: string): AppResponse {
  if (text === '') return { status: 500, headers: { Connection: 'close' }, body: '' };
  const status = /^Status:[ \t]*(.*?)\r?\n/im.exec(text)?.[1] ?? '200 OK';
  const whole = text.startsWith('HTTP/') ? text : `HTTP/1.1 ${status}\r\n${text.replace(/^Status:.*\n/im, '')}`;
  return answerOf(whole) ?? { status: 502, body: '' };
}

interface HttpdState {
  readonly port: number;
  readonly home: string;
  hasStarted: boolean;
  answering?: CgiRequest | undefined;
}

/** busybox's `httpd`: serves the files of a directory, in the background unless `-f` is given. */
export const httpd: ContainerTool<HttpdState> = {
  start(run, args) {
    const options = readOptions(run, 'httpd', args, { letters: 'fvp:h:c:', others: 'rdemiu' });
    if (typeof options === 'number') return options;
    if (options.has('c')) return notSimulated(run, 'httpd -c');
    if (!options.has('f')) {
      spawn(run, ['httpd', '-f', ...args]);
      return { port: 0, home: '', hasStarted: false };
    }
    const port = Number((options.get('p') ?? '80').split(':').at(-1));
    const home = options.get('h') ?? run.task.cwd;
    if (stat(run, home)?.kind !== 'directory')
      return fail(run, `httpd: can't change directory to '${home}': No such file or directory`);
    if (!mayListen(run.me.config, port)) return fail(run, 'httpd: bind: Permission denied');
    if (!run.io.listen(port)) return fail(run, 'httpd: bind: Address already in use');
    return { port, home, hasStarted: true };
  },
  go(run, state) {
    const { port, home, hasStarted } = state;
    const { me, io } = run;
    if (port === 0) {
      // The background process has to listen before this command returns.
      state.hasStarted = true;
      return hasStarted ? 0 : TURN;
    }
    if (state.answering !== undefined) {
      const { asked, pid, output } = state.answering;
      if (me.tasks.has(pid)) return { k: 'children', pids: [pid] };
      reap(run, pid);
      io.reply(asked.call, scriptAnswer(output.text));
      state.answering = undefined;
    }
    for (
      let next = me.asked.findIndex((one) => one.port === port);
      next >= 0;
      next = me.asked.findIndex((one) => one.port === port)
    ) {
      const [asked] = me.asked.splice(next, 1);
      state.answering = startScript(run, home, asked!);
      if (state.answering !== undefined) return { k: 'children', pids: [state.answering.pid] };
      io.reply(asked!.call, page(run, home, asked!.request));
    }
    return { k: 'connection', port };
  },
};
