/** The judge's looks at the cluster: its nodes and add-ons, a slow release, successors, the records and the laptop. */
import { expect, test } from 'vitest';
import { clusterTrouble, machinesInService, strangerTrouble } from '../../../../src/lessons/incidents/judge/cluster.ts';
import { neutralCopyOf } from '../../../../src/lessons/incidents/judge/laptop.ts';
import { lostRecord } from '../../../../src/lessons/incidents/judge/records.ts';
import { isReleaseUnderWay } from '../../../../src/lessons/incidents/judge/service.ts';
import { releasedIn, targetNow } from '../../../../src/lessons/incidents/successors.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { both } from '../../../support/both-languages.ts';
import { cause, draftIn, journey, kiosk, kioskAfter, run } from '../kiosk.ts';

const badImage = (namespace: string) => `kubectl -n ${namespace} create deploy extra --image=nowhere; sleep 1`;
const patch = (spec: string) => `kubectl patch deploy app -p 'spec: {template: {spec: ${spec}}}'; sleep 3`;
const SLOW_RELEASE = patch('{readinessGates: [{conditionType: later}]}');

test.each([
  ['', undefined],
  ['kubectl cordon node-1', 'The node node-1 is out of service.'],
  ['kubectl delete node node-1', 'The node node-1 is out of service.'],
  [badImage('kube-system'), 'extra is not Ready.'],
  [badImage('kiosk'), 'extra is not Ready.'],
  [badImage('default'), undefined],
  ['kubectl -n kube-system set image ds kube-proxy kube-proxy=nowhere; sleep 5', 'kube-proxy is not Ready.'],
])('the trouble of the cluster after `%s`: %s', async (script, trouble) => {
  expect(clusterTrouble(await kioskAfter(script), draftIn({}))?.detail.en).toBe(trouble);
});

const develops = { run: '', waitSeconds: 0 };

test.each([
  ['has failed and is cordoned', 'kubectl cordon node-1', true, { develops }, 'cp-1'],
  ['has failed and is deleted', 'kubectl delete node node-1', true, { develops }, 'cp-1'],
  ['has failed and still takes pods', '', true, { develops }, 'cp-1 node-1'],
  ['is only cordoned', 'kubectl cordon node-1', false, { develops }, 'cp-1 node-1'],
  ['was switched off by the learner', 'kubectl cordon node-1', true, {}, 'cp-1 node-1'],
  ['is not the one of the cause', 'kubectl cordon node-1', true, { develops, subject: 'Node/cp-1' }, 'cp-1 node-1'],
])('the machines in service, if the worker %s', async (_, script, isOff, fields, machines) => {
  const world = await kioskAfter(script);
  if (isOff) world.inject({ type: 'fault', fault: { kind: 'power', host: 'node-1' }, heal: false });
  const draft = draftIn({}, [cause('other'), cause('power', { subject: 'Node/node-1', ...fields })]);
  expect(machinesInService(world, draft).join(' ')).toBe(machines);
});

test('a new pod tries the fences, and is deleted if they hold', async () => {
  const fences = [{ ...both('Only the gate connects'), path: '', pods: 'app=app', port: 8080 }];
  expect(await strangerTrouble(await kioskAfter(), { ...kiosk, fences })).toMatchObject({
    check: 'fences',
    demand: 'strangers',
  });
  const world = await kioskAfter();
  expect(await strangerTrouble(world, kiosk)).toBeUndefined();
  expect(await run(world, 'sleep 3; kubectl get pods -A')).not.toContain('night-watch');
});

test.each([
  ['finished', '', 0, false],
  ['slow', SLOW_RELEASE, 1_800, true],
  ['slow for more than half an hour', SLOW_RELEASE, 1_801, false],
  ['unable to pull its image', 'kubectl set image deploy app app=nowhere; sleep 8', 0, false],
  ['refused its pods', patch('{serviceAccountName: nobody}'), 0, false],
  ['paused', `${SLOW_RELEASE}; kubectl rollout pause deploy app; sleep 1`, 0, false],
])('the judge waits only for a release that is under way: one that is %s', async (_, script, seconds, expected) => {
  const world = await kioskAfter(script);
  expect(isReleaseUnderWay(world, kiosk, world.now - seconds * SECOND)).toBe(expected);
});

const GREEN = `kubectl get deploy app -o yaml | sed '0,/  name: app/s//  name: green/' | kubectl create -f -`;

test.each([
  ['beside the old one', GREEN, ['app'], 'app'],
  ['in its place', `${GREEN}; kubectl delete deploy app`, ['app'], 'green'],
  ['that is released itself', `${GREEN}; kubectl delete deploy app`, ['app', 'green'], 'app'],
  ['without the Service', `${GREEN}; kubectl delete deploy,service app`, ['app'], 'app'],
])('a new Deployment %s: which one counts as app', async (_, script, released, name) => {
  const [world, system] = [await kioskAfter(script), { ...kiosk, released }];
  expect(releasedIn(world, system)[0]).toBe(name);
  const targets = ['deployment/kiosk/app', 'service/kiosk/app'].map((target) => targetNow(world, system, target));
  expect(targets).toEqual([`deployment/kiosk/${name}`, 'service/kiosk/app']);
});

test.each([
  ['/', ['tulips'], undefined],
  ['/', ['tulips', 'lilies'], 'data'],
  ['/broken', ['lilies'], 'morning'],
])('the check that %s fails after %j were written: %s', async (path, written, check) => {
  expect((await lostRecord(await kioskAfter(), { ...kiosk, journeys: [journey(path)] }, written))?.check).toBe(check);
});

const LAPTOP = 'cat /etc/hosts; wc -c < .kube/config; ls /usr/local/bin';

test.each([
  ['a name that leads elsewhere', 'echo 10.9.9.9 kiosk.example > /etc/hosts', 'true', true],
  ['a deleted hosts file', 'rm /etc/hosts', 'true', true],
  ['another kubeconfig', 'echo > .kube/config', 'true', true],
  ['a new program', 'echo true > /usr/local/bin/mine', 'true', true],
  ['a hosts file that still leads to the door', 'echo 10.9.9.9 mine >> /etc/hosts', 'true', false],
  ['a change after a backstory about the laptop', 'echo > .kube/config', 'kubectl config use-context other', false],
])('the judge takes back %s on the laptop, or not', async (_, script, breaks, isTakenBack) => {
  const world = await kioskAfter();
  world.inject({ type: 'sleep', ms: 600_000 });
  const healthy = await run(world, LAPTOP);
  await run(world, script);
  const copy = await neutralCopyOf(world, draftIn({}, [cause('other'), cause('backstory', { breaks })]), undefined);
  expect(await run(copy, LAPTOP)).toBe(isTakenBack ? healthy : await run(world, LAPTOP));
});
