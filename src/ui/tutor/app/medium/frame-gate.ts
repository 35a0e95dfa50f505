/** Limits the frame rate: immediate after a key, smooth while the user is active, low when idle. */
import { soon } from '../../../../platform/next-turn.ts';

const smoothMs = 33;
const calmMs = 200;
const idleMs = 500;
/** The user counts as active for this long after a key. */
const attentionMs = 3_000;
/** After this long without a key, the user may be away. */
const absenceMs = 60_000;
/** Drawing takes at most one third of the time: on a busy machine, the cluster and the shell also have to get on. */
const timePerDrawing = 3;

/**
 * @param isSlow whether time runs so slowly that single events are watched
 * @returns a function that requests a frame, immediately if urgent; several requests give one frame
 */
export function createFrameGate(paint: () => void, isSlow: () => boolean): (isUrgent: boolean) => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isNow = false;
  let lastAt = 0;
  let drawingMs = 0;
  let askedAt = 0;
  const show = () => {
    timer = undefined;
    isNow = false;
    lastAt = performance.now();
    paint();
    // React draws in a microtask, which runs before this one.
    queueMicrotask(() => {
      drawingMs = performance.now() - lastAt;
    });
  };
  return (isUrgent) => {
    if (isUrgent) {
      askedAt = performance.now();
      clearTimeout(timer);
      timer = undefined;
      // Draw before pending timers: a key is more urgent than the next time slice of the cluster.
      if (!isNow) soon(show);
      isNow = true;
      return;
    }
    if (timer || isNow) return;
    const now = performance.now();
    const awayMs = now - askedAt;
    const wantedMs = awayMs < attentionMs || isSlow() ? smoothMs : awayMs < absenceMs ? calmMs : idleMs;
    const betweenMs = Math.max(wantedMs, timePerDrawing * drawingMs);
    timer = setTimeout(show, Math.max(0, betweenMs - (now - lastAt)));
  };
}
