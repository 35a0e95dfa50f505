/** Line-based terminal in a pod, for the simulated laptop: `kubectl exec -it POD -- sh`, `kubectl run -it`. */

import { inputReaderOf, outlookOfCall } from '../../../sim/cluster/observe/streams.ts';
import type { AnswerEvent } from '../../../sim/cluster/world.ts';
import type { ExecOutput, StreamInput } from '../../../sim/k8s/api/protocols/cri.ts';
import type { CallResult } from '../../../sim/k8s/kubectl/connection.ts';
import type { CallId } from '../../../sim/kernel/io.ts';
import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import { endOfPaged } from '../../../sim/lib/linux/paged-output.ts';
import { REDRAW } from '../../../sim/lib/linux/redraw.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { resultOf } from '../gateway/gateway.ts';
import type { ShellPlace } from './place.ts';

export interface PodTerminal {
  /** Text before the cursor: a shell's prompt or a program's question. */
  prompt(): string;
  /** What has printed that prompt. */
  place(): ShellPlace;
  outlook(): Outlook;
  /** Ctrl-C while only the reading program runs. */
  interrupt(): Promise<void>;
  /** Types a line and waits until a program reads input again. @returns the last event if the command has exited */
  run(line: string, write: (text: string) => void, signal: AbortSignal): Promise<CallResult | undefined>;
}

/** With this sequence, `watch` and `top` begin a new screen. */
const CLEAR = '\x1b[H\x1b[J';
/** Time that output needs to arrive. */
const TRAVEL_MS = 10;
/** Longest wait for the echo of typed text. There is none while a password is typed. */
const ECHO_US = 100_000;
/** An unfinished line that nobody reads an answer to for this long is output, not a prompt. */
const PROMPT_US = 200_000;
const INTERRUPT_US = 1_000_000;

/** @returns `end` if the command exited without reading input */
export async function openPodTerminal(
  gateway: Gateway,
  call: CallId,
  write: (text: string) => void,
  signal: AbortSignal,
): Promise<{ readonly terminal: PodTerminal } | { readonly end: CallResult }> {
  const { world } = gateway;
  let received = '';
  let reader: ReturnType<typeof inputReaderOf>;
  let end: CallResult | undefined;
  const hear = (event: AnswerEvent<unknown, ExecOutput | string>) => {
    if (event.type !== 'STREAM') end = resultOf(event);
    else {
      const { item } = event;
      received += typeof item === 'string' ? item : 'stdout' in item ? item.stdout : item.stderr;
    }
  };
  world.onAnswer(call, hear);
  const [inputs, opening] = [world.inputCount, world.inputs.at(-1)];
  /** A rewind drops the listener. If it has gone back to before the call, another call may have its id. @returns false in that case */
  const listenAgain = () => {
    const [logged] = inputs > (world.forgotten?.count ?? 0) ? world.inputsSince(inputs - 1, inputs) : [opening];
    const isOpen = logged?.at === opening?.at && logged?.step === opening?.step;
    if (isOpen) world.onAnswer(call, hear);
    return isOpen;
  };
  const feed = (input: StreamInput) => gateway.inject({ type: 'feed', call, item: input });

  /** Prints complete lines as they arrive; the rest after the last newline is the prompt. */
  async function follow(echo: string, show: (text: string) => void, given: AbortSignal): Promise<void> {
    let expected = echo;
    const began = world.now;
    const pass = (isAll: boolean) => {
      if (expected !== '' && received.length < expected.length && expected.startsWith(received) && !isAll) return;
      if (expected !== '' && received.startsWith(expected)) received = received.slice(expected.length);
      // A password is not echoed; only the newline after it is.
      else if (expected !== '') received = received.replace(/^\n/, '');
      expected = '';
      const length = isAll ? received.length : Math.max(received.lastIndexOf('\n') + 1, endOfPaged(received));
      if (length > 0) show(plain(received.slice(0, length).replaceAll(CLEAR, REDRAW)));
      received = received.slice(length);
    };
    let unfinishedSince: number | undefined;
    const isOver = () => {
      if (received.includes('\n') || endOfPaged(received) > 0) pass(false);
      const isUnfinished = received !== '' && expected === '' && inputReaderOf(world.kernel.state, call) === undefined;
      unfinishedSince = isUnfinished ? (unfinishedSince ?? world.now) : undefined;
      if (unfinishedSince !== undefined && world.now - unfinishedSince > PROMPT_US) pass(true);
      if (end !== undefined || !world.kernel.state.calls.has(call)) return true;
      // The typed line has arrived when its echo returns, or after ECHO_US without one.
      const hasArrived = expected !== echo || received !== '' || world.now > began + ECHO_US;
      return hasArrived && inputReaderOf(world.kernel.state, call) !== undefined;
    };
    if (!(await gateway.wait(isOver, given))) {
      feed({ stdin: '\x03' });
      // Who pressed Ctrl-C has seen it already.
      expected ||= '^C\n';
      const until = world.now + INTERRUPT_US;
      await gateway.wait(() => isOver() || world.now > until);
    }
    await gateway.skip(TRAVEL_MS);
    pass(end !== undefined);
    reader = inputReaderOf(world.kernel.state, call);
    if (end === undefined && !world.kernel.state.calls.has(call)) end = GONE;
  }

  feed({ rows: 24, columns: 80 });
  await follow('', write, signal);
  if (end !== undefined) return { end };
  const terminal: PodTerminal = {
    prompt: () => plain(received),
    place() {
      if (reader === 'unfinished') return { kind: 'unfinished', isInPod: true };
      return { kind: reader === 'shell' ? 'container' : 'program' };
    },
    outlook: () => outlookOfCall(world.kernel.state, call, world.now),
    async interrupt() {
      if (!listenAgain()) return;
      feed({ stdin: '\x03' });
      await follow('^C\n', () => undefined, new AbortController().signal);
    },
    async run(line, show, given) {
      if (!listenAgain()) return GONE;
      const typed = line.replace(/[\x00-\x1f]/g, ' ');
      received = '';
      // The tutor sends `exit` for Ctrl-D, but only shells understand it; other programs get the end of input.
      const endsInput = typed.trim() === 'exit' && inputReaderOf(world.kernel.state, call) === 'program';
      feed({ stdin: endsInput ? '\x04' : `${typed}\r` });
      await follow(endsInput ? '' : `${typed}\n`, show, given);
      return end;
    },
  };
  return { terminal };
}

/** Removes colours and cursor movements. */
function plain(text: string): string {
  return text.replace(/\x1b\[[\d;]*[A-Za-z]|\r/g, '');
}

/** The call no longer exists, because the world was rewound to a time before it. */
const GONE: CallResult = { ok: false, error: 'http2: client connection lost' };
