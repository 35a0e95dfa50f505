/** Explains a call whose server speaks another protocol on that port, or expects TLS. */

import type { Place, Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { inPod, kubectl, placeRef, podOf, serviceOf, shownBy } from '../../readers/places.ts';
import { portsOf } from '../../readers/ports.ts';
import { changeBehind } from './settings.ts';

/** @param route  the Ingress or route that has made a proxy send this call */
export function whyOtherProtocol(
  context: Investigation,
  way: Way,
  server: Place,
  route: KubeObject | undefined,
): Finding | undefined {
  const { asked, answer, from } = way;
  const pod = podOf(context, server);
  const port = way.server?.port ?? 0;
  if (pod === undefined || answer === undefined) return undefined;
  const target = serviceOf(context, way)?.service ?? route;
  const change = () => changeBehind(context, [from], target && lastChangeToOwner(context, target));
  const [caller, other] = [placeRef(context, from), placeRef(context, server)];
  const hasTls = context.state.listeners.get(`${server.host}/${server.ip}:${port}`)?.tls !== undefined;
  if (asked.protocol === 'http' && hasTls && (answer.status ?? 400) === 400)
    return shownBy(
      kubectl('describe', target ?? pod),
      finding({ kind: 'expectsTls', subject: caller, server: other, port }, change()),
    );
  if (
    answer.isFromServer ||
    !/malformed|wrong version|HTTP response to HTTPS|not look like a TLS/.test(answer.error ?? '')
  )
    return undefined;
  const others = portsOf(context, pod).filter((each) => each !== port);
  const found = finding(
    {
      kind: 'otherProtocol',
      subject: caller,
      protocol: asked.protocol,
      server: other,
      port,
      others: others.join(', '),
    },
    change(),
  );
  return shownBy(inPod(pod, 'netstat -ltn'), found);
}
