/** `serve --incident`: the broken cluster of a seed, and the routes with which an agent works in it and is judged. */

import { provedIncident } from '../../../lessons/incidents/ahead/snapshot.ts';
import { ALL_AIDS, without } from '../../../lessons/incidents/aids.ts';
import { openCatalogue } from '../../../lessons/incidents/catalogue.ts';
import { isOtherMark } from '../../../lessons/incidents/drawing/catalogue-mark.ts';
import { createReferee } from '../../../lessons/incidents/referee.ts';
import { ticketOf } from '../../../lessons/incidents/steps.ts';
import { withinLimit } from '../../../lessons/start/time-limit.ts';
import { createGateway } from '../../../shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../shell/laptop/prompt/shell.lazy.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { onCallWords } from '../../../ui/tutor/modes/incident/words.ts';
import type { CommandContext } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { ownRoots } from '../lesson-roots.ts';
import type { Control, Route } from '../serve-control.ts';
import { planFrom } from './plan.ts';

export interface ServedIncident {
  readonly world: World;
  readonly ticket: string;
  readonly catalogueMark: string | undefined;
  readonly routes: Readonly<Record<string, Route>>;
  /** For a person, without `--json`. */
  greeting(control: Control): string;
}

const RUN_LIMIT_SECONDS = 600;

/** @returns what is wrong, if a flag is not valid */
export async function openServedIncident(parsed: Parsed, context: CommandContext): Promise<ServedIncident | string> {
  const other = ['cluster', 'seed', 'with-secrets'].find(
    (name) => parsed.values.has(name) || parsed.switches.has(name),
  );
  if (other !== undefined) return `--incident brings its own cluster: leave out --${other}.`;
  const plan = planFrom(parsed, 'incident');
  if (typeof plan === 'string') return plan;
  const { files } = context.platform;
  const catalogue = openCatalogue(files, ownRoots(context.environment));
  if (isOtherMark(parsed.values.get('catalogue'), catalogue, plan))
    context.stderr.write(`${onCallWords.en.otherCatalogue}\n`);
  const proved = await provedIncident(catalogue, plan, files);
  const [incident, world] = [proved.incident, proved.world()];
  const referee = createReferee(incident, world.now, files);
  const ticket = ticketOf(incident, 'en');
  const run: Route = {
    hasBody: true,
    async run({ live, body, signal }) {
      const script = isRecord(body) ? body['script'] : undefined;
      if (typeof script !== 'string')
        throw new Error('/run takes JSON in its body, such as {"script": "kubectl get pods"}.');
      const gateway = createGateway(live.world);
      const shell = createShell(gateway, { replacements: without(ALL_AIDS) });
      const result = await withinLimit(gateway, RUN_LIMIT_SECONDS, (limit) =>
        shell.runScript(script, { signal: AbortSignal.any([signal, limit]) }),
      );
      live.setClock();
      referee.count(result);
      return result;
    },
  };
  return {
    world,
    ticket,
    catalogueMark: incident.catalogueMark,
    routes: { '/run': run, '/judge': { run: ({ live }) => referee.report(live.snapshot()) } },
    greeting({ address, agentToken }) {
      const post = `curl -X POST -H 'Authorization: Bearer ${agentToken}' ${address}`;
      return `${ticket}

Only the simulated laptop reaches the site and the machines. To run a command there, and to be judged:
  ${post}/run -d '{"script": "ssh node-1 uptime"}'
  ${post}/judge

`;
    },
  };
}
