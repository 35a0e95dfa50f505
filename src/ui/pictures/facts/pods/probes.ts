/** A pod's probes with their last results, which only the kubelet knows. */
import { memoryOf, workerOfPod } from '../../../../sim/cluster/observe/processes.ts';
import type { Pod, Probe } from '../../../../sim/k8s/api/types.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { neutraliseLine } from '../../../words/line.ts';
import type { Subject } from '../../subject/subject.ts';
import { broken, type Detail, good, type State, working } from '../thing.ts';
import { podWords } from './words.ts';

const probeKinds = ['readiness', 'liveness', 'startup'] as const;
const defaultThreshold = 3;

interface ProbeRecord {
  readonly kind: (typeof probeKinds)[number];
  /** Of the last check, which may have been of an earlier container. */
  readonly passing: boolean | undefined;
  /** The number of equal results in a row. The kubelet resets it when it kills the container. */
  readonly streak: number;
  /** What the kubelet has concluded for the present container. */
  readonly result: boolean | undefined;
  /** The kubelet probes the present container. */
  readonly isActive: boolean;
  readonly failureThreshold: number;
}

export function probesOf({ language, world }: Subject, pod: Pod): Detail[] {
  const kubelet = memoryOf(world.kernel.state.processes.get(`${pod.spec.nodeName}/kubelet`), 'kubelet');
  const workers = workerOfPod(kubelet, pod)?.containers ?? [];
  return [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].flatMap((container) =>
    probeKinds.flatMap((kind): Detail[] => {
      const probe = container[`${kind}Probe`];
      if (!probe) return [];
      const worker = workers.find(({ name }) => name === container.name);
      const { isActive = false, passing, result, streak = 0 } = worker?.probes.get(kind) ?? {};
      const { failureThreshold = defaultThreshold } = probe;
      const state = stateOfProbe({ kind, passing, streak, result, isActive, failureThreshold }, language);
      return [{ kind: 'probe', name: kind, value: neutraliseLine(actionOf(probe)), ...state }];
    }),
  );
}

/** Failures are counted until they have an effect, so that one sees why a failing pod still has its wire or its container. */
export function stateOfProbe(record: ProbeRecord, language: Language): State {
  const { failureThreshold, isActive, kind, passing, result, streak } = record;
  const words = podWords[language];
  if (passing === false) {
    if (kind !== 'readiness' && streak === 0) return isActive ? working(words.noResult) : broken(words.causesRestart);
    const isCounting = streak < failureThreshold && (kind !== 'readiness' || result === true);
    return broken(isCounting ? `${words.fails} ${streak}/${failureThreshold}` : words.fails);
  }
  // A startup probe ends when it has passed. The others have no result while their container is gone or new.
  if (passing === undefined || (result === undefined && kind !== 'startup')) return working(words.noResult);
  return good(words.passes);
}

/** A query or a command may hold a password, so only the path or the program is named. */
function actionOf({ exec, grpc, httpGet, tcpSocket }: Probe): string {
  if (httpGet) return httpGet.path?.replace(/\?.*/s, '') ?? '/';
  if (tcpSocket) return `TCP ${tcpSocket.port}`;
  return grpc ? `gRPC ${grpc.port}` : `exec ${exec?.command?.[0]?.split(' ')[0] ?? ''}`;
}
