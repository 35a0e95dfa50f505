/** Boxes count their pods and choose among them, so what is said of a pod cannot be changed afterwards. A subject may bring its own readers instead. */
import type { Pod as ApiPod, KubeObject } from '../../../../sim/k8s/api/types.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Pod, Pods } from '../thing.ts';

export interface PodSubject extends Subject {
  /** Each takes the place of the function of its name. The object is a key of caches. */
  readonly readers?: {
    readonly stateOfPod: (subject: Subject, pod: ApiPod) => PodState;
    readonly withReasons: (box: Pods) => Pods;
    readonly familiesIn: (subject: Subject, namespace: string) => Version[][];
  };
}

export type PodState = Pick<Pod, 'health' | 'isMissing' | 'isUnreported' | 'lifecycle' | 'word'>;

/** A ReplicaSet or a ControllerRevision. */
export interface Version {
  readonly key: string;
  readonly metadata: KubeObject['metadata'];
  /** As in `kubectl rollout history`. */
  readonly number: number;
  /** 0 for the first version that was made. A rollback changes the number, and not this. */
  readonly place: number;
  /** The name of its workload, if that shares a Service with others. */
  readonly rival?: string;
  readonly images: readonly string[];
  /** Equal for the versions of one workload that run the same images. They share a sign. */
  readonly build: string;
  /** It has pods, wants some, or had some a moment ago. */
  readonly isLive: boolean;
}
