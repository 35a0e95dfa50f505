/** The course as one written list: its chapters, their lessons in order, and the optional lessons below them. */
import type { LocalizedText } from '../../texts/localized-text.ts';

export interface Chapter {
  /** `lessons --json` prints it, so it never changes. */
  readonly id: string;
  readonly title: LocalizedText;
  readonly idea: LocalizedText;
  /** The chapter on a mechanism has an opener with the chapter's id, two guided cases and a test. */
  readonly lessons: readonly string[];
  /** What its last page offers to build. In Part 2, a chapter without any has no such page. */
  readonly build: readonly string[];
  /** The optional lessons that come first, because their faults are common. They may be of another track. */
  readonly common: readonly string[];
  /** The other lessons of this track follow them. */
  readonly track: string;
}

/** The lesson in which the learner builds a whole application. */
export const FINALE = 'grand-opening';

/** Part 1 begins here. The café is not in `build`, because each of its stages is offered after its own lessons. */
export const FIRST_STEPS: Chapter = {
  id: 'first-steps',
  title: { en: 'First steps', es: 'Primeros pasos' },
  idea: { en: 'Pods, Deployments, Services', es: 'Pods, Deployments, Services' },
  lessons: [
    'first-look',
    'first-pod',
    'inside-a-pod',
    'first-manifest',
    'first-labels',
    'first-deployment',
    'rolling-update',
    'first-service',
    'service-names',
    'first-configmap',
    'first-secret',
    'first-probes',
    'requests-and-limits',
    'first-job',
    'first-volume',
    'first-namespace',
    'first-role',
    'first-ingress',
    'first-policy',
    'first-chart',
    FINALE,
  ],
  build: [],
  common: [],
  track: 'basics',
};

/** Each of its lessons needs only the first steps, and no later chapter needs any of them. */
export const AT_WORK: Chapter = {
  id: 'at-work',
  title: { en: 'At work', es: 'En el trabajo' },
  idea: { en: 'StatefulSets, autoscalers, Gateways', es: 'StatefulSets, autoescalado, Gateways' },
  lessons: [
    'first-statefulset',
    'first-daemonset',
    'first-autoscaler',
    'first-gateway',
    'pod-security',
    'first-overlay',
  ],
  build: [],
  common: [
    'hpa-unknown',
    'top-says-nothing',
    'back-to-two',
    'gateway-no-address',
    'nine-of-ten',
    'who-runs-this',
    'nothing-restarts',
    'new-label',
    'no-new-node',
    'one-node-refuses',
    'driver-not-found',
    'lost-orders',
  ],
  track: 'at-work',
};

/** The chapters on using Kubernetes. Their lessons play in the café, and are written and coached for beginners. */
export const PART_ONE: readonly Chapter[] = [FIRST_STEPS, AT_WORK];

/** The project of Part 1. */
export const CAFE = 'my-cafe';

/** The first lesson of "By hand". In `build`, it stands for that whole series. */
export const BY_HAND = 'hand-kubelet';

/** Part 2 begins here. */
export const OVERVIEW: Chapter = {
  id: 'overview',
  title: { en: 'Overview', es: 'Vista general' },
  idea: { en: 'What happens when you press Enter', es: 'Qué pasa cuando pulsas Enter' },
  lessons: ['press-enter', 'static-pod-typo'],
  build: [],
  common: [],
  track: 'tour',
};

/** The six components and the pod network, in the order in which a new pod meets them. etcd comes last, because it is the hardest. */
export const MECHANISMS: readonly Chapter[] = [
  {
    id: 'api-server',
    title: { en: 'API server', es: 'API server' },
    idea: { en: 'Every request passes the same gates', es: 'Toda petición cruza las mismas puertas' },
    lessons: ['api-server', 'must-specify', 'expired-certificates', 'absent-guard'],
    build: [BY_HAND],
    common: ['rbac-forbidden', 'port-6443', 'api-crashloop', 'not-valid-for', 'logs-forbidden', 'two-keys'],
    track: 'apiserver',
  },
  {
    id: 'controllers',
    title: { en: 'Controllers', es: 'Controladores' },
    idea: { en: 'Wanted minus found, again and again', es: 'Lo deseado menos lo que hay, una y otra vez' },
    lessons: ['controllers', 'whose-pod', 'terminating', 'frozen-manager'],
    build: ['my-controller'],
    common: ['two-hours-late', 'waiting-operator'],
    track: 'controllers',
  },
  {
    id: 'scheduler',
    title: { en: 'Scheduler', es: 'Scheduler' },
    idea: { en: 'Filter, score, bind, once', es: 'Filtra, puntúa y asigna, una sola vez' },
    lessons: ['scheduler', 'zero-of-four', 'one-node-full', 'one-per-node'],
    build: ['my-scheduler'],
    common: ['fits-nowhere', 'drain-hangs'],
    track: 'scheduler',
  },
  {
    id: 'kubelet',
    title: { en: 'kubelet', es: 'kubelet' },
    idea: { en: 'It makes one node match its pods', es: 'Hace que un nodo ejecute sus pods' },
    lessons: ['kubelet', 'impatient-probe', 'silent-node', 'all-restart'],
    build: ['my-kubelet'],
    common: ['exit-137', 'config-error', 'init-0-of-1', 'three-readers', 'right-password'],
    track: 'kubelet',
  },
  {
    id: 'pod-network',
    title: { en: 'Pod network', es: 'Red de pods' },
    idea: { en: 'A cable, a route there, a route back', es: 'Un cable, una ruta de ida y una de vuelta' },
    lessons: ['pod-network', 'lost-network', 'big-answers-hang', 'some-requests'],
    build: ['hand-pod-network'],
    common: ['plenty-of-room', 'wrong-nameserver', 'sleeping-typo'],
    track: 'pod-network',
  },
  {
    id: 'kube-proxy',
    title: { en: 'kube-proxy', es: 'kube-proxy' },
    idea: { en: 'It writes rules; the kernel forwards', es: 'Escribe reglas; el kernel reenvía' },
    lessons: ['kube-proxy', 'local-only', 'last-request', 'frozen-rules'],
    build: ['my-proxy'],
    common: ['service-selector', 'wrong-door', 'half-blue', 'wrong-sender'],
    track: 'proxy',
  },
  {
    id: 'etcd',
    title: { en: 'etcd', es: 'etcd' },
    idea: { en: 'A majority agrees on one numbered log', es: 'Una mayoría acuerda un solo log numerado' },
    lessons: ['etcd', 'etcd-lost-pages', 'etcd-yesterday', 'etcd-quorum'],
    build: ['my-election'],
    common: ['etcd-full', 'etcd-farewell', 'etcd-endless-vote', 'etcd-empty-chair'],
    track: 'etcd',
  },
];

