/** The shell of the simulated laptop, loaded lazily but usable from the first key. */

import { InputError } from '../../../../platform/input-error.ts';
import { laptopPrompt } from '../../../../shell/laptop/prompt/laptop-prompt.ts';
import { laptopPlace } from '../../../../shell/laptop/terminals/place.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';

/** Load the shell in the background after this delay, so that loading does not block the first keys. */
const warmUpAfterMs = 400;

type Shell = TutorShell & { warmUp?(): Promise<void> };

export function laptopShell(load: () => Promise<Shell>): TutorShell {
  let shell: Shell | undefined;
  let loading: Promise<Shell> | undefined;
  const open = () => {
    loading ??= load().then((loaded) => {
      shell = loaded;
      return loaded;
    });
    return loading;
  };
  // If loading fails, the first command reports it.
  setTimeout(
    () =>
      void open()
        .then((loaded) => loaded.warmUp?.())
        .catch(() => {}),
    warmUpAfterMs,
  );
  return {
    prompt: () => shell?.prompt() ?? laptopPrompt,
    place: () => shell?.place() ?? laptopPlace,
    outlook: () => shell?.outlook?.() ?? 'ends',
    second: () => shell?.second?.(),
    kubectlFailure: () => shell?.kubectlFailure?.(),
    whyOrigin: () => shell?.whyOrigin?.(),
    run: (line, write, signal) =>
      open().then(
        (opened) => opened.run(line, write, signal),
        (error) => {
          if (!(error instanceof InputError)) throw error;
          write(`${error.message}\n`);
          return error.status;
        },
      ),
    complete: (line, cursor) =>
      open().then(
        (opened) => opened.complete(line, cursor),
        () => ({ from: cursor, candidates: [] }),
      ),
  };
}
