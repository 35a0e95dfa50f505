/** The placement test: one question per component, and the lessons that a right answer allows to skip. Data, like lessons. */
import type { Files } from '../platform/files.ts';
import { joinPath } from '../platform/path.ts';
import { LANGUAGES, type Lesson, type LessonLanguage, type LessonText, TRACKS, type Track } from './lesson.ts';
import { readLessonText } from './schema/lesson-text.ts';
import { choice, fields, list, number, text } from './schema/shape.ts';
import { readYaml, type SchemaError } from './schema/yaml-position.ts';
import { readBuildOutput } from './start/build-output.ts';

export interface PlacementQuestion {
  readonly id: string;
  readonly track: Track;
  /** A right answer allows skipping the track's lessons up to this level. */
  readonly level: number;
  readonly options: readonly string[];
  readonly answer: string;
}

export interface PlacementTest {
  readonly questions: readonly PlacementQuestion[];
  readonly texts: Readonly<Record<LessonLanguage, LessonText>>;
}

const placementShape = fields('The placement test', {
  questions: list(
    'One for each part of the cluster',
    fields('A question', {
      id: text('Heading of its words'),
      track: choice('Whose lessons may be skipped', TRACKS),
      level: number('Up to which level', 1, 3),
      options: list('What to choose from', text('An option'), 2),
      answer: text('The right one'),
    }),
  ),
});

/** @returns the test prepared by the build, or the one in the source tree */
export function loadPlacement(files: Files): PlacementTest {
  const kept = readBuildOutput(files, 'placement.json') as PlacementTest | undefined;
  return kept ?? readPlacement(files, joinPath(files.lessonSources ?? '.', 'placement'));
}

export function readPlacement(files: Files, folder: string, complaints: SchemaError[] = []): PlacementTest {
  const read = (name: string) => files.read(joinPath(folder, name)) ?? '';
  const root = readYaml('placement.yaml', read('placement.yaml'), complaints);
  const questions = root ? placementShape.read(root).questions : [];
  const steps = questions.map(({ id, options, answer }) => ({
    id,
    show: [],
    creates: [],
    goals: [],
    ask: { options, answer, observeAt: undefined, evidence: [], shownBy: [], also: [] },
  }));
  const textIn = (language: LessonLanguage) =>
    readLessonText(`${language}.md`, read(`${language}.md`), { steps, hints: [], goals: {} }, complaints);
  const texts = Object.fromEntries(LANGUAGES.map((language) => [language, textIn(language)]));
  return { questions, texts: texts as Record<LessonLanguage, LessonText> };
}

/** @returns the lessons that may be skipped with these answers */
export function skippable<Known extends Pick<Lesson, 'level' | 'track'>>(
  lessons: readonly Known[],
  { questions }: PlacementTest,
  answers: Readonly<Record<string, string>>,
): Known[] {
  const right = questions.filter(({ id, answer }) => answers[id] === answer);
  return lessons.filter((lesson) => right.some(({ track, level }) => track === lesson.track && lesson.level <= level));
}
