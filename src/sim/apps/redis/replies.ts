/** The replies of redis as text, and commands that are typed as text. */
import type { RedisReply } from './store.ts';

/** Formats a reply like redis-cli on a terminal. @source redis:src/redis-cli.c cliFormatReplyTTY */
export function showReply(reply: RedisReply): string {
  switch (reply.k) {
    case 'number':
      return `(integer) ${reply.number}\n`;
    case 'error':
      return `(error) ${reply.text}\n`;
    case 'status':
      return `${reply.text}\n`;
    case 'text':
      return reply.text === undefined ? '(nil)\n' : `${JSON.stringify(reply.text)}\n`;
    case 'list': {
      const width = String(reply.items.length).length;
      const lines = reply.items.map((item, index) => `${String(index + 1).padStart(width)}) ${JSON.stringify(item)}\n`);
      return lines.join('') || '(empty array)\n';
    }
  }
}

/** Formats a reply like redis-cli when its output is not a terminal. */
export function printReply(reply: RedisReply): string {
  switch (reply.k) {
    case 'number':
      return `${reply.number}\n`;
    case 'list':
      return reply.items.length === 0 ? '\n' : reply.items.map((item) => `${item}\n`).join('');
    default:
      return `${reply.text ?? ''}\n`;
  }
}

/** Formats a reply in the protocol RESP. @source https://redis.io/docs/latest/develop/reference/protocol-spec */
export function respText(reply: RedisReply): string {
  const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;
  switch (reply.k) {
    case 'status':
      return `+${reply.text}\r\n`;
    case 'error':
      return `-${reply.text}\r\n`;
    case 'number':
      return `:${reply.number}\r\n`;
    case 'text':
      return reply.text === undefined ? '$-1\r\n' : bulk(reply.text);
    case 'list':
      return `*${reply.items.length}\r\n${reply.items.map(bulk).join('')}`;
  }
}

/** Splits a line into words: `set greeting "hello world"`. */
export function wordsOf(line: string): string[] {
  return Array.from(
    line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g),
    ([, double, single, plain]) => double ?? single ?? plain ?? '',
  );
}
