/** When a replay ends, other buttons take the places of its own. A press that comes just then was meant for the replay. */
import { useEffect, useState } from 'react';
import { strayPressMs } from '../../../words/offer.ts';

/** @returns true for a moment after the end of a replay, in which the buttons must ignore presses */
export function useStrayPresses(isReplaying = false): boolean {
  const [wasReplaying, setWasReplaying] = useState(isReplaying);
  if (isReplaying && !wasReplaying) setWasReplaying(true);
  useEffect(() => {
    if (isReplaying || !wasReplaying) return;
    const timer = setTimeout(() => setWasReplaying(false), strayPressMs);
    return () => clearTimeout(timer);
  }, [isReplaying, wasReplaying]);
  return wasReplaying && !isReplaying;
}
