/**
 * Everything that lessons, shell and UI need from the platform. `src/host/nodejs` implements it for Node; the entry point creates it once and
 * passes it on. `src/ui/web/worker` implements it for a browser.
 */
import type { Examples } from './examples.ts';
import type { Files } from './files.ts';
import type { SharedFolder } from './shared-folder.ts';
import type { Conversation, ConversationOptions, Device, DeviceOptions } from './terminal.ts';

export interface TutorPlatform {
  readonly files: Files;
  readonly program: Program;
  /** Compression for shared sessions; without it, as in a browser, they are compressed with deflate. */
  readonly brotli?: Brotli;
  /** The checkout that `--examples` names; `browser` where there can be none. */
  readonly examples?: Examples | 'browser' | undefined;
  /** The folder that `--files` names. */
  readonly sharedFolder?: SharedFolder | undefined;
  /** Opens the folder that a project remembers; absent in a browser. */
  readonly openFolder?: ((path: string) => Promise<SharedFolder>) | undefined;
  /** Hands a file to the user, on a platform whose own files they cannot reach. */
  readonly download?: (name: string, text: string) => void;
  /** False if the terminal is known to ignore OSC 52 (copy to clipboard). */
  readonly canCopy: boolean;
  openConversation(options: ConversationOptions): Promise<Conversation>;
}

/** A platform with a terminal. */
export interface Platform extends TutorPlatform {
  /**
   * Takes over the screen.
   * @param first  returns the first frame, written together with the switch so that the screen is never empty
   */
  openDevice(options: DeviceOptions, first: (width: number, height: number) => string): Device;
}

/** The running program. */
export interface Program {
  /** Unique among running processes. */
  readonly id: number;
  exit(status: number): void;
  /** Calls the listener with the exit status, however the program ends. */
  onExit(listener: (status: number) => void): void;
  /** Calls the listener with uncaught errors. */
  onBug(listener: (error: unknown) => void): void;
  /** Prints a message to stderr, outside the UI. */
  complain(text: string): void;
}

export interface Brotli {
  pack(bytes: Uint8Array): Uint8Array;
  /** Throws on invalid data, or if the result would exceed `maxBytes`. */
  unpack(packed: Uint8Array, maxBytes: number): Uint8Array;
}
