import { beforeAll, describe, expect, it } from 'vitest';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';

describe('a player without a person', () => {
  let start: World;

  beforeAll(async () => {
    const prepared = enter(await boot('small', 1));
    for (const line of [
      'kubectl create deployment shop --image=nginx --replicas=2',
      'kubectl create pdb shop --selector=app=shop --min-available=2',
      'kubectl run box --image=busybox -- sleep infinity',
      'kubectl wait --for=condition=Ready pods --all',
    ])
      await typeLine(prepared, line);
    start = prepared.world;
  });

  /** Types the lines in a copy of the cluster. */
  async function play(...lines: string[]) {
    const prepared = enter(start.fork());
    const typed = [];
    for (const line of lines) typed.push(await typeLine(prepared, line, 0));
    return { typed, seconds: (prepared.world.now - start.now) / SECOND };
  }

  const ENDLESS = [
    'kubectl get pods -w | grep shop',
    'kubectl logs -f box',
    'kubectl port-forward deployment/shop 8080:80',
    'while true; do kubectl version --client; sleep 10; done',
    'while :; do :; done',
    'sleep infinity',
    'ssh node-1 journalctl -fu kubelet',
    'kubectl exec box -- sh -c "while sleep 1; do date; done"',
    'kubectl exec -it box -- tail -f /etc/hosts',
  ];

  it.each(sweep(ENDLESS, oneIn(3)))('stops %s within about a minute, and goes on', async (line) => {
    const { typed, seconds } = await play(line, 'echo next');
    expect(typed).toMatchObject([{ stopped: 'endless' }, { output: 'next\n' }]);
    expect(seconds).toBeLessThan(65);
  });

  it('keeps only the last screen of watch', async () => {
    const { typed } = await play('echo first; watch -n 10 kubectl get pods');
    expect(typed[0]?.output).toMatch(/^first\nEvery 10.0s: .*\n\nNAME.*\n(.*Running.*\n){3}\^C\n$/);
  });

  it('stops a blocked drain, and keeps its refusal once', async () => {
    const { typed, seconds } = await play('kubectl drain node-1 --ignore-daemonsets --pod-selector app=shop');
    expect(typed[0]?.stopped).toBe('endless');
    expect(typed[0]?.output.match(/disruption budget/g)).toHaveLength(1);
    expect(seconds).toBeLessThan(130);
  });

  const FINITE = [
    ['sleep 130', 0],
    ['timeout 70 kubectl get pods -w', 124],
    ['kubectl wait --for=delete pod/box --timeout=70s', 1],
    ['kubectl exec box -- sleep 70', 0],
    ['SECONDS=0; while true; do sleep 10; [ $SECONDS -gt 70 ] && break; done', 0],
    ['kubectl get pods -w & sleep 70', 0],
  ] as const;

  it.each(sweep(FINITE, oneIn(2)))('lets %s finish', async (line, exitCode) => {
    const { typed } = await play(line);
    expect(typed[0]).toMatchObject({ exitCode });
    expect(typed[0]?.stopped).toBeUndefined();
  });

  it('gives a question its answer, but no command', async () => {
    const { typed } = await play('read -p "Sure? " word', 'yes', 'read -p "Press Enter"', 'echo $word');
    expect(typed).toMatchObject([{ stopped: 'input' }, {}, { stopped: 'input' }, { output: 'yes\n' }]);
  });

  it("leaves a pod's shell for the next kubectl", async () => {
    const { typed } = await play('kubectl exec -it box -- sh', 'hostname', 'kubectl get pod box -o name');
    expect(typed.slice(1).map(({ output }) => output)).toEqual(['box\n', 'pod/box\n']);
  });
});
