/** The fields of `lesson.yaml` that make a lesson a project. */

import {
  choice,
  fields,
  flag,
  list,
  mapped,
  number,
  optional,
  type Shape,
  seconds,
  text,
} from '../../../sim/lib/schema/shape.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { LateWatch, Program, ProgramAction, Stage, TrialClient, TrialPart } from '../lesson/project.ts';
import { partsOfUrl } from '../task/goal.ts';
import { faultShape } from './fault-shapes.ts';
import { drawField } from './fields.ts';
import { expected, hint } from './predicate-shapes.ts';

const ACTIONS = ['kill', 'stop', 'start', 'pause', 'resume'] as const;
const MIN_INTERVAL_SECONDS = 0.05;

/** A stage without its files, which are in the lesson's folder. */
type StageData = Omit<Stage, 'id' | 'title' | 'starters' | 'solution'> & {
  readonly title: LocalizedText | undefined;
};

/** A plain text is shown in both languages. */
function sentence(description: string): Shape<LocalizedText> {
  const shape = fields(description, { en: optional(text('In English')), es: optional(text('In Spanish')) });
  const plain = text(description);
  return {
    schema: { ...shape.schema, type: ['object', 'string'] },
    isOptional: false,
    read(place) {
      const { en, es } = typeof place.value === 'string' ? { en: plain.read(place), es: undefined } : shape.read(place);
      if (en === undefined && es === undefined) place.complain('needs en or es');
      return { en: en ?? es ?? '', es: es ?? en ?? '' };
    },
  };
}

const client: Shape<TrialClient> = mapped(
  fields('A client begins to send requests, until the trial ends or another client begins', {
    from: text('The pod or machine that sends them: pod/client, node-1'),
    to: text('The URL: http://web/'),
    host: optional(text('The Host header, if it is not the name in the URL')),
    says: optional(text('A text that each answer must contain')),
    every: seconds('The time between two requests', 0.5),
  }),
  ({ every, ...rest }, place) => {
    if (partsOfUrl(rest.to) === undefined) place.at('to').complain('must be a URL such as http://web/');
    if (every < MIN_INTERVAL_SECONDS) place.at('every').complain('must be at least 50ms');
    return { ...rest, everySeconds: every };
  },
);

const program: Shape<Program> = mapped(
  fields('A bash script among the files, which runs for ever and is started again 10 s after it ends', {
    file: text('Its path: scheduler.sh'),
    from: optional(
      text("An earlier project. The learner's files of it are in a folder of its name, or else its solution stands in"),
    ),
    hosts: list('One copy runs on each of these machines; by default on the laptop', text('A machine')),
    replaces: optional(text('The component in whose place the scene shows it: kube-scheduler')),
  }),
  ({ hosts, ...rest }) => ({ ...rest, hosts: hosts.length > 0 ? hosts : ['laptop'] }),
);

const programAction: Shape<ProgramAction> = mapped(
  fields("Something happens to the learner's programs", {
    do: choice(
      'After kill it is started again, and after stop it is not. start adds a copy if it runs already',
      ACTIONS,
    ),
    file: optional(text('Only this program')),
    host: optional(text('Only on this machine')),
    before: optional(text('With pause or resume: it runs until it is about to send a request that contains this text')),
  }),
  ({ do: action, ...rest }, place) => {
    if (rest.before !== undefined && action !== 'pause' && action !== 'resume')
      place.at('before').complain('needs do: pause or do: resume');
    return { ...rest, action };
  },
);

const lateWatch: Shape<LateWatch> = mapped(
  fields('During this part, the events of one resource reach the programs late', {
    resource: text('Its plural: configmaps'),
    by: seconds('The delay', 3),
  }),
  ({ resource, by }, place) => {
    if (by === 0) place.at('by').complain('must be more than 0s');
    return { resource, bySeconds: by };
  },
);

