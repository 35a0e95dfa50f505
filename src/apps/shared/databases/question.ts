/** A client's request to a database server, by host name, IP address or Unix socket. */

import type { Io } from '../../../kernel/io.ts';
import type { KernelEvent } from '../../../kernel/queue.ts';
import type { DnsAnswer, DnsQuestion } from '../../../lib/network/dns.ts';
import { isRawText } from '../../../lib/network/raw-text.ts';
import { hostsEntry, isIpv4, readResolver, searchNames } from '../../../lib/network/resolver.ts';
import type { PendingRequest } from '../../../sh/task.ts';
import type { DatabaseReply } from './protocol.ts';

export type QuestionAnswer =
  | { readonly k: 'reply'; readonly reply: DatabaseReply }
  /** Response of a server with its own protocol. */
  | { readonly k: 'body'; readonly body: object }
  /** The server is not a database. */
  | { readonly k: 'text'; readonly text: string }
  | { readonly k: 'failed'; readonly why: 'unknown host' | 'refused' | 'timeout' | 'no socket' };

/** A pending request. Plain data, because the client keeps it in its state. */
export type Question = PendingRequest<QuestionAnswer>;

type Given = Omit<Question, 'names' | 'ip' | 'answer'>;

export function startQuestion(io: Io, given: Given): Question {
  const { host, socket } = given;
  const question: Question = { ...given, names: [], ip: '', answer: undefined };
  if (host === '') {
    // The socket file exists only while the server runs, and only in its container.
    if (io.readFile(socket) === undefined) question.answer = { k: 'failed', why: 'no socket' };
    else connect(question, io, '127.0.0.1');
    return question;
  }
  const known = isIpv4(host) ? host : hostsEntry(io.readFile, host);
  if (known !== undefined) connect(question, io, known);
  else {
    question.names.push(...searchNames(host, readResolver(io.readFile)));
    lookUp(question, io);
  }
  return question;
}

/** Handles the REPLY to a DNS query or to the request itself. */
export function continueQuestion(question: PendingRequest, io: Io, event: KernelEvent): void {
  if (question.ip !== '') {
    const { body } = event;
    const error = String(event['error']);
    if (isRawText(body)) question.answer = { k: 'text', text: body.text };
    else if (isReply(body)) question.answer = { k: 'reply', reply: body };
    else if (event['ok'] === true && typeof body === 'object' && body !== null) question.answer = { k: 'body', body };
    else
      question.answer = { k: 'failed', why: /refused|reset|malformed|undefined/.test(error) ? 'refused' : 'timeout' };
    return;
  }
  const answers = event['ok'] === true ? (event['body'] as DnsAnswer).answers : [];
  const address = answers.find(({ type, data }) => type === 'A' && isIpv4(data))?.data;
  question.names.shift();
  if (address !== undefined) connect(question, io, address);
  else lookUp(question, io);
}

function isReply(body: unknown): body is DatabaseReply {
  return typeof body === 'object' && body !== null && 'k' in body && (body.k === 'answers' || body.k === 'refused');
}

function lookUp(question: PendingRequest, io: Io): void {
  const [name] = question.names;
  const { nameserver } = readResolver(io.readFile);
  if (name === undefined || nameserver === '') {
    question.answer = { k: 'failed', why: 'unknown host' };
    return;
  }
  const asked: DnsQuestion = { name, type: 'A' };
  io.request(`${nameserver}:53`, asked, { tag: question.tag, timeoutMs: 5_000, protocol: 'udp' });
}

function connect(question: PendingRequest, io: Io, ip: string): void {
  question.ip = ip;
  io.request(`${ip}:${question.port}`, question.request, { tag: question.tag, timeoutMs: question.timeoutMs });
}
