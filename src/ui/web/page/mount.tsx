/** Takes over the static HTML. Every update is a transition, which React works on in short tasks. */
import { startTransition, useEffect, useState } from 'react';
import { hydrateRoot } from 'react-dom/client';
import type { StaticPage } from '../frame/frame.ts';
import { App } from '../view/app.tsx';
import { type Host, HostContext, type PageState, ShellContext } from '../view/parts/host.ts';

/** @returns a function that draws a state */
export function mount({ frame, root }: StaticPage, host: Host): Promise<(state: PageState) => void> {
  return new Promise((resolve) => {
    function Page() {
      const [shown, setShown] = useState<{ host: Host; state: PageState }>({
        host: { ...host, root },
        state: { frame },
      });
      useEffect(() => resolve((state) => startTransition(() => setShown({ host, state }))), []);
      return (
        <HostContext value={shown.host}>
          <ShellContext value={shellOf(shown.state)}>
            <App {...shown.state} />
          </ShellContext>
        </HostContext>
      );
    }
    startTransition(() => void hydrateRoot(document.getElementById('page') ?? document.body, <Page />));
  });
}

function shellOf({ editing, frame: { handled, prompt } }: PageState) {
  if (handled === undefined || !prompt || prompt.isScripted) return 'absent';
  return editing ? 'editing' : 'ready';
}
