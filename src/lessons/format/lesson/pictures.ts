/** The entries of a lesson's `picture` that show a mechanism, and the picture of a step. */

export const CLOSE_UPS = ['api-server', 'controller', 'scheduler', 'kubelet', 'pod-network', 'packet', 'etcd'] as const;

/** The parts of each close-up that a step can introduce. */
export const CLOSE_UP_PARTS = {
  'api-server': ['admission'],
  controller: ['manager'],
  etcd: ['terms'],
  kubelet: ['lease'],
  'pod-network': ['veth', 'routes'],
  packet: ['chains', 'endpoint-slice', 'conntrack'],
} as const satisfies Partial<Record<(typeof CLOSE_UPS)[number], readonly string[]>>;

export type CloseUpPart = (typeof CLOSE_UP_PARTS)[keyof typeof CLOSE_UP_PARTS][number];

/** The statecharts inside a program. Each program also has a chart of its own name. */
export const INNER_CHARTS = ['pod', 'container', 'reconcile'] as const;

/** A lesson, as far as its pictures depend on it. */
interface Pictured {
  readonly picture: readonly string[];
  readonly project?: unknown;
  readonly steps: readonly {
    readonly picture?: readonly string[] | undefined;
    readonly introduces?: readonly CloseUpPart[] | undefined;
  }[];
}

export function namesMechanism(entry: string): boolean {
  return /^(close-up|chart)\//.test(entry);
}

/** Whether the lesson has a close-up or a statechart. One that only the last step shows counts only there. */
export function showsMechanism(lesson: Pictured, stepIndex: number): boolean {
  const steps = lesson.steps.filter((_, index) => index === stepIndex || index < lesson.steps.length - 1);
  return !lesson.project && [lesson, ...steps].some(({ picture = [] }) => picture.some(namesMechanism));
}

/** The latest `picture` of a step, or else the lesson's. */
export function pictureAt({ picture, steps }: Pictured, stepIndex: number): readonly string[] {
  return steps.slice(0, stepIndex + 1).findLast((step) => step.picture !== undefined)?.picture ?? picture;
}

/** The parts that a later step introduces. A part that no step introduces is drawn from the start. */
export function laterPartsAt({ steps }: Pictured, stepIndex: number): CloseUpPart[] {
  return steps.slice(stepIndex + 1).flatMap(({ introduces = [] }) => introduces);
}
