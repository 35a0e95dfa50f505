/** A cluster with a shell, and one mechanism that is watched in it. */

import { expect } from 'vitest';
import { parseEntry } from '../../../../src/lessons/run/picture-entry.ts';
import { createGateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS, runAllSteps, type World } from '../../../../src/sim/cluster/world.ts';
import type { Language } from '../../../../src/sim/lib/language.ts';
import { closeUpInScene } from '../../../../src/ui/ink/close-ups/in-scene/close-up-in-scene.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import type { Chart } from '../../../../src/ui/pictures/charts/chart.ts';
import type { CloseUp } from '../../../../src/ui/pictures/close-ups/close-up.ts';
import { changesIn, type Typed } from '../../../../src/ui/pictures/mechanism/change.ts';
import type { Mechanism } from '../../../../src/ui/pictures/mechanism/mechanism.ts';
import { stillsOf } from '../../../../src/ui/pictures/mechanism/stills.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const SECOND = 1_000_000;
const plain = createTheme({ hasColour: false, isAscii: false, isPlain: true });

export function booted(cluster: keyof typeof NAMED_CLUSTERS, seed = 1): World {
  const world = createWorld(NAMED_CLUSTERS[cluster], seed);
  world.advance(45 * SECOND);
  return world;
}

/** @param entries  of a lesson's `picture` */
export function watch<Picture extends Chart | CloseUp>(
  mechanism: Mechanism<Picture>,
  world: World,
  entries: readonly string[] = [],
) {
  const shell = createShell(createGateway(world));
  const typed: Typed[] = [];
  const subject = (language: Language) => ({ world, language, focus: undefined, entries: entries.map(parseEntry) });
  const picture = (language: Language = 'en') => mechanism.pictureOf(subject(language)) as Picture;
  return {
    world,
    /** Runs a line, and lets some seconds pass. @returns its output */
    async type(line: string, seconds = 0): Promise<string> {
      const output: string[] = [];
      typed.push({ line, inputs: world.inputCount });
      await shell.run(line, (text) => void output.push(text), new AbortController().signal);
      world.advance(seconds * SECOND);
      return output.join('');
    },
    picture,
    controls: () => mechanism.controlsOf(subject('en'), picture()),
    /** The steps of `slowly` for the last line. */
    stills(language: Language = 'en') {
      const [change] = changesIn(world, typed.slice(-1), [...world.kernel.state.hosts.keys()], mechanism.followsReads);
      const stills = change ? runAllSteps(stillsOf(mechanism, subject(language), change)) : [];
      const motionless = stills.filter(({ picture }) => isMotionless(picture)).map(({ sentence }) => sentence);
      expect.soft(motionless, 'steps in which nothing moves').toEqual([]);
      return stills;
    },
  };
}

function isMotionless(picture: Chart | CloseUp): boolean {
  return 'of' in picture && !picture.move?.to.length;
}

/** The drawing beside a lesson, by default at 80×24. */
export function drawn(closeUp: CloseUp, width = 78, height = 5): string {
  return closeUpInScene(closeUp, { width, height }, plain)
    .map((line) => line.trimEnd())
    .join('\n');
}

export function expectToFit(closeUp: CloseUp): void {
  for (const [width, height] of [
    [66, 5],
    [78, 5],
    [67, 8],
    [112, 12],
    [110, 22],
  ] as const) {
    const text = drawn(closeUp, width, height);
    const lines = text.split('\n');
    expect(text, 'a sign that the canvas cannot print').not.toContain('??');
    expect(lines.length, text).toBeLessThanOrEqual(height);
    expect(Math.max(...lines.map(cells)), text).toBeLessThanOrEqual(width);
    expect(asciiLine(text.replace(/[◌¿?]/g, ''))).not.toContain('?');
  }
}
