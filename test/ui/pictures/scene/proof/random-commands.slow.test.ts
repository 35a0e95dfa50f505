/**
 * Types random commands, and after each compares both arrangements with the API, the rules on the caller's node and the containers.
 * `-t 'seed 7$'` selects a case.
 */
import { expect, test } from 'vitest';
import { boot, enter } from '../../../../../src/lessons/start/prepare.ts';
import { nextInt, randomStream } from '../../../../../src/sim/kernel/random.ts';
import { SECOND } from '../../../../../src/sim/lib/units.ts';
import { isOfCluster } from '../../../../../src/ui/pictures/scene/scene.ts';
import { sceneOf } from '../../../../../src/ui/pictures/scene/scene-of.ts';
import { subjectOf } from '../../../../../src/ui/pictures/subject/subject.ts';
import { sweep } from '../../../../support/sweep.ts';
import { cluster, randomCommand, setUp, workers } from './commands.ts';
import { differencesOf, type Tally } from './compare.ts';
import { type Run, readSources, type Sources } from './sources.ts';

const SEEDS = Number(process.env['K8SD_SEEDS'] ?? 12);
const COMMANDS = 30;
const PAUSES_SECONDS = [0, 0.3, 1, 3, 8, 20];

/** The set-up alone makes these claims. */
const usualClaims = ['byNode', 'byOwner'].flatMap((kind) =>
  ['running', 'wires by rules', 'answer', 'twin', 'variable', 'secrets'].map((claim) => `${kind} ${claim}`),
);

const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1);

for (const seed of sweep(seeds, (each) => each <= 2))
  test(`both arrangements are true after random commands with seed ${seed}`, { timeout: 120_000 }, async () => {
    const { shell, world } = enter(await boot(cluster, 1));
    const chance = randomStream(seed, 'commands');
    const pick = <Item>(items: readonly Item[]) => items[nextInt(chance, 0, items.length)]!;
    const run: Run = async (line) => {
      const { exitCode, stderr, stdout } = await shell.runScript(line);
      expect(stderr, line).not.toMatch(/not simulated|command not found|usage:|unknown flag/i);
      return exitCode === 0 ? stdout : undefined;
    };
    const look = () =>
      [false, true].map((isSwitched) => sceneOf(subjectOf(world, undefined, 'en'), isSwitched)).filter(isOfCluster);
    const [typed, tally]: [string[], Tally] = [[], new Map()];
    for (const line of setUp) expect(await run(line), line).toBeDefined();
    world.advance(15 * SECOND);
    let sources: Sources | undefined;
    // The cluster goes on for about a third of a second while its sources are read. So a claim has to be false before and after that.
    const compare = async () => {
      const scenes = look();
      const powered = workers.filter((node) => world.kernel.state.hosts.get(node)?.powered);
      sources = await readSources(run, powered, sources);
      const before = differencesOf(scenes, sources, tally);
      return new Map([...differencesOf(look(), sources, tally)].filter(([what]) => before.has(what)));
    };
    for (let count = 0; count <= COMMANDS; count++) {
      // The sources are read one after the other, so a container that restarts meanwhile makes them disagree once.
      const first = await compare();
      const lasting = first.size === 0 ? [] : [...(await compare())].filter(([what]) => first.has(what));
      expect(lasting.join('\n'), `after\n${typed.join('\n')}\n`).toBe('');
      const [line, pause] = [randomCommand(pick, sources?.pods ?? []), pick(PAUSES_SECONDS)];
      typed.push(`${line.replace(/\s+/g, ' ')}; sleep ${pause}`);
      await run(line);
      world.advance(pause * SECOND);
    }
    expect([...tally.keys()]).toEqual(expect.arrayContaining(usualClaims));
    expect(world.crashes).toEqual([]);
  });
