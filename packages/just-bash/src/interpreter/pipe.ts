/**
 * A pipe between two commands of a pipeline that run concurrently. Writing to a full pipe blocks;
 * writing after the reader has ended raises SIGPIPE.
 */

import {
  encodeUtf8ToBytes,
  latin1FromBytes,
  unsafeBytesFromLatin1,
} from "../encoding.js";
import type { InputStream, OutputSink } from "../types.js";
import { ExecutionAbortedError, ExecutionLimitError } from "./errors.js";

/** Capacity of a pipe, as in Linux. */
const CAPACITY = 65_536;

/** Buffer size of the C library for output to a pipe. */
const BUFFER_SIZE = 4_096;

/**
 * Waits for the other end of the pipe until `isOver`; `change` resolves when the condition should be
 * checked again.
 */
export type WaitForPipe = (
  isOver: () => boolean,
  change: Promise<void>,
) => Promise<void>;

/**
 * Callbacks of all waiting pipe ends. Any change wakes all of them, because in a pipeline the end of
 * one reader may end the commands before it.
 */
let waiting: (() => void)[] = [];

function nextChange(): Promise<void> {
  return new Promise((resolve) => waiting.push(resolve));
}

function changed(): void {
  const woken = waiting;
  waiting = [];
  for (const wake of woken) wake();
}

export class Pipe implements OutputSink {
  readonly isTerminal = false;
  /** Bytes written but not yet read, one character per byte. */
  private unread = "";
  /** Bytes in the writer's own buffer. */
  private buffered = "";
  private hasEnded = false;
  private isClosed = false;
  private isFollowed = false;
  /** Whether the reader needs more bytes than are available, even if the pipe is full. */
  private isTooShort = () => false;
  /** How each end waits; set when its command starts. */
  writerWaits: WaitForPipe = (_, change) => change;
  readerWaits: WaitForPipe = (_, change) => change;

  /**
   * @param stopWriter  sends SIGPIPE to the writer
   * @param mostBytes  limit for a reader that needs a whole line or its whole input at once
   */
  constructor(
    private readonly stopWriter: () => void,
    private readonly mostBytes: number,
  ) {}

  // Writing end

  write(text: string): void {
    this.writeBytes(latin1FromBytes(encodeUtf8ToBytes(text)));
  }

  writeBytes(bytes: string): void {
    const written = this.buffered + bytes;
    this.buffered = "";
    if (written === "") return;
    if (this.isClosed) {
      this.stopWriter();
      return;
    }
    this.unread += written;
    changed();
  }

  buffer(bytes: string): void {
    if (this.isFollowed || this.buffered.length + bytes.length >= BUFFER_SIZE) {
      this.writeBytes(bytes);
    } else this.buffered += bytes;
  }

  room(signal?: AbortSignal): Promise<void> | undefined {
    const hasRoom = () =>
      this.isClosed || this.unread.length < CAPACITY || this.isTooShort();
    if (hasRoom()) return undefined;
    return this.until(hasRoom, this.writerWaits, signal).then(() => {
      if (this.isClosed) this.stopWriter();
    });
  }

  follow(): void {
    if (this.isFollowed) return;
    this.isFollowed = true;
    this.writeBytes("");
    if (this.isClosed) this.stopWriter();
    changed();
  }

  end(): void {
    this.writeBytes("");
    this.hasEnded = true;
    changed();
  }

  // Reading end

  /** All unread bytes. */
  get text(): string {
    return this.unread;
  }

  get isAtEnd(): boolean {
    return this.hasEnded;
  }

  get isDrained(): boolean {
    return this.hasEnded && this.unread === "";
  }

  take(length: number = this.unread.length): string {
    const taken = this.unread.slice(0, length);
    this.unread = this.unread.slice(length);
    changed();
    return taken;
  }

  /**
   * Waits until the available input is enough, or complete.
   * @param output  output of the reader: a command that follows endless input ends when its own reader
   * ends
   */
  async fill(
    isEnough: (text: string) => boolean,
    signal?: AbortSignal,
    output?: OutputSink,
  ): Promise<void> {
    const isOver = () =>
      this.hasEnded ||
      this.unread.length > this.mostBytes ||
      isEnough(this.unread);
    if (isOver()) return this.checkSize(this.unread.length);
    this.isTooShort = () => !isOver();
    changed();
    try {
      await this.until(isOver, this.readerWaits, signal, () => {
        if (this.isFollowed) output?.follow?.();
      });
    } finally {
      this.isTooShort = () => false;
    }
    this.checkSize(this.unread.length);
  }

  private checkSize(bytes: number): void {
    if (bytes <= this.mostBytes) return;
    throw new ExecutionLimitError(
      `a pipe that is read at once: (${this.mostBytes} bytes)`,
      "output_size",
    );
  }

  async readAll(signal?: AbortSignal): Promise<string> {
    const pieces: string[] = [];
    let bytes = 0;
    while (!this.hasEnded || this.unread !== "") {
      await this.fill((text) => text !== "", signal);
      bytes += this.unread.length;
      this.checkSize(bytes);
      pieces.push(this.take());
    }
    return pieces.join("");
  }

  /** Closes the reading end. */
  close(): void {
    this.isClosed = true;
    this.unread = "";
    if (this.isFollowed && !this.hasEnded) this.stopWriter();
    changed();
  }

  /** The reading end as the `input` of a command. */
  stream(
    signal: AbortSignal | undefined,
    output: OutputSink | undefined,
  ): InputStream {
    return {
      isFollowed: () => this.isFollowed,
      readLines: async () => {
        await this.fill((text) => text.includes("\n"), signal, output);
        const length = this.hasEnded
          ? this.unread.length
          : this.unread.lastIndexOf("\n") + 1;
        return unsafeBytesFromLatin1(this.take(length));
      },
    };
  }

  private async until(
    isSo: () => boolean,
    wait: WaitForPipe,
    signal: AbortSignal | undefined,
    beforeWait = () => {},
  ): Promise<void> {
    const isOver = () => signal?.aborted === true || isSo();
    const wake = () => changed();
    signal?.addEventListener("abort", wake, { once: true });
    try {
      while (!isOver()) {
        const change = nextChange();
        beforeWait();
        await wait(isOver, change);
      }
    } finally {
      signal?.removeEventListener("abort", wake);
    }
    if (signal?.aborted) throw new ExecutionAbortedError();
  }
}
