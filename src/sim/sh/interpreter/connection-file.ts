/** bash's `/dev/tcp/HOST/PORT`: a redirection that connects to a server, used to test ports or to talk to them without other tools. */

import type { ExpansionState, ShellRun, Stream } from '../task.ts';
import { reap, spawn } from './processes.ts';

/** The tool that connects, whether or not the image has `nc`. */
export const CONNECT = '/dev/tcp';

const PATH = /^\/dev\/tcp\/([^/]+)\/(\d+)$/;

export function isConnection({ task }: ShellRun, path: string): boolean {
  return task.isBash && PATH.test(path);
}

/** @returns the connection, an error message, or undefined while it is being opened */
export function openConnection(run: ShellRun, words: ExpansionState, path: string): Stream | string | undefined {
  const [, host = '', port = ''] = PATH.exec(path) ?? [];
  const nothing: Stream = { k: 'device', name: 'null' };
  if (words.connecting === undefined) {
    const capture: Stream = { k: 'capture', text: '' };
    const pid = spawn(run, [CONNECT, '-zv', host, port], { files: [nothing, nothing, capture] });
    words.connecting = { pid, heard: capture };
    run.task.wait = { k: 'children', pids: [pid] };
    return undefined;
  }
  const { pid, heard: capture } = words.connecting;
  words.connecting = undefined;
  if (reap(run, pid) !== 0) return /: ([^:\n]+)\n*$/.exec(capture.text)?.[1] ?? 'Connection refused';
  const outgoing = { text: '' };
  const incoming = { text: '' };
  // The test of the port has printed its source port, so the data uses the same connection.
  spawn(run, [CONNECT, '-p', capture.text.trim() || '0', host, port], {
    files: [{ k: 'pipe', pipe: outgoing, end: 'read' }, { k: 'pipe', pipe: incoming, end: 'write' }, nothing],
  });
  return { k: 'socket', incoming, outgoing };
}
