/** A speaker's cluster can stop between two events of one microsecond: when its real-time budget ends, or a command has its reply. */
import { expect, test } from 'vitest';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { Mirror, textOfInput } from '../../../../src/ui/cluster/time/mirror.ts';
import { simplePod, testCluster } from '../../../sim/k8s/kubelet/cluster.ts';

const stateOf = (world: World) => [world.now, world.inputCount, world.hashChain()];
const write = (world: World, path: string) => world.inject({ type: 'write-file', host: 'laptop', path, content: '' });

function stopWithinMicrosecond() {
  const cluster = testCluster();
  const speaker = cluster.world;
  speaker.advance(1);
  speaker.keyframe();
  const follower = speaker.fork();
  const mirror = new Mirror({
    world: follower,
    earliestUs: follower.now,
    leader: {
      cluster: () => ({
        moment: { atUs: speaker.now, inputs: speaker.inputCount, steps: speaker.kernel.state.steps, isPaused: true },
        inputs: speaker.inputs.map(textOfInput),
      }),
      step: () => 0,
      onOwnChange: () => {},
    },
    returnTo: ({ atUs, inputs }) => follower.rewind(atUs, inputs),
    demonstrate: (replay) => replay(),
  });
  cluster.create(simplePod('web', { image: 'nginx:1.27' }));
  speaker.runUntil(speaker.now + 10_000_000, () => speaker.kernel.nextAt() === speaker.now);
  expect(speaker.kernel.nextAt()).toBe(speaker.now);
  return { speaker, follower, follow: () => mirror.pass(Number.POSITIVE_INFINITY) };
}

test('a follower stops at the same event, and returns to it after running ahead', () => {
  const { speaker, follower, follow } = stopWithinMicrosecond();
  follow();
  expect(stateOf(follower)).toEqual(stateOf(speaker));
  follower.advance(1_000);
  follow();
  expect(stateOf(follower)).toEqual(stateOf(speaker));
});

test('a follower who returns into that microsecond keeps its earlier inputs', () => {
  const { speaker, follower, follow } = stopWithinMicrosecond();
  write(speaker, '/root/first');
  follow();
  follower.advance(1_000);
  write(speaker, '/root/second');
  speaker.advance(1_000);
  follow();
  expect(stateOf(follower)).toEqual(stateOf(speaker));
  expect(follow()).toBeDefined();
});
