/** `nc` and `telnet` as clients: they send their input to a server and print its answers. */
import type { AppRequest, AppResponse } from '../../api/http.ts';
import { isRawText, type RawText } from '../../api/raw-text.ts';
import { read, write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import { INPUT, type Tool } from '../shell/tool.ts';
import type { Fetch } from './http-client.ts';

interface Conversation {
  readonly isTelnet: boolean;
  readonly host: string;
  readonly port: number;
  readonly timeoutMs: number;
  /** Number of `-v` options. */
  readonly verbosity: number;
  readonly connection: number;
  /** Input that has not been sent yet. */
  input: string;
  hasEnded: boolean;
  isOpen: boolean;
  fetch: Fetch | undefined;
}

/** Without a request, it only opens the connection. */
type Ask = (run: Run, to: Conversation, request?: AppRequest | RawText) => Fetch;

export function startConversation(
  run: Run,
  to: Pick<Conversation, 'isTelnet' | 'host' | 'port' | 'timeoutMs' | 'verbosity'>,
): Conversation {
  return { ...to, connection: run.io.now, input: '', hasEnded: false, isOpen: false, fetch: undefined };
}

/** Connects, sends the available input, prints the answer, and continues until the input or the server ends. */
export function converse(run: Run, talk: Conversation, ask: Ask): ReturnType<NonNullable<Tool['go']>> {
  if (!talk.isOpen) talk.fetch ??= ask(run, talk);
  if (talk.fetch !== undefined) {
    const { result } = talk.fetch;
    if (result === undefined) return { k: 'fetch', fetch: talk.fetch };
    talk.fetch = undefined;
    write(run, result.err ?? '', 2);
    write(run, result.out ?? '');
    if (result.status !== 0 || result.isLast === true) return result.status;
    if (talk.isTelnet && !talk.isOpen) write(run, `Connected to ${talk.host}\n`);
    talk.isOpen = true;
  }
  for (let text = talk.hasEnded ? undefined : read(run); text !== null; text = read(run)) {
    if (text === undefined) {
      talk.hasEnded = true;
      break;
    }
    talk.input += talk.isTelnet ? text.replace(/\r?\n/g, '\r\n') : text;
  }
  const request = nextRequest(talk);
  if (request !== undefined) {
    talk.fetch = ask(run, talk, request);
    return { k: 'fetch', fetch: talk.fetch };
  }
  return talk.hasEnded ? 0 : INPUT;
}

/** HTTP requests are sent once they are complete; any other input is sent at once as raw text. */
function nextRequest(talk: Conversation): AppRequest | RawText | undefined {
  const { input, hasEnded, connection } = talk;
  if (input === '') return undefined;
  if (!/^[A-Z]+ \S+ HTTP\/\d/.test(input)) {
    talk.input = '';
    return { text: input, connection: hasEnded ? undefined : connection };
  }
  const [head = ''] = /^[\s\S]*?\r?\n\r?\n/.exec(input) ?? [];
  if (head === '') {
    if (hasEnded) talk.input = '';
    return undefined;
  }
  const [, method = '', path = ''] = /^(\S+) (\S+)/.exec(head) ?? [];
  const headers = Object.fromEntries(
    Array.from(head.matchAll(/^([\w-]+):[ \t]*(.*?)\r?$/gm), ([, name, value]) => [name, value]),
  );
  const length = Number(Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-length')?.[1] ?? 0);
  if (input.length < head.length + length && !hasEnded) return undefined;
  talk.input = input.slice(head.length + length);
  const written = input.slice(0, head.length + length);
  return {
    method,
    path,
    headers,
    ...(length > 0 && { body: input.slice(head.length, head.length + length) }),
    written,
  };
}

/** The answer as it is sent over the network. */
export function answerText(answer: AppResponse | RawText, reason: string): string {
  if (isRawText(answer)) return answer.text;
  if (answer.written !== undefined) return answer.written;
  const body = typeof answer.body === 'string' ? answer.body : JSON.stringify(answer.body);
  const headers = Object.entries({ ...answer.headers, 'Content-Length': String(body.length), Connection: 'close' });
  return `HTTP/1.1 ${answer.status} ${reason}\r\n${headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n${body}`;
}
