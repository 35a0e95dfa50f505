/** Texts about learning: hypotheses, hints and progress. */

export const learningEnglish = {
  suspect: 'What do you suspect?',
  expect: 'What do you expect?',
  inOutput: 'In the output:',
  doubt: 'Does your answer fit this? If not, choose again:',
  noWitness: 'Could be, but no output shows it yet. Look with a command, or go on.',
  verdict: {
    prediction: {
      right: (chosen: string) => `As you expected: ${chosen}`,
      wrong: (chosen: string, answer: string) => `You expected: ${chosen}  \nWhat happened: ${answer}`,
    },
    hypothesis: {
      right: (chosen: string) => `Right: ${chosen}`,
      wrong: (chosen: string, answer: string) => `You chose: ${chosen}  \nThe right answer: ${answer}`,
    },
  },
  unmarked: {
    untried: (answer: string) => `Your bet gets no mark, because its result was not shown. The answer: ${answer}`,
    overtaken: (answer: string) =>
      `Your bet gets no mark, because your cluster took another course. In the lesson's cluster, the answer is: ${answer}`,
  },
  difference: {
    premise: (sentence: string) => `Your cluster took another course. This step assumes: ${sentence}`,
    ahead: (goal: string) => `Your cluster is ahead of the lesson. It met this goal before you began: ${goal}`,
    taken: 'This is the cluster that the step expects, with your files. `undo` brings yours back.',
    returned: 'You are back in your own cluster.',
  },
  clockHeld: 'The clock stands while you read, so that you miss nothing. It runs during your commands.',
  reply: (chosen: string, reply: string) => `You chose: ${chosen}  \n${reply}`,
  remark: 'One more thing',
  solution: 'One solution',
  /** A cause is followed by the way back. */
  setback: {
    deleted: (name: string) => `${name} had to stay.`,
    changed: (name: string) => `${name} had to stay as it was.`,
    missing: (name: string) => `${name} is gone, but the task needs it.`,
    erased: (command: string) => `${command} removed something that the task needs.`,
    ownCause: (command: string, effect: string, look: string) =>
      `Your command ${command} has led to this: ${effect}. See it with ${look}.`,
    examining: 'Checking what your commands have changed…',
    noSolution: 'The solution does not work from here.',
    undo: (count: number) => `Type \`undo\`${count > 1 ? ` ${count} times` : ''} to go back.`,
    restart: 'Type `restart` to begin again.',
    goal: (sentence: string) => `Out of reach: “${sentence}”`,
    trying: 'Trying the solution in a copy of your cluster…',
  },
  otherWay: 'You have solved this. Go `back` to the task to see another solution.',
  /** Questions before an action that cannot be undone. */
  ask: {
    solution: (how: string) => `With a solution, this time does not count as unaided. Type \`${how}\` again to see it.`,
    restart: (how: string) => `This throws your cluster away. Type \`${how}\` again to start the lesson over.`,
    skipQuestion: (how: string) =>
      `You have not answered yet, and a guess is enough. \`${how}\` again skips the question.`,
    skipCommands: (what: string, how: string) =>
      `Later pages need ${what}, which the command of this page creates. \`${how}\` again goes on without it.`,
    skipTask: (how: string) => `The task is still open. \`${how}\` again goes on without it.`,
  },
  undone: (line: string) => `Undone: ${line}`,
  nothingToUndo: 'You have changed nothing yet that could be undone.',
  route: (name: string, done: number, all: number) => `${name} ${done} of ${all}`,
  /** Heads the commands of a demo that its audience does not see. */
  preparation: 'Preparation',
  wayBack: {
    inBrowser: 'Open this lesson in your browser.',
    needsFolder: 'This lesson is not built in, so the command needs its folder.',
    needsFiles: (names: string) =>
      `To repeat this demo, save the files at its end (${names}) in one folder, and run the command above there.`,
    files: 'Files',
  },
  demoFiles: {
    brought: (names: string) => `This demo comes with these files: ${names}.`,
    handedOut: (demo: string, names: string) =>
      `The audience of ${demo} gets the files that its commands read: ${names}.`,
    needs: (demo: string, names: string) => `${demo} needs ${names}, which the audience does not get.`,
    withheld: {
      private: 'Hidden and git-ignored files are private; use a copy without secrets that is neither.',
      link: "A link to a folder, or one that leads out, is not followed; copy its files into the demo's folder.",
      outside: "Only the demo's folder is read; copy the files into it.",
      large: 'The limit is 1 MiB, and 32 KiB for a binary file; use a smaller file.',
      leftOut: 'Folders such as .git and node_modules are never read; use a copy without secrets in another folder.',
      notes: 'That file has your notes; let the command read other files.',
    },
    offstage: (demo: string, where: string) =>
      `The audience of ${demo} can read its offstage commands (${where}); keep real secrets out of them.`,
    atLines: (list: string, count: number) => `${count === 1 ? 'line' : 'lines'} ${list}`,
    atSteps: (list: string, count: number) => `${count === 1 ? 'step' : 'steps'} ${list}`,
    notesInSite: (demo: string) =>
      `The site has the speaker notes of ${demo}, for its notes window; every visitor can read them.`,
    notResumed: 'The interrupted talk holds files that the room must not get, so this one starts at its beginning.',
  },
  standing: { new: 'new', started: 'started', solved: 'solved', placed: 'you know this' },
  noLessonsFor: (certificate: string) => `No lesson is for ${certificate} yet.`,
  /** @param commands  in Markdown */
  skipped: (what: string, commands: string) =>
    `This page needs ${what}, which does not exist. An earlier page creates it:\n\n${commands}`,
  /** Shown after a static pod was deleted with kubectl. */
  mirrorDeleted:
    'That deleted only the mirror pod, its copy in the API. The kubelet has created a new one, which is why AGE is so short. The container never stopped. `crictl` on the machine can stop it.',
  otherWorld: 'The cluster of this lesson is described differently now: `restart` starts it again, at this step.',
};
