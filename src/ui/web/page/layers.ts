/** Gives each open dialog, sheet or view an entry in the browser's history, so that Back closes it. Closing it otherwise takes its entry back. */

/** The state of an entry. The entries of one screen share their `stack`, and the screen's own has the depth 0. */
interface Layer {
  readonly stack: number;
  readonly depth: number;
}

/** A reload keeps the entry. */
let current = layerIn(history.state);
/** Set while the page goes back by itself, which takes a moment: what must wait for that. */
let waiting: (() => void)[] | undefined;

function layerIn(state: unknown): Layer | undefined {
  if (typeof state !== 'object' || state === null || !('stack' in state && 'depth' in state)) return undefined;
  return { stack: Number(state.stack), depth: Number(state.depth) };
}

/** False while the page goes back by itself, which would undo any change of the history. */
export function isSettled(): boolean {
  return waiting === undefined;
}

export function whenSettled(work: () => void): void {
  if (waiting) waiting.push(work);
  else work();
}

/** Goes back until at most `count` layers are left. */
export function dropLayers(count: number): void {
  const surplus = (current?.depth ?? 0) - count;
  if (surplus <= 0) return;
  waiting = [];
  history.go(-surplus);
}

/** Adds entries until there are `count` layers. */
export function addLayers(count: number): void {
  for (let depth = current?.depth ?? 0; depth < count; depth++) {
    const stack = current?.stack ?? Date.now();
    if (!current) history.replaceState({ stack, depth }, '');
    current = { stack, depth: depth + 1 };
    history.pushState(current, '');
  }
}

export function pushScreen(url: string): void {
  current = undefined;
  history.pushState(null, '', url);
}

/** Call on `popstate`. @returns how many layers the user has left, or undefined if they have gone to another screen */
export function layersLeft(): number | undefined {
  const [before, queued] = [current, waiting];
  [current, waiting] = [layerIn(history.state), undefined];
  if (!before || before.stack !== current?.stack) return undefined;
  const left = queued ? 0 : Math.max(0, before.depth - current.depth);
  for (const work of queued ?? []) whenSettled(work);
  return left;
}
