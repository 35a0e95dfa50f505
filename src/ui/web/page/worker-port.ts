/** The page's end of its Web Worker. An embed loads the worker only when it comes into sight, so a post costs its reader nothing before that. */
import type { Start, ToPage, ToWorker } from '../frame/messages.ts';
import { windowSize } from './start.ts';

export interface WorkerPort {
  /** Messages wait until the worker is started. */
  send(message: ToWorker): void;
  terminate(): void;
}

export function openWorker(start: Start, onMessage: (message: ToPage) => void, onError: () => void): WorkerPort {
  let worker: Worker | undefined;
  const waiting: ToWorker[] = [];
  const send = (message: ToWorker) => void (worker ? worker.postMessage(message) : waiting.push(message));
  const load = () => {
    worker = new Worker(new URL('worker.js', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data }) => onMessage(data));
    worker.addEventListener('error', onError);
    // A hidden frame has had no size until now.
    send({ type: 'start', ...start, ...windowSize() });
    for (const message of waiting.splice(0)) send(message);
  };
  const followSight = (isInSight: boolean) => {
    if (worker) send({ type: 'sight', isInSight });
    else if (isInSight) load();
    if (worker && !isInSight) send({ type: 'keep' });
  };
  if (start.isEmbedded)
    new IntersectionObserver((changes) => followSight(changes.at(-1)?.isIntersecting === true)).observe(document.body);
  else load();
  return { send, terminate: () => worker?.terminate() };
}
