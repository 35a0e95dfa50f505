/** Compares the commands and flags that an exercise needs with those that the lessons have shown. */
import { FIRST_STEPS, inCourse, isAtWork } from '../../../src/lessons/format/lesson/course.ts';
import { debriefParts } from '../../../src/lessons/format/lesson/debrief.ts';
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import type { Exercise } from '../../../src/lessons/skills/exercise-yaml.ts';

const CALL = /(?<![\w./-])(kubectl|helm|systemctl|crictl|kubeadm|etcdctl|etcdutl|journalctl) ([^|;&()\n]*)/g;
const FLAG = /(?<=^| )--?[a-zA-Z][\w-]*/g;
/** These verbs need a second word to be a command. */
const GROUP =
  /^(kubectl (auth|certificate|config|rollout|set)|helm (get|repo|show)|kubeadm (certs|token)|etcd.tl (alarm|snapshot))$/;

/** A solution cannot open an editor, so it uses these where the learner may use `kubectl edit`. */
const EDIT = /kubectl (-n \S+ )?(annotate|patch|replace|set resources|set selector) /g;

/** A solution does not know a pod's name, so it needs this flag where the learner describes one pod by its name. */
const FOR_SEVERAL_OBJECTS = '--show-events';

/** @returns the commands and flags of the first solution that neither the exercise's text nor a lesson up to its own has shown */
export function unshownParts({ head, task }: Exercise, lessons: readonly WrittenLesson[]): string[] {
  const inText = partsInText(task.texts.en.situation);
  const shown = new Set([...[...new Set(lessonsUpTo(head.lesson, lessons))].flatMap(partsInLesson), ...inText]);
  shown.add(FOR_SEVERAL_OBJECTS);
  const needed = (task.solutions[0] ?? []).flatMap((script) =>
    partsOf(shown.has('kubectl edit') ? script.replace(EDIT, '') : script),
  );
  const isToLookUp = (part: string) => part.startsWith('-') && inText.includes('--help');
  return [...new Set(needed)].filter((part) => !shown.has(part) && !isToLookUp(part));
}

/** An optional lesson, or one of "At work", comes after the first steps and its prerequisites. */
function lessonsUpTo(id: string, lessons: readonly WrittenLesson[]): WrittenLesson[] {
  const lesson = lessons.find((each) => each.id === id);
  if (!lesson) return [];
  const course = inCourse(lessons).filter((each) => !isAtWork(each));
  if (course.includes(lesson)) return course.slice(0, course.indexOf(lesson) + 1);
  return [
    lesson,
    ...inCourse(lessons, FIRST_STEPS),
    ...lesson.prerequisites.flatMap((each) => lessonsUpTo(each, lessons)),
  ];
}

/** What the learner reads or types to finish a lesson. Hints and the paragraphs behind `more` may stay unread. */
function partsInLesson({ solutions, steps, texts }: WrittenLesson): string[] {
  const read = steps.map(({ id }) => texts.en.steps[id] ?? '');
  const [cause = ''] = debriefParts(read.pop() ?? '');
  const typed = [...steps.flatMap(({ solution = [] }) => solution), ...(solutions[0] ?? [])];
  return [...[...read, cause].flatMap(partsInText), ...typed.flatMap(partsOf)];
}

/** A sentence may leave out `kubectl`, as in `rollout restart`. */
function partsInText(markdown: string): string[] {
  return codeIn(markdown).flatMap((code) => [...partsOf(code), ...partsOf(`kubectl ${code}`)]);
}

/** @returns the lines of the code blocks, and the code between backticks */
function codeIn(markdown: string): string[] {
  return [...markdown.matchAll(/```\w*\n([\s\S]*?)```|`([^`]+)`/g)].map(([, block, span]) => block ?? span ?? '');
}

/** `kubectl rollout undo deploy/web --to-revision=1` → `kubectl rollout undo`, `--to-revision` */
function partsOf(code: string): string[] {
  return [...code.replaceAll('\\\n', ' ').matchAll(CALL)].flatMap(([, program = '', rest = '']) => {
    const own = rest.replace(/ -- .*|'[^']*'|"[^"]*"/g, '');
    const [verb, second] = own.replace(/^(-n \S+ |[-$]\S+ )+/, '').split(' ');
    const command = program === 'journalctl' ? program : `${program} ${verb}`;
    return [GROUP.test(command) && second ? `${command} ${second}` : command, ...(own.match(FLAG) ?? [])];
  });
}
