/** The worker's end of the messages to and from the page. */
import type { Frame } from '../frame/frame.ts';
import type { ToPage, ToWorker } from '../frame/messages.ts';

type Message<Type> = Extract<ToWorker, { type: Type }> | (ToWorker & { type: Type });

const listeners = new Map<string, (message: never) => void>();
/** Messages for which there is no listener yet, because the tutor is still loading. */
let waiting: ToWorker[] = [];

self.addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  const listener = listeners.get(data.type);
  if (listener) listener(data as never);
  else waiting.push(data);
});

/** Sets the listener for one type of message; it also gets those that came earlier. */
export function onMessage<Type extends ToWorker['type']>(type: Type, listener: (message: Message<Type>) => void): void {
  listeners.set(type, listener);
  const earlier = waiting.filter((message): message is Message<Type> => message.type === type);
  waiting = waiting.filter((message) => message.type !== type);
  for (const message of earlier) listener(message);
}

let unfinished: () => Promise<unknown> = async () => {};

/** The page ends this worker when it reopens, so that message waits for this work. */
export function beforeLeaving(work: typeof unfinished): void {
  unfinished = work;
}

export function send(message: ToPage): void {
  if (message.type === 'reopen') void unfinished().then(() => self.postMessage(message));
  else self.postMessage(message);
}

const shown = new Map<string, { readonly part: unknown; readonly json: string }>();

/** Sends those parts of a frame that the page does not have yet. */
export function show(frame: Partial<Frame>): void {
  const changed = Object.entries(frame).filter(([name, part]) => {
    const before = shown.get(name);
    if (before && before.part === part) return false;
    const json = JSON.stringify(part ?? null);
    shown.set(name, { part, json });
    return json !== before?.json;
  });
  if (changed.length > 0) send({ type: 'frame', parts: Object.fromEntries(changed) });
}

export function onUncaught(listener: (error: unknown) => void): void {
  self.addEventListener('error', (event) => {
    // Otherwise the page would report that the worker could not be loaded.
    event.preventDefault();
    listener(event.error);
  });
  self.addEventListener('unhandledrejection', ({ reason }) => listener(reason));
}

/** The worker's script is one folder below the site's root. */
export const site = new URL('..', location.href);
/** Whether a phone can open the site. */
export const isSitePublic = !/^(127\.|localhost$|\[::1\]$)/.test(site.hostname);
