/** The shape of the learner's progress, which the file of an unfinished lesson has beside the session. */
import {
  count,
  fields,
  flag,
  listOf,
  mapOf,
  number,
  oneOf,
  optional,
  or,
  text,
  textMap,
  texts,
} from '../json-shape.ts';
import { incident } from './incident.ts';
import { time } from './saved-state.ts';

const localized = fields({ en: text, es: text });

const state = fields({
  stepIndex: count,
  farthest: count,
  answers: textMap,
  hints: texts,
  hintTasks: optional(textMap),
  isSolutionShown: flag,
  solutionsShown: optional(texts),
  remarks: optional(texts),
  isMirrorDeleted: optional(flag),
  weak: optional(texts),
  overtaken: optional(texts),
  cause: optional(text),
  goals: mapOf(
    fields({
      since: optional(time),
      detail: localized,
      outcome: optional(or(count, oneOf('noAnswer', 'refused', 'unknownName', 'wrongPage'))),
      repair: optional(oneOf('trying', 'refused')),
      reason: optional(text),
      met: flag,
      wasOpen: flag,
      expectedAt: optional(time),
    }),
  ),
  solved: texts,
  shortCut: optional(localized),
});

/** The commands that `undo` can take back. */
export const typedCommands = listOf(fields({ line: text, atUs: time, inputs: count }));

const witness = fields({ evidence: textMap, outcomes: textMap, commands: texts, deletedPods: optional(texts) });

const activity = fields({
  commands: listOf(
    fields({
      line: text,
      inputs: count,
      endInput: optional(count),
      task: optional(text),
      worked: optional(texts),
      isOffered: optional(flag),
    }),
  ),
  ownChange: optional(count),
});

const moments = fields({
  edits: listOf(
    fields({
      kind: oneOf('action', 'file', 'object', 'rename', 'restart', 'start'),
      id: text,
      at: text,
      name: text,
      before: optional(text),
      after: optional(text),
      isScratch: optional(flag),
      task: number,
      inputs: count,
      atUs: time,
    }),
  ),
  ends: mapOf(fields({ inputs: count, atUs: time })),
});

const moment = fields({ atUs: time, inputs: count });
const donePiece = fields({ step: count, isOfSolution: flag, piece: count, atUs: time, inputs: count });

export const lesson = fields({
  seed: count,
  describedAs: text,
  stepsAs: optional(text),
  beganAtUs: time,
  inputsBefore: count,
  run: fields({
    state,
    stepIds: optional(texts),
    typed: texts,
    activity: optional(activity),
    moments: optional(moments),
    timeline: optional(fields({ start: moment, ends: mapOf(moment) })),
    done: optional(listOf(donePiece)),
    witness,
    incident: optional(incident),
    isUnproved: optional(flag),
  }),
  commands: typedCommands,
  solvedAt: optional(text),
  settings: optional(text),
  // Its session is checked when it is opened.
  experiment: optional(fields({ session: fields({}), commands: typedCommands, afterUs: time, isOpen: flag })),
});