export const LAST_CHAPTER: Chapter = {
  id: 'all-together',
  title: { en: 'All together', es: 'Todo junto' },
  idea: { en: 'Two outages, then a cluster by hand', es: 'Dos caídas, y luego un clúster a mano' },
  lessons: ['two-faults', 'mended-and-still'],
  build: [BY_HAND, 'my-kubernetes'],
  common: [],
  track: 'incidents',
};

export const CHAPTERS: readonly Chapter[] = [...PART_ONE, OVERVIEW, ...MECHANISMS, LAST_CHAPTER];

export const OPENERS = MECHANISMS.map(({ id }) => id);

/** The lessons of Part 1 that are also written as demos and embeds, as the openers are. A topic is the same in both languages. */
export const FIRST_DEMOS = [
  { id: 'rolling-update', topic: 'Rollouts' },
  { id: 'first-probes', topic: 'Probes' },
  { id: 'first-autoscaler', topic: 'HPA' },
  { id: 'first-gateway', topic: 'Gateway API' },
];

/** The talk from which the course has grown, and the length of its short version. */
export const TALK = { id: 'descomponiendo', shortMinutes: 10 };

const COURSE = CHAPTERS.flatMap(({ lessons }) => lessons);

interface CoursePlace {
  readonly chapter: Chapter;
  /** Counts from 1 through the whole course. */
  readonly position: number;
}

const PLACE_BY_LESSON = new Map<string, CoursePlace>(
  CHAPTERS.flatMap((chapter) => chapter.lessons.map((id) => [id, { chapter, position: COURSE.indexOf(id) + 1 }])),
);
const CHAPTER_BY_LESSON = new Map<string, Chapter>(
  CHAPTERS.flatMap((chapter) => [...chapter.lessons, ...chapter.common].map((id) => [id, chapter])),
);
const CHAPTER_BY_TRACK = new Map(CHAPTERS.map((chapter) => [chapter.track, chapter]));

export interface Listed {
  readonly id: string;
  readonly track: string;
  /** A pack's lesson is in no chapter, even if it has taken the id of a built-in lesson. */
  readonly isFromPack?: boolean | undefined;
}

/** @returns undefined for an optional lesson */
export function placeInCourse({ id, isFromPack }: Listed): CoursePlace | undefined {
  return isFromPack ? undefined : PLACE_BY_LESSON.get(id);
}

export function isInPartOne(lesson: Listed): boolean {
  const chapter = placeInCourse(lesson)?.chapter;
  return chapter !== undefined && PART_ONE.includes(chapter);
}

export function isFirstStep(lesson: Listed): boolean {
  return placeInCourse(lesson)?.chapter === FIRST_STEPS;
}

export function isAtWork(lesson: Listed): boolean {
  return placeInCourse(lesson)?.chapter === AT_WORK;
}

/** True for the guided cases and the test that follow an opener. */
export function isChapterCase(lesson: Listed): boolean {
  const chapter = placeInCourse(lesson)?.chapter;
  return chapter !== undefined && MECHANISMS.includes(chapter) && chapter.id !== lesson.id;
}

/** @returns the chapter that has this lesson, or has it below itself; undefined for an elective */
export function chapterOf({ id, isFromPack, track }: Listed): Chapter | undefined {
  if (isFromPack) return undefined;
  return CHAPTER_BY_LESSON.get(id) ?? CHAPTER_BY_TRACK.get(track);
}

/** @returns the lessons of the course or of one chapter, in order and without the optional ones */
export function inCourse<L extends Listed>(lessons: readonly L[], chapter?: Chapter): L[] {
  const byId = builtInById(lessons);
  return (chapter?.lessons ?? COURSE).flatMap((id) => byId.get(id) ?? []);
}

/** @returns all lessons: each chapter with its optional lessons, and then the electives */
export function byChapter<L extends Listed>(lessons: readonly L[]): L[] {
  const byId = builtInById(lessons);
  const inChapters = CHAPTERS.flatMap((chapter) => [
    ...[...chapter.lessons, ...chapter.common].flatMap((id) => byId.get(id) ?? []),
    ...lessons.filter((lesson) => lesson.track === chapter.track && chapterOf(lesson) === chapter),
  ]);
  return [...new Set([...inChapters, ...lessons])];
}

function builtInById<L extends Listed>(lessons: readonly L[]): Map<string, L> {
  return new Map(lessons.filter(({ isFromPack }) => !isFromPack).map((lesson) => [lesson.id, lesson]));
}
