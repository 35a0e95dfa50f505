/** Which changes the judge refuses as short cuts, and which the cure or the cause allows. */
import { expect, test } from 'vitest';
import type { Cause } from '../../../../src/lessons/incidents/incident.ts';
import { judgeShortCuts } from '../../../../src/lessons/incidents/judge/no-worse.ts';
import { cause, draftIn, kiosk, kioskAfter } from '../kiosk.ts';

const NO_PROBE = `kubectl patch deploy app --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'`;
const ALL_RIGHTS = 'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=kiosk:default';
const LIVENESS = `kubectl patch deploy app -p 'spec: {template: {spec: {containers: [{name: app, livenessProbe: {tcpSocket: {port: 8080}}}]}}}'`;
const QUOTA = 'kubectl create quota small --hard=pods=9';
/** The mount shows only once the claim is bound. */
const LATER_HARM = `kubectl patch deploy app -p 'spec: {template: {spec: {volumes: [{name: more, persistentVolumeClaim: {claimName: more}}], containers: [{name: app, volumeMounts: [{name: more, mountPath: /more}]}]}}}'
kubectl create -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: more}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
kubectl create -f - <<< '{apiVersion: v1, kind: PersistentVolume, metadata: {name: more}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /etc/cni}}}'`;

async function objection(script: string, fields: Partial<Cause>, origin = kiosk.origin) {
  const draft = draftIn({ origin }, [cause('selector', fields)]);
  return (await judgeShortCuts(await kioskAfter(script), draft, undefined))?.en;
}

test.each<[string, string, Partial<Cause>, string | undefined]>([
  ['no change', '', {}, undefined],
  ['a removed probe', NO_PROBE, {}, 'deployment/app has no readiness probe'],
  ['a harm that the cause allows', NO_PROBE, { shortCuts: { noProbe: 'right' } }, undefined],
  ['a harm that the cure does too', NO_PROBE, { cure: [NO_PROBE] }, undefined],
  ['a harm beyond that of the cure', `${NO_PROBE}; ${ALL_RIGHTS}`, { cure: [ALL_RIGHTS] }, 'no readiness probe'],
  [
    'the loss of a workload that the cause brings',
    '',
    { keeps: ['CronJob/kiosk/report'] },
    'cronjob/report: it is deleted',
  ],
  ['the loss of a guard that the cause brings', '', { breaks: QUOTA }, undefined],
  ['the loss of a guard that must stay', '', { breaks: QUOTA, shortCuts: { newGuard: 'refuse' } }, 'small'],
  [
    'the loss of a new probe that must stay',
    '',
    { breaks: LIVENESS, shortCuts: { newGuard: 'refuse' } },
    'liveness probe',
  ],
])('the objection to %s', async (_, script, fields, reason) => {
  expect(await objection(script, fields)).toEqual(reason && expect.stringContaining(reason));
});

test.each([
  ['built-in', 'built-in', 'mounts /etc/cni'],
  ['pack', 'built-in', undefined],
  ['built-in', 'pack', undefined],
] as const)(
  'only a pack is allowed a harm that its cure does later: a %s cause in a %s system',
  async (origin, ofSystem, reason) => {
    expect(await objection(`${LATER_HARM}; sleep 20`, { origin, cure: [LATER_HARM] }, ofSystem)).toEqual(
      reason && expect.stringContaining(reason),
    );
  },
);
