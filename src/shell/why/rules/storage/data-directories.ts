/** Finds a database that has a persistent volume, but writes its data somewhere else. */

import { dataDirectoryOf } from '../../../../sim/cluster/observe/databases.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { isWithin } from '../../../../sim/lib/paths.ts';
import { type Finding, finding, type Investigation, processOfContainer } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { allContainers } from '../../readers/containers.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';

export function whyDataNotKept(context: Investigation, pod: Pod): Finding | undefined {
  const claims = (pod.spec.volumes ?? []).filter(({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined);
  if (claims.length === 0) return undefined;
  const mounts = allContainers(pod).flatMap((each) => each.volumeMounts ?? []);
  const unused = claims.find(({ name }) => !mounts.some((mount) => mount.name === name));
  for (const { name, volumeMounts = [] } of pod.spec.containers) {
    const status = pod.status?.containerStatuses?.find((each) => each.name === name);
    const process = status && processOfContainer(context, status);
    const directory = process && dataDirectoryOf(process);
    if (process === undefined || directory === undefined) continue;
    const pathOf = ({ mountPath }: (typeof volumeMounts)[number]) => mountPath.replace(/(.)\/$/, '$1');
    const [inUse] = (process.mounts ?? [])
      .map(({ path }) => path)
      .filter((path) => isWithin(directory, path))
      .sort((a, b) => b.length - a.length);
    const isLasting = (volume: string) =>
      pod.spec.volumes?.some((each) => each.name === volume && each.emptyDir === undefined);
    if (volumeMounts.some((mount) => pathOf(mount) === inUse?.replace(/(.)\/$/, '$1') && isLasting(mount.name)))
      continue;
    const [claim] = claims.flatMap((volume) =>
      volumeMounts.filter((mount) => mount.name === volume.name).map((mount) => ({ volume, mount })),
    );
    const volume = claim?.volume ?? unused;
    if (volume === undefined) continue;
    const claimName = `persistentvolumeclaim/${volume.persistentVolumeClaim?.claimName}`;
    return finding(
      {
        kind: 'dataNotKept',
        subject: refTo(context, pod),
        directory,
        claim: claimName,
        mountPath: claim?.mount.mountPath,
      },
      lastChangeToOwner(context, pod),
    );
  }
  return undefined;
}
