/** Line-based conversation on the process's terminal. */
import { constants } from 'node:os';
import { createInterface, type Key } from 'node:readline';
import type { Conversation, ConversationOptions } from '../../platform/terminal.ts';
import { endingSignals, whenTerminalIsFree } from './device.ts';

/** @param isDumb  the terminal cannot position text, so line editing is off */
export function openConversation(options: ConversationOptions, isDumb: boolean): Conversation {
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    terminal: !isDumb,
    completer: (line: string, done: (error: null, result: [string[], string]) => void) => {
      void options.complete(line).then(({ from, candidates }) => done(null, [[...candidates], line.slice(from)]));
    },
  });
  lines.on('line', options.onLine);
  lines.on('SIGINT', options.onInterrupt);
  lines.on('close', options.onEnd);
  process.stdin.on('keypress', (_, key?: Key) => key?.name === 'escape' && options.onEscape?.());
  exitOnSignals();
  return {
    reportsEscape: !isDumb && process.stdin.isTTY === true,
    write: (text) => whenTerminalIsFree(() => process.stdout.write(text)),
    ask(prompt) {
      lines.setPrompt(prompt);
      whenTerminalIsFree(() => lines.prompt());
    },
    get isTyping() {
      return lines.line !== '';
    },
    end: () => lines.close(),
  };
}

/** A signal without a handler would skip the exit listeners, which save the learner's work. */
export function exitOnSignals(): void {
  for (const signal of endingSignals) process.on(signal, () => process.exit(128 + constants.signals[signal]));
}
