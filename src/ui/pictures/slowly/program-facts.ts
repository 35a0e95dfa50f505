/** Reads the actions of the learner's programs from the input log. They run outside the world, so the trace shows their requests as the user's. */
import { requestKey } from '../../../sim/cluster/observe/consequences/consequences.ts';
import type { Fact } from '../../../sim/cluster/observe/consequences/fact.ts';
import type { InputLog, LoggedInput } from '../../../sim/cluster/world.ts';
import { text } from '../../../sim/lib/fields.ts';

/** A command that a program has run within this time before a change is its routine, and no consequence. */
const routineUs = 15_000_000;

/** @returns by the key of each request since then, its sender as `HOST/FILE` */
export function requestsOfPrograms({ inputs }: InputLog, sinceUs: number): Map<string, string> {
  return new Map(
    inputs.flatMap(({ at, command, input }) =>
      at >= sinceUs && command?.program !== undefined && input.type === 'request'
        ? [[requestKey(input.body), `${command.host}/${command.program}`]]
        : [],
    ),
  );
}

/** @returns the changes that have not gone through the API, such as those of iptables, crictl and etcdctl. Oldest first */
export function commandsOfPrograms({ inputs }: InputLog, sinceUs: number): Fact[] {
  const known = new Set<string>();
  return inputs.flatMap((logged): Fact[] => {
    const { at, command } = logged;
    const content = at >= sinceUs - routineUs && command?.program !== undefined ? contentOf(logged) : undefined;
    if (!command || content === undefined || known.has(content)) return [];
    known.add(content);
    const [actor, detail] = [`${command.host}/${command.program}`, /^\S+( [a-z]+\b)?/.exec(command.line)?.[0] ?? ''];
    const subject = { kind: '', namespace: '', name: detail };
    return at < sinceUs ? [] : [{ kind: 'ran', atUs: at, subject, actor, detail, isProgram: true }];
  });
}

function contentOf({ command, input }: LoggedInput): string | undefined {
  if (input.type === 'run') return JSON.stringify(input);
  const isBesideApi = input.type === 'request' && !/^\/apis?\//.test(text(input.body, 'path'));
  return isBesideApi ? JSON.stringify([input.host, command?.line]) : undefined;
}
