/** Replaces a container's program in the copy of a real cluster: `serve PORT…` answers every request, `exit CODE` ends at once. */
import { end, httpRequestOf, print, type Server } from '../shared/server.ts';

const NOT_SIMULATED = 'not simulated: the program of this container.';

export const copyStandIn: Server = {
  omitsTls: true,
  init: () => ({}),
  start(run) {
    const [verb, ...numbers] = run.me.args;
    if (verb === 'exit') {
      end(run, Number(numbers[0]), `${NOT_SIMULATED} A stand-in exits with status ${numbers[0]}.`, 'stdout');
      return;
    }
    // Another container of the pod may have taken a port already.
    const open = numbers.map(Number).filter((port) => run.io.listen(port, { protocol: 'both' }));
    print(run, `${NOT_SIMULATED} A stand-in ${open.length === 0 ? 'runs' : `listens on ${open.join(', ')}`}.\n`);
  },
  onRequest(run, incoming) {
    if (httpRequestOf(run, incoming) === undefined) return;
    const body = `${NOT_SIMULATED} A stand-in answers for ${run.io.hostname}.\n`;
    run.io.reply(incoming.call, { status: 200, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body });
  },
  stop: (run) => end(run, 0),
};
