/** A signal has one listener for all its followers, because Node warns of more than ten. */
const followers = new WeakMap<AbortSignal, AbortController[]>();

/** `AbortSignal.any`, which Safari has only since 17.4 and Firefox since 124. @returns a signal that is aborted with the first of these */
export function anySignal(...signals: readonly (AbortSignal | undefined)[]): AbortSignal {
  const any = new AbortController();
  for (const signal of signals) {
    if (signal?.aborted) any.abort(signal.reason);
    else if (signal) followersOf(signal).push(any);
  }
  return any.signal;
}

function followersOf(signal: AbortSignal): AbortController[] {
  const known = followers.get(signal);
  if (known) return known;
  const added: AbortController[] = [];
  followers.set(signal, added);
  signal.addEventListener('abort', () => {
    for (const follower of added.splice(0)) follower.abort(signal.reason);
  });
  return added;
}
