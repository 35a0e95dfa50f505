/** The tutor's platform in a Web Worker. */
import type { Program, TutorPlatform } from '../../../platform/platform.ts';
import type { Conversation, ConversationOptions } from '../../../platform/terminal.ts';
import { createBrowserFiles } from './files.ts';
import { onMessage, onUncaught, send } from './scope.ts';
import { openStorage } from './storage.ts';

/** @param assets  take the place of the site's files of the same names */
export async function openWorkerPlatform(assets: ReadonlyMap<string, string>): Promise<TutorPlatform> {
  const storage = await openStorage({
    onOtherTab: (path, file) => files.take(path, file),
    onResult: (isStored) => send({ type: 'stored', isStored }),
  });
  const files = createBrowserFiles(storage.files, storage.store, assets);
  return {
    files: { ...files, flush: storage.flush },
    program: createProgram(storage.flush),
    canCopy: true,
    examples: 'browser',
    download: (name, text) => send({ type: 'download', name, text }),
    openConversation: async (options) => openConversation(options),
  };
}

/** @param flush  resolves to whether all files are stored */
function createProgram(flush: () => Promise<boolean>): Program {
  const exitListeners: ((status: number) => void)[] = [];
  let complaints = '';
  return {
    id: 1,
    exit(status) {
      for (const listener of exitListeners.splice(0)) listener(status);
      void flush().then((isStored) => send({ type: 'exit', text: complaints, isStored }));
    },
    onExit: (listener) => void exitListeners.push(listener),
    onBug: onUncaught,
    complain(text) {
      complaints += text;
    },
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
