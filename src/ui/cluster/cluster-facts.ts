/** The little that the coach reads from a cluster. */
import { type ClusterView, viewOf } from '../../lessons/goals/cluster-view.ts';
import { commandsEqualTo } from '../../lessons/texts/same-command.ts';
import { fileOn, pathsOn } from '../../sim/cluster/observe/machines.ts';
import type { World } from '../../sim/cluster/world.ts';

export interface ClusterFacts extends ClusterView {
  /** The names of all machines, with the laptop. */
  machines(): readonly string[];
  /** @returns the commands that have the same effect as the line in this cluster */
  commandsEqualTo(line: string, commands: readonly string[]): readonly string[];
  file(host: string, path: string): string | undefined;
  /** @returns the paths of the files in a directory and below it; for a file, its own */
  paths(host: string, directory: string): readonly string[];
}

export function factsOf(world: World): ClusterFacts {
  return {
    // A rewind replaces the kernel, so no view is kept.
    all: (kind, namespace) => viewOf(world).all(kind, namespace),
    named: (target) => viewOf(world).named(target),
    machines: () => [...world.kernel.state.hosts.keys()],
    commandsEqualTo: (line, commands) => commandsEqualTo(line, commands, world.kernel.state),
    file: (host, path) => fileOn(world.kernel.state, host, path),
    paths: (host, directory) => pathsOn(world.kernel.state, host, directory),
  };
}
