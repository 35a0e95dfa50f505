/** The output shows a line only when it starts. Until then the prompt names it, or it would seem lost while a cluster loads or a command runs. */
import { useRef, useState } from 'react';

/** Most lines start sooner, and must not make the prompt flicker. */
const patienceMs = 300;

/** @returns the line that has waited too long, or ''; and a function that takes each line that is sent, and '' when none waits */
export function useWaitingLine(): [string, (line: string) => void] {
  const [shown, show] = useState('');
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const setWaiting = (line: string) => {
    clearTimeout(timer.current);
    if (line === '') show('');
    else timer.current = setTimeout(() => show(line), patienceMs);
  };
  return [shown, setWaiting];
}
