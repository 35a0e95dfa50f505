/** `machines`: lists the simulation's statecharts, or prints one as text, as a Mermaid diagram or as XState's JSON. */

import {
  edgesOf,
  findStatechart,
  machineMermaid,
  type Statechart,
  type StateJson,
  statecharts,
} from '../../../sim/cluster/observe/statecharts.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';

export const runMachines: CommandRun = async ({ operands: [name], switches }, context) => {
  const [asJson, asMermaid] = [switches.has('json'), switches.has('mermaid')];
  if (asJson && asMermaid) return complain(context, 'use either --json or --mermaid.', exitStatus.usage);
  const all = statecharts();
  const chart = name === undefined ? undefined : findStatechart(all, name);
  if (name !== undefined && chart === undefined) {
    const hint = didYouMean(
      name,
      all.flatMap(({ json, programs }) => [json.id, ...programs]),
    );
    const sentence = `there is no statechart ${JSON.stringify(name)}${hint || '; `k8s-descompuesto machines` lists them.'}`;
    return complain(context, sentence, exitStatus.usage);
  }
  const write = (text: string) => context.stdout.write(text);
  if (asJson) write(`${JSON.stringify(chart?.json ?? all.map(({ json }) => json), null, 2)}\n`);
  else if (asMermaid) write(chart ? machineMermaid(chart.json) : all.map(markdownOf).join('\n'));
  else write(chart ? chartText(chart, all) : listText(all));
  return exitStatus.good;
};

function markdownOf({ json }: Statechart): string {
  return `## ${json.id}\n\n${json.description}\n\n\`\`\`mermaid\n${machineMermaid(json)}\`\`\`\n`;
}

function listText(all: readonly Statechart[]): string {
  const width = Math.max(...all.map(({ json }) => json.id.length));
  const rows = all.map(({ json: { id, states } }) => {
    const names = Object.keys(states);
    return `${id.padEnd(width)}  ${names.length === 1 ? '(plain server)' : names.join(', ')}\n`;
  });
  return `${'NAME'.padEnd(width)}  STATES\n${rows.join('')}`;
}

function chartText({ json, programs }: Statechart, all: readonly Statechart[]): string {
  const related = all.filter((other) => other.json !== json && other.programs.some((name) => programs.includes(name)));
  const states = Object.entries(json.states).map(([name, state]) => {
    const title = name === json.initial ? `${name} (initial)` : name;
    return [`${title}: ${state.description}`, ...behaviourOf(state)];
  });
  const everywhere = behaviourOf(json);
  const blocks = [
    [`${json.id}: ${json.description}`, `Programs: ${programs.join(', ')}`],
    ...states,
    ...(everywhere.length > 0 ? [['In any state:', ...everywhere]] : []),
    ...(related.length > 0 ? [[`See also: ${related.map((other) => other.json.id).join(', ')}`]] : []),
  ];
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/** In the notation of statecharts: `event [guard] / actions → target`. */
function behaviourOf(state: StateJson): string[] {
  const line = (label: string, actions: readonly string[] = [], target?: string) => {
    const named = actions.filter((name) => name !== 'inline');
    return `  ${label}${named.length > 0 ? ` / ${named.join(', ')}` : ''}${target === undefined ? '' : ` → ${target}`}`;
  };
  const hooks = [line('entry', state.entry), line('exit', state.exit)].filter((text) => text.includes('/'));
  return [...hooks, ...edgesOf(state).map(({ label, actions, target }) => line(label, actions, target))];
}
