/** Turns clicks, taps, swipes and the mouse wheel on the terminal into cells and rows. */
import type { Terminal } from '@xterm/xterm';

export interface GestureListeners {
  readonly onTap: (row: number, column: number) => void;
  /** Positive for down. */
  readonly onScroll: (rows: number) => void;
}

/** A pointer that moves further is swiping or selecting. */
const tapSlackPx = 8;

export function listenForGestures(terminal: Terminal, { onTap, onScroll }: GestureListeners): void {
  const screen = terminal.element?.querySelector<HTMLElement>('.xterm-screen');
  if (!screen) return;
  let pressed: { readonly x: number; readonly y: number; lastY: number; hasMoved: boolean } | undefined;
  let scrolledPx = 0;
  const scrollBy = (pixels: number) => {
    const rowPx = screen.clientHeight / terminal.rows;
    scrolledPx += pixels;
    const rows = Math.trunc(scrolledPx / rowPx);
    scrolledPx -= rows * rowPx;
    if (rows !== 0) onScroll(rows);
  };
  screen.addEventListener('pointerdown', ({ button, clientX: x, clientY: y }) => {
    pressed = button === 0 ? { x, y, lastY: y, hasMoved: false } : undefined;
  });
  screen.addEventListener('pointermove', ({ clientX, clientY, pointerType }) => {
    if (!pressed) return;
    pressed.hasMoved ||= Math.hypot(clientX - pressed.x, clientY - pressed.y) > tapSlackPx;
    if (!pressed.hasMoved || pointerType === 'mouse') return;
    scrollBy(pressed.lastY - clientY);
    pressed.lastY = clientY;
  });
  screen.addEventListener('pointerup', ({ clientX, clientY }) => {
    const isTap = pressed?.hasMoved === false;
    pressed = undefined;
    if (!isTap) return;
    const { left, top, width, height } = screen.getBoundingClientRect();
    onTap(
      Math.floor(((clientY - top) / height) * terminal.rows),
      Math.floor(((clientX - left) / width) * terminal.cols),
    );
  });
  terminal.attachCustomWheelEventHandler((event) => {
    // With Ctrl, the browser zooms.
    if (event.ctrlKey) return false;
    event.preventDefault();
    scrollBy(event.deltaY);
    return false;
  });
}
