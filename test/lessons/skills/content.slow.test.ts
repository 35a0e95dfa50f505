/** The built-in skills and exercises follow the rules of `lessons-content/exercises/README.md`. `verify` proves that they can be solved. */

import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { TaskFile } from '../../../src/lessons/format/load/task-file.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { type Exercise, exerciseFiles, readExercise } from '../../../src/lessons/skills/exercise-yaml.ts';
import { readSkills } from '../../../src/lessons/skills/read-skills.ts';
import type { ExerciseHead, Skill } from '../../../src/lessons/skills/skill.ts';
import { LANGUAGES } from '../../../src/sim/lib/language.ts';
import { formatSchemaError, type SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { lessons } from '../all-lessons.ts';
import { toolsIn } from '../vocabulary.ts';
import { unshownParts } from './command-parts.ts';

const complaints: SchemaError[] = [];
const skills = readSkills(nodeFiles, lessons, complaints);
const files = exerciseFiles(nodeFiles);
const exercises = files.flatMap((file) => readExercise(file, 1, []) ?? []);
const firstSteps = lessons
  .filter(({ id, track }) => id === 'first-look' || track === 'basics')
  .toSorted((a, b) => Number(b.id === 'first-look') - Number(a.id === 'first-look'));
const idsOf = (items: readonly { id: string }[]) => items.map(({ id }) => id);

test('every lesson and cause names a skill, and every name exists', () => {
  expect(complaints.map(formatSchemaError)).toEqual([]);
  // A project rates no skill.
  expect(
    idsOf(
      [...lessons.filter(({ project }) => !project), ...openCatalogue(nodeFiles).causes].filter(
        (each) => each.skills.length === 0,
      ),
    ),
  ).toEqual([]);
});

test('every skill has a lesson, two exercises at the prompt and a prediction', () => {
  const count = ({ exercises: own }: Skill, ...kinds: string[]) =>
    own.filter(({ kind }) => kinds.includes(kind)).length;
  const isComplete = (skill: Skill) =>
    skill.lessons.length > 0 && count(skill, 'drill', 'repair') >= 2 && count(skill, 'prediction') >= 1;
  expect(skills.length).toBeGreaterThanOrEqual(50);
  expect(idsOf(skills.filter((skill) => !isComplete(skill)))).toEqual([]);
});

test('each of the 20 skills of the first steps has five exercises at the prompt', () => {
  const taught = skills.filter((skill) => firstSteps.some(({ id }) => skill.lessons.includes(id)));
  const isTyped = ({ kind, hardening }: ExerciseHead) => (kind === 'drill' || kind === 'repair') && !hardening;
  expect(taught).toHaveLength(20);
  expect(idsOf(taught.filter((skill) => skill.exercises.filter(isTyped).length < 5))).toEqual([]);
});

test('every skill is the main one of a lesson, and has an official page whose address fits a pane of 80 columns', () => {
  const official =
    /^https:\/\/(kubernetes\.io|etcd\.io|helm\.sh|prometheus\.io|cert-manager\.io|gateway-api\.sigs\.k8s\.io)\/[\w./#-]+$/;
  expect(idsOf(skills.filter(({ docs }) => !official.test(docs) || docs.length > 76))).toEqual([]);
  expect(idsOf(skills.filter(({ id }) => !lessons.some((lesson) => lesson.skills[0] === id)))).toEqual([]);
});

test('no skill builds on itself', () => {
  const known = new Set();
  for (const _ of skills)
    for (const { id, buildsOn } of skills) if (buildsOn.every((base) => known.has(base))) known.add(id);
  expect(known.size).toBe(skills.length);
});

test('each exercise differs with other seeds', () => {
  const wordsOf = (file: TaskFile, seed: number) => JSON.stringify(readExercise(file, seed, [])?.task.texts.en);
  const isFixed = (file: TaskFile) => [2, 3, 4, 5, 6].every((seed) => wordsOf(file, seed) === wordsOf(file, 1));
  const scriptsOf = (file: TaskFile, seed: number) => JSON.stringify(readExercise(file, seed, [])?.task.changes);
  const isSame = (file: TaskFile) =>
    isFixed(file) && [2, 3, 4, 5, 6].every((seed) => scriptsOf(file, seed) === scriptsOf(file, 1));
  expect(idsOf(files.filter(isSame))).toEqual([]);
});

test('no text gives a value that must be found, with enough seeds to draw each choice', () => {
  const seeds = Array.from({ length: 40 }, (_, index) => index + 1);
  const givenIn = (file: TaskFile) => seeds.flatMap((seed) => readExercise(file, seed, [])?.hidden.givenAway ?? []);
  expect(files.flatMap((file) => givenIn(file).map((value) => `${file.id}: ${value}`))).toEqual([]);
});

test('no task or hint gives a whole command that solves it', () => {
  const givesAway = ({ task, hints }: Exercise) => {
    const texts = LANGUAGES.flatMap((language) => [
      task.texts[language].situation,
      ...Object.values(task.texts[language].goals),
      ...hints.map((hint) => hint[language]),
    ]);
    const lines = (task.solutions[0] ?? [])
      .join('\n')
      .split('\n')
      .filter((line) => /^(kubectl|helm) (?!get|describe)\w+ \S+ \S/.test(line));
    return lines.some((line) => texts.some((text) => text.includes(line)));
  };
  expect(exercises.filter(givesAway).map(({ head }) => head.id)).toEqual([]);
});

test('an exercise of the first steps shows only commands that have been taught by then', () => {
  const untaught = exercises.flatMap(({ head, task, hints, prediction }) => {
    const until = firstSteps.findIndex(({ id }) => id === head.lesson);
    if (until < 0 || head.hardening) return [];
    const taught = firstSteps.slice(0, until + 1).flatMap(({ teaches }) => teaches.commands);
    const words = [task.texts.en.situation, ...Object.values(task.texts.en.goals), ...hints.map(({ en }) => en)];
    const code = words.flatMap((text) => [...text.matchAll(/`([^`]+)`/g)].map(([, line]) => `${line} `));
    const used = [...code, ...(prediction?.run ?? [])].flatMap(toolsIn);
    return used.filter((tool) => !taught.includes(tool)).map((tool) => `${head.id}: ${tool}`);
  });
  expect(untaught).toEqual([]);
});

test('an exercise needs only commands and flags that a step or its own text has shown', () => {
  const faults = exercises.flatMap((each) => unshownParts(each, lessons).map((part) => `${each.head.id}: ${part}`));
  expect(faults).toEqual([]);
});

test('a flag below “Good to know” has not been shown', () => {
  const lastRun = exercises.find(({ head }) => head.id === 'exercise-logs-last-run')!;
  const lesson = lessons.find(({ id }) => id === lastRun.head.lesson)!;
  const steps = { logs: '`kubectl logs web`', debrief: 'Done.\n\n**Good to know.** `kubectl logs web --previous`' };
  const texts = { ...lesson.texts, en: { ...lesson.texts.en, steps } };
  const { task } = lastRun;
  const withoutHelp = { ...task, texts: { ...task.texts, en: { ...task.texts.en, situation: 'Find the order.' } } };
  expect(unshownParts({ ...lastRun, task: withoutHelp }, [{ ...lesson, texts }])).toEqual(['--previous']);
});

test('the hardening drills are numbered from 1 to 12', () => {
  const places = exercises.flatMap(({ head }) => head.hardening ?? []);
  expect(places.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 12 }, (_, index) => index + 1));
});
