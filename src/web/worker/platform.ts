/** The tutor's platform in a Web Worker: screen, keys and storage are messages to and from the page. */
import type { Platform, Program } from '../../platform/platform.ts';
import type { Conversation, ConversationOptions, Device } from '../../platform/terminal.ts';
import type { Start } from '../messages.ts';
import { createBrowserFiles } from './files.ts';
import { onMessage, onUncaught, send } from './scope.ts';

export function createWorkerPlatform(start: Start): Platform {
  const files = createBrowserFiles(start.files, (path, file) => send({ type: 'file', path, file }));
  onMessage('file', ({ path, file }) => files.take(path, file));
  return {
    files,
    program: createProgram(),
    canCopy: true,
    examples: 'browser',
    download: (name, text) => send({ type: 'download', name, text }),
    openDevice: (_options, first) => openDevice(start, first),
    openConversation: async (options) => openConversation(options),
  };
}

function createProgram(): Program {
  const exitListeners: ((status: number) => void)[] = [];
  let complaints = '';
  return {
    id: 1,
    exit(status) {
      for (const listener of exitListeners.splice(0)) listener(status);
      send({ type: 'exit', text: complaints });
    },
    onExit: (listener) => void exitListeners.push(listener),
    onBug: onUncaught,
    complain(text) {
      complaints += text;
    },
  };
}

/** What is typed and resized while the tutor is loading waits in the queue of `onMessage`. */
function openDevice(start: Start, first: (width: number, height: number) => string): Device {
  let { width, height } = start;
  let unsent = '';
  /** Ink writes a frame in several pieces; the page gets them as one message. */
  const write = (text: string) => {
    if (unsent === '')
      queueMicrotask(() => {
        send({ type: 'output', text: unsent });
        unsent = '';
      });
    unsent += text;
  };
  write(first(width, height));
  return {
    get width() {
      return width;
    },
    get height() {
      return height;
    },
    write,
    onTyped: (listener) => onMessage('typed', ({ text }) => listener(text)),
    onResize: (listener) =>
      onMessage('resize', (size) => {
        ({ width, height } = size);
        listener();
      }),
    onResume: () => {},
    // The page sends taps and swipes itself, and leaves selecting to xterm.js.
    listenToMouse: () => {},
    suspend: () => {},
    handOver: (action) => action(),
    leave: () => {},
  };
}

function openConversation({ onLine, onInterrupt, onEnd }: ConversationOptions): Conversation {
  let isTyping = false;
  // The tutor can take lines only after this function has returned.
  setTimeout(() => {
    onMessage('line', ({ text }) => onLine(text));
    onMessage('interrupt', onInterrupt);
  });
  onMessage('typing', (message) => {
    ({ isTyping } = message);
  });
  return {
    write: (text) => send({ type: 'output', text }),
    ask: (text) => send({ type: 'prompt', text }),
    get isTyping() {
      return isTyping;
    },
    end: onEnd,
  };
}
