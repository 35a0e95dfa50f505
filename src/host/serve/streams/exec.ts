/** `exec` and `attach`: streams input into the container and its output back. */

import type { HttpRequest, HttpResponse } from '../../../sim/k8s/api/http.ts';
import type { StreamInput } from '../../../sim/k8s/api/protocols/cri.ts';
import { internalError, success } from '../../../sim/k8s/api/status.ts';
import type { ReplyEvent } from '../../../sim/kernel/events.ts';
import { bytesOf, openBytes, textOf } from '../../../sim/lib/bytes.ts';
import type { ClientRequest, LiveWorld } from '../live-world.ts';
import type { Channels } from './channels.ts';

export interface ExecOptions {
  readonly live: LiveWorld;
  readonly from: Pick<ClientRequest, 'host' | 'address' | 'tls'>;
  /** The request with the client's token and impersonation headers; its path ends in `/exec` or `/attach`. */
  readonly request: HttpRequest;
  readonly command: readonly string[];
  readonly container: string | undefined;
  readonly hasInput: boolean;
  readonly isTerminal: boolean;
}

interface Output {
  readonly stdout?: string;
  readonly stderr?: string;
}

export function runExec(options: ExecOptions, channels: Channels): void {
  const { live, from, request, command, container, hasInput, isTerminal } = options;
  const body = { container, command, isOpen: true, ...(hasInput && { keepsStdin: true }) };
  const call = live.ask<HttpResponse, Output>(
    { type: 'request', ...from, body: { ...request, body }, timeoutMs: 0 },
    (event) => {
      if (event.type !== 'STREAM') {
        channels.end(endOf(event));
        return;
      }
      const { stdout = '', stderr = '' } = event.item;
      // A terminal needs \r\n to start a new line at the left edge.
      const shown = (text: string) => bytesOf(isTerminal ? text.replace(/\r?\n/g, '\r\n') : text);
      if (stdout !== '') channels.out(shown(stdout));
      if (stderr !== '') channels.out(shown(stderr), 'stderr');
    },
  );
  if (typeof call === 'string') {
    channels.end(internalError(call));
    return;
  }
  const feed = (input: StreamInput) => live.feed(call, input);
  if (hasInput) readInput(channels, feed);
  if (isTerminal) channels.onResize(feed);
  channels.onGone(() => live.closeConnections(call));
}

/** Input is decoded as a stream, because a multi-byte character may be split between two chunks. */
function readInput(channels: Channels, feed: (input: StreamInput) => void): void {
  let held = Buffer.alloc(0);
  channels.onInput((bytes) => {
    const all = bytes === undefined ? held : held.length === 0 ? bytes : Buffer.concat([held, bytes]);
    const end = all.length - (bytes === undefined ? 0 : openBytes(all));
    held = Buffer.from(all.subarray(end));
    if (end > 0) feed({ stdin: textOf(all.subarray(0, end)) });
    if (bytes === undefined) feed({ ends: true });
  });
}

function endOf(event: ReplyEvent<unknown, HttpResponse>): object {
  if (!event.ok) return internalError(event.error);
  const { body, status } = event.body;
  if (typeof body === 'object' && body !== null) return body;
  return status < 400 ? success() : internalError(String(body));
}
