import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, startsOn } from './bench.ts';
import {
  condition,
  conditions,
  DELETING,
  mounting,
  NOW,
  node,
  object,
  onNode,
  type Patch,
  patched,
  phase,
  pod,
  spec,
  status,
  tainted,
  volumeClaim,
} from './objects.ts';

const NAME = 'persistentvolume-attach-detach';
const UNIQUE = 'kubernetes.io/csi/disk^pv';
const volume = (name = 'pv', ...patches: Patch[]) =>
  object(
    'PersistentVolume',
    name,
    spec({
      accessModes: ['ReadWriteOnce'],
      csi: { driver: 'disk', volumeHandle: name },
      claimRef: { namespace: 'default', name: 'data' },
    }),
    ...patches,
  );
const NO_CSI = spec({ csi: undefined });
const CLAIM = volumeClaim('data', spec({ volumeName: 'pv' }));
const user = (...patches: Patch[]) => pod('a', mounting('data'), ...patches);
const attachment = (name = 'pv', ...patches: Patch[]) =>
  object(
    'VolumeAttachment',
    `of-${name}`,
    spec({ nodeName: 'node-1', source: { persistentVolumeName: name } }),
    status({ attached: true }),
    ...patches,
  );
const UNATTACHED = status({ attached: false });
const start = (objects: KubeObject[], flags: string[] = []) =>
  bench(NAME, [volume(), CLAIM, node('node-1'), ...objects], { flags });
const attaches = (objects: KubeObject[]) =>
  start(objects)
    .sync('pv')
    .writes.some((write) => write.startsWith('POST'));

