/** The few globals of a Web Worker that the tutor uses, with types. */
import type { ToPage, ToWorker } from '../messages.ts';

interface WorkerEvents {
  readonly message: { readonly data: ToWorker };
  readonly error: { readonly error: unknown };
  readonly unhandledrejection: { readonly reason: unknown };
}
declare const self: {
  postMessage(message: ToPage): void;
  addEventListener<Name extends keyof WorkerEvents>(name: Name, listener: (event: WorkerEvents[Name]) => void): void;
};

type Message<Type> = Extract<ToWorker, { type: Type }> | (ToWorker & { type: Type });

const listeners = new Map<string, (message: never) => void>();
/** Messages for which there is no listener yet, because the tutor is still loading. */
let waiting: ToWorker[] = [];

self.addEventListener('message', ({ data }) => {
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

export function send(message: ToPage): void {
  self.postMessage(message);
}

export function onUncaught(listener: (error: unknown) => void): void {
  self.addEventListener('error', ({ error }) => listener(error));
  self.addEventListener('unhandledrejection', ({ reason }) => listener(reason));
}
