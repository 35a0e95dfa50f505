/** User interfaces in a terminal: full screen, or line by line. */

/** Resets the colours and turns line wrapping on: the beginning of what a program writes when it gives the terminal back. */
export const restoreModes = '\x1b[0m\x1b[?7h';

/** A terminal in full-screen mode: takes ANSI text, returns raw key sequences. */
export interface Device {
  readonly width: number;
  readonly height: number;
  write(text: string): void;
  /** Input before the first listener is buffered. */
  onTyped(listener: (text: string) => void): void;
  onResize(listener: () => void): void;
  /** Called after the process resumes from Ctrl-Z: everything must be redrawn. */
  onResume(listener: () => void): void;
  /** While this is on, clicks and the wheel arrive as input, and most terminals select text only with Shift. */
  listenToMouse(isOn: boolean): void;
  suspend(): void;
  /** Releases the terminal while `action` runs, then takes it back. */
  handOver(action: () => Promise<void>): Promise<void>;
  leave(): void;
}

export interface DeviceOptions {
  readonly hasAlternateScreen: boolean;
  /** Called with the exit status when a signal ends the program, after the terminal is restored. */
  readonly onSignal: (status: number) => void;
  /** Path for an asciicast recording of the terminal. */
  readonly recording?: string | undefined;
}

/** Line-based output, for screen readers and terminals without cursor positioning. */
export interface Conversation {
  write(text: string): void;
  /** Prompts for a line. */
  ask(prompt: string): void;
  /** True while the user is typing a line. */
  readonly isTyping: boolean;
  /** Whether it calls `onEscape`. A pipe and a terminal that only sends whole lines do not. */
  readonly reportsEscape?: boolean;
  /** Closes the conversation. */
  end(): void;
}

export interface ConversationOptions {
  readonly onLine: (line: string) => void;
  /** Ctrl-C. */
  readonly onInterrupt: () => void;
  readonly onEscape?: () => void;
  readonly onEnd: () => void;
  /** @returns start index of the completed word, and its candidates */
  readonly complete: (line: string) => Promise<{ readonly from: number; readonly candidates: readonly string[] }>;
}
