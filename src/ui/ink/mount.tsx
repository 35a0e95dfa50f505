/** Runs `<App>` on a terminal that already shows the first frame. */
import { render } from 'ink';
import { plainFrame } from './plain-frame.ts';
import { App } from './screens/app.tsx';
import type { TerminalApp } from './terminal-app.ts';
import { asciiLine } from './theme.ts';

export interface Painter {
  /** Call when the terminal's content was lost or its size changed: it writes every row. */
  redraw(width: number, height: number): void;
  close(): void;
}

export interface PainterTarget {
  readonly width: number;
  readonly height: number;
  write(text: string): void;
}

/** @param onBug  called with an error thrown by a component; nothing is drawn afterwards */
export function mountApp(target: PainterTarget, app: TerminalApp, onBug: (error: unknown) => void): Painter {
  const screen = createScreen(target, app.model().theme.isAscii);
  // The platform handles input, signals, the cursor and the alternate screen.
  const instance = render(<App app={app} />, {
    stdout: screen.stream as unknown as NodeJS.WriteStream,
    exitOnCtrlC: false,
    patchConsole: false,
    interactive: true,
    incrementalRendering: true,
    isScreenReaderEnabled: false,
    maxFps: 1_000,
  });
  let redraws = 0;
  instance.waitUntilExit().catch(onBug);
  return {
    redraw(width, height) {
      screen.whileMuted(instance.clear);
      screen.clear(width, height);
      // Another key draws everything again, also if nothing has changed.
      instance.rerender(<App key={++redraws} app={app} />);
    },
    close: () => screen.whileMuted(instance.unmount),
  };
}

/** The stream to which Ink writes. */
function createScreen(target: PainterTarget, isAscii: boolean) {
  let isMuted = false;
  /** Ink expects the cursor where its last frame ended, so its first frame on a screen is written from the top. */
  let isFresh = true;
  const stream = {
    isTTY: true,
    columns: target.width,
    rows: target.height,
    write(data: string, callback?: () => void) {
      if (!isMuted) {
        const isFirst = isFresh && data.includes('\n');
        if (isFirst) isFresh = false;
        const text = isFirst ? plainFrame(data.split('\n')) : data;
        target.write(isAscii ? asciiLine(text) : text);
      }
      callback?.();
      return true;
    },
    on: () => stream,
    off: () => stream,
  };
  return {
    stream,
    whileMuted(act: () => void) {
      isMuted = true;
      act();
      isMuted = false;
    },
    clear(width: number, height: number) {
      stream.columns = width;
      stream.rows = height;
      isFresh = true;
      target.write('\x1b[2J');
    },
  };
}