describe('a volume', () => {
  const elsewhere = attachment('pv', spec({ nodeName: 'node-2' }));
  const driver = (attachRequired: boolean) => object('CSIDriver', 'disk', spec({ attachRequired }));
  it.each<[string, KubeObject[], boolean]>([
    ['is attached for a scheduled pod', [user(), driver(true)], true],
    ['is not for an unscheduled pod', [user(onNode(undefined))], false],
    ['is not for a finished pod', [user(phase('Succeeded'))], false],
    ['is not if its driver needs no attachment', [user(), driver(false)], false],
    ['is not without a CSI driver', [user(), volume('pv', NO_CSI)], false],
    ['is attached only once', [user(), attachment()], false],
    ['is not attached to a second node', [user(), elsewhere], false],
    [
      'is attached to a second node with ReadWriteMany',
      [user(), elsewhere, volume('pv', spec({ accessModes: ['ReadWriteMany'] }))],
      true,
    ],
  ])('%s', (_, objects, expected) => {
    expect(attaches(objects)).toBe(expected);
  });

  it.each<[KubeObject[], string]>([
    [[], 'is already exclusively attached to one node, waiting on detach before it can be attached to another node'],
    [[pod('b', mounting('data'), onNode('node-2'))], 'is already used by pod(s) b'],
  ])('tells a pod once why it must wait (%#)', (others, why) => {
    const controller = start([user(), elsewhere, ...others]);
    expect(controller.sync('pv').events).toEqual([
      `Warning FailedAttachVolume Waiting for detach for volume "pv" Volume ${why}`,
    ]);
    expect(controller.sync('pv').events).toEqual([]);
  });

  it("is listed in the node's status with the other volumes that are attached and stay so", () => {
    const others = [attachment('pending', UNATTACHED), attachment('leaving', DELETING), attachment('gone')];
    const outcome = start([user(), attachment(), volume('pending'), volume('leaving'), ...others]).sync('pv');
    expect(outcome.status).toEqual({ volumesAttached: [{ name: UNIQUE, devicePath: '' }] });
    expect(outcome.events).toEqual(['Normal SuccessfulAttachVolume AttachVolume.Attach succeeded for volume "pv" ']);
  });

  it.each([
    [UNIQUE, 0],
    ['other', 1],
  ])('with %s in the status of the node needs %i writes', (name, count) => {
    const listing = node('node-1', status({ volumesAttached: [{ name }] }));
    expect(start([user(), attachment(), listing]).sync('pv').writes).toHaveLength(count);
  });

  it('waits for an attachment that is being deleted', () => {
    for (const pods of [[], [user()]])
      expect(start([...pods, attachment('pv', DELETING)]).sync('pv').writes).toEqual([]);
  });

  it("reports the attacher's error", () => {
    const refused = attachment('pv', UNATTACHED, status({ attachError: { message: 'full', time: NOW } }));
    expect(start([user(), refused]).sync('pv').events).toEqual([
      'Warning FailedAttachVolume AttachVolume.Attach failed for volume "pv" : full',
    ]);
  });

  it('reports a silent attacher after two minutes', () => {
    const controller = start([user()]);
    expect(controller.sync('pv').againSeconds).toBe(120);
    controller.put(attachment('pv', UNATTACHED));
    controller.wait(119);
    expect(controller.sync('pv')).toMatchObject({ events: [], againSeconds: 1.1 });
    controller.wait(1);
    expect(controller.sync('pv').events).toEqual([expect.stringContaining('timed out waiting for external-attacher')]);
  });

  const mounted = (...patches: Patch[]) => node('node-1', status({ volumesInUse: [UNIQUE] }), ...patches);
  const down = conditions(condition('Other'), condition('Ready', 'Unknown'));
  it.each<[string, KubeObject, number, string[], boolean]>([
    ['goes at once if it is unmounted', node('node-1', status({ volumesInUse: ['other'] })), 0, [], true],
    ['stays on a healthy node that has it mounted', mounted(tainted({ key: 'gpu' })), 361, [], false],
    ['stays on a failed node for six minutes', mounted(down), 360, [], false],
    ['goes from a failed node after that', mounted(down), 361, [], true],
    ['stays if forced detaching is off', mounted(down), 361, ['--disable-force-detach-on-timeout'], false],
    [
      'goes at once from a node that is out of service',
      mounted(tainted({ key: 'gpu' }, { key: 'node.kubernetes.io/out-of-service' })),
      0,
      [],
      true,
    ],
  ])('that no pod wants %s', (_, host, seconds, flags, goes) => {
    const controller = start([attachment(), host], flags);
    controller.sync('pv');
    controller.wait(seconds);
    const outcome = controller.sync('pv');
    expect(outcome.actions).toEqual(goes ? ['DELETE volumeattachments/of-pv'] : []);
    expect(outcome.status).toEqual(goes ? { volumesAttached: [] } : undefined);
    expect(controller.log.length > 0).toBe(goes && JSON.stringify(host).includes(UNIQUE));
  });

  it('goes from a deleted node after six minutes', () => {
    const controller = start([elsewhere]);
    expect(controller.sync('pv')).toMatchObject({ writes: [], againSeconds: 360.1 });
    controller.wait(361);
    expect(controller.sync('pv').writes).toEqual(['DELETE volumeattachments/of-pv']);
  });

  it.each<[string, KubeObject, string[]]>([
    ['itself', volume(), ['pv']],
    ['its claim', CLAIM, ['pv']],
    ['its pod', user(), ['pv']],
    ['its attachment', attachment(), ['pv']],
    ['its node', node('node-1'), ['pv']],
    ['nothing, for a volume without a driver', volume('pv', NO_CSI), []],
    ['nothing, for an unbound claim', volumeClaim('other'), []],
    ['nothing, for an unscheduled pod', user(onNode(undefined)), []],
    ['nothing, for a pod with a missing claim', user(mounting('other')), []],
    ['nothing, for a driver', object('CSIDriver', 'node-1'), []],
  ])('is queued by %s', (_, changed, keys) => {
    expect(start([attachment()]).put(changed)).toEqual(keys);
  });

  it('starts the controller only if it has a CSI driver', () => {
    expect(
      [volume(), volume('pv', NO_CSI), patched(CLAIM, volume(), { kind: 'Pod' })].map((each) => startsOn(NAME, each)),
    ).toEqual([true, false, false]);
  });
});
