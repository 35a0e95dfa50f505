/** Replaces a container's program in the copy of a real cluster: `serve PORT…` answers every request, `exit CODE` ends at once. */
import { end, httpRequestOf, print, type Server, type ServerRun } from '../shared/server.ts';
import { logIncoming, reportDatagram } from './stand-in.ts';

const NOT_SIMULATED = 'not simulated: the program of this container.';

export const copyStandIn: Server = {
  omitsTls: true,
  init: () => ({}),
  start(run) {
    const [verb, ...numbers] = run.me.args;
    if (verb === 'exit') {
      introduce(run, `exits with status ${numbers[0]}`);
      end(run, Number(numbers[0]));
      return;
    }
    // Another container of the pod may have taken a port already.
    const open = numbers.map(Number).filter((port) => run.io.listen(port, { protocol: 'both' }));
    introduce(run, open.length === 0 ? 'runs' : `listens on ${open.join(', ')}`);
  },
  onRequest(run, incoming) {
    reportDatagram(run.io, incoming);
    if (httpRequestOf(run, incoming) === undefined) return;
    logIncoming(run.io, run.me.config, incoming);
    const body = `${NOT_SIMULATED} A stand-in answers for ${run.io.hostname}.\n`;
    run.io.reply(incoming.call, { status: 200, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body });
  },
  stop: (run) => end(run, 0),
};

function introduce(run: ServerRun, does: string): void {
  const text = `${NOT_SIMULATED} A stand-in ${does}.`;
  print(run, `${text}\n`);
  run.io.meetLimit(text, { isExpected: true });
}
