/**
 * Text over plain TCP or UDP: what `nc` and `telnet` send, and what servers of protocols other than HTTP answer.
 * Each piece of text from the client is a request. An interactive client sends several over one connection.
 */
export interface RawText {
  readonly text: string;
  /** The client's id for a connection that stays open. Absent: the client sends nothing more. */
  readonly connection?: number | undefined;
  /** In an answer: the server closes the connection. */
  readonly closes?: true | undefined;
}

export function isRawText(body: unknown): body is RawText {
  return typeof body === 'object' && body !== null && 'text' in body && typeof body.text === 'string';
}
