/** Health of the container runtime: checked regularly; a broken event stream is noticed at once. @source pkg/kubelet/kubelet.go updateRuntimeUp */

import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import type { CriResult } from '../api/protocols/cri.ts';
import { klog } from '../client/klog.ts';
import { refreshImages } from './containers/images.ts';
import type { KubeletMemory } from './memory.ts';
import { syncNodeStatus } from './node-sync.ts';
import { armRelist, checkSandbox } from './pods/pod-actions.ts';
import { criRequest } from './runtime.ts';
import { setTimer } from './timers.ts';

const RETRY_US = 5 * SECOND;

export function requestRuntimeStatus(io: Io): void {
  criRequest<'Status'>(io, { method: 'Status' }, {}, 10_000);
}

export function runtimeStatus(me: KubeletMemory, io: Io, result: CriResult<'Status'>): void {
  if (result.ok) {
    const wasDown = !me.runtimeUp;
    me.runtimeUp = true;
    me.lastRuntimeUs = io.now;
    me.runtimeConditions = result.conditions;
    me.runtimeHandlers = result.runtimeHandlers;
    if (wasDown) handleRuntimeUp(me, io);
  } else {
    if (me.runtimeUp)
      klog(io, 'E', 'kubelet.go:3132', `"Container runtime sanity check failed" err=${JSON.stringify(result.error)}`);
    me.runtimeUp = false;
    setTimer(io, 'runtime', RETRY_US, { type: 'ASK_RUNTIME' });
  }
  syncNodeStatus(me, io);
}

/** The runtime's event stream broke off: treat the runtime as down. */
export function handleRuntimeDown(me: KubeletMemory, io: Io): void {
  me.eventStream = 0;
  me.runtimeUp = false;
  setTimer(io, 'runtime', RETRY_US, { type: 'ASK_RUNTIME' });
}

/** The runtime answers again: subscribe to its events and relist, because events may have been missed. */
function handleRuntimeUp(me: KubeletMemory, io: Io): void {
  me.eventStream = criRequest<'GetContainerEvents'>(io, { method: 'GetContainerEvents' }, {}, 0);
  refreshImages(me, io);
  for (const pod of me.pods.values()) {
    me.relist.add(pod.uid);
    checkSandbox(io, pod);
  }
  if (me.relist.size > 0) armRelist(me, io);
}