const part: Shape<TrialPart> = mapped(
  fields(
    'A part of the story. What it has happens in this order: start, run, fault, heal, program, client, wait, caught, until, expect, lost',
    {
      doing: optional(sentence('The line of progress')),
      start: flag('Give the files to the cluster. In a trial without such a part, that happens first', false),
      run: optional(text('A script on the laptop, which must succeed')),
      fault: optional(faultShape('A fault to inject')),
      heal: optional(faultShape('A fault to undo')),
      program: optional(programAction),
      client: optional(client),
      wait: seconds('Let this much time pass', 0),
      caught: flag('Wait until the programs stand before the request named in before; fail if none does', false),
      until: optional(text('A script that is repeated every second until it succeeds')),
      keep: text('Placeholders for the words that the last script prints; the last gets all that is left', ''),
      expect: optional(expected),
      lost: optional(
        number(
          'At most this many requests of the client have had no status 200 within 2 s, since the last count',
          0,
          9_999,
        ),
      ),
      killAfterWrites: optional(
        number('Play the part up to this many times; in <round> N, kill the programs after their Nth write', 1, 50),
      ),
      failReads: optional(
        number(
          'Play the part up to this many times; in each <round>, answer another read of the programs with 503',
          1,
          50,
        ),
      ),
      failWrites: optional(
        number(
          'Play the part up to this many times; in each <round>, answer another write of the programs with 503',
          1,
          50,
        ),
      ),
      lateWatch: optional(lateWatch),
      within: seconds('The time that each script has, and the goal', 60),
      failure: optional(sentence('What the learner reads if this part fails; <found> stands for what was found')),
    },
  ),
  ({ keep, wait, within, ...rest }, place) => {
    if (keep !== '' && (rest.run ?? rest.until) === undefined)
      place.at('keep').complain('needs run or until in the same part');
    if (rest.failReads !== undefined && rest.killAfterWrites !== undefined)
      place.at('failReads').complain('needs a part without killAfterWrites');
    if (rest.failWrites !== undefined && (rest.killAfterWrites ?? rest.failReads) !== undefined)
      place.at('failWrites').complain('needs a part without killAfterWrites and failReads');
    return { ...rest, keep: keep.match(/\S+/g) ?? [], waitSeconds: wait, withinSeconds: within };
  },
);

export const stageShape: Shape<StageData> = mapped(
  fields('Makes the step a stage of a project. Its files are in the folders <id>/starter and <id>/solution', {
    title: optional(sentence("Its name in the results of try; by default, the step's id")),
    taughtBy: list('The lessons that teach what it needs', text('An id')),
    cluster: optional(text('The cluster of its trial, if it needs another one than world.cluster')),
    programs: optional(list("The programs that its trial starts, if they are not the project's", program)),
    trial: list('The story that tests the files in a fresh cluster', part, 1),
    success: optional(sentence('What the learner reads after passing, with the placeholders that the trial has kept')),
    reference: optional(
      fields('The figures of the real component in this trial, which a pass shows beside its own', {
        requests: number('Its requests', 0, 99_999),
        seconds: seconds('Its total delay', 0),
      }),
    ),
    hints: list('Hints, from general to specific', hint),
    bashHints: list('Further hints about the bash script, which are left out with --run', hint),
    right: list(
      'Other right answers; verify checks that they pass',
      text('A script that edits the files of the solution'),
    ),
    wrong: list('Wrong answers; verify checks that they fail', text('A script that edits the files of the solution')),
  }),
  ({ bashHints, ...stage }, place) => {
    for (const [index, { lost }] of stage.trial.entries())
      if (lost !== undefined && stage.trial.slice(0, index + 1).every((each) => each.client === undefined))
        place.at('trial').item(index).at('lost').complain('needs a client in this part or an earlier one');
    for (const [index, { caught }] of stage.trial.entries())
      if (caught && stage.trial.slice(0, index + 1).every((each) => each.program?.before === undefined))
        place.at('trial').item(index).at('caught').complain('needs a program action with before, here or earlier');
    return { ...stage, hints: [...stage.hints, ...bashHints.map((each) => ({ ...each, isAboutBash: true as const }))] };
  },
);

export const projectShape = fields('Settings of a project, which is a lesson whose steps have stages', {
  needsRun: optional(
    flag(
      'It only tests the program of try --run, so it needs no track, level, mode, programs, texts or solutions',
      false,
    ),
  ),
  start: optional(text('A script that gives the files to a cluster; by default, the manifests among them are applied')),
  programs: list("The learner's programs", program),
  functions: text('Shell functions for the scripts in run and until', ''),
  draw: drawField,
  invariant: list('Parts with which every trial ends', part),
});
