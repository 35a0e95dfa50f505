/** An incident with two causes, from its ticket to its post-mortem, without a screen. */
import { expect, test } from 'vitest';
import { IncidentRun, savedIncident } from '../../../src/lessons/incidents/play.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith, kioskAfter } from './kiosk.ts';

const door = cause('door', {
  subject: 'Service/kiosk/gate',
  breaks: 'kubectl set selector service gate app=typo',
  look: 'kubectl get service gate -o wide',
  cure: ['kubectl set selector service gate app=gate'],
  log: both('gate: renamed'),
});
const selector = cause('selector', { shows: 'app=wrong', breaks: 'kubectl set selector service app app=wrong' });
const incident = incidentWith([door, selector]);

test('the trail, the hints and the post-mortem follow what the learner does', async () => {
  const world = await kioskAfter(`${door.breaks}; ${selector.breaks}; sleep 2`);
  const run = new IncidentRun(incident, enter(world), undefined);
  const trail = () => savedIncident(run.keep().incident)!.trail;
  const texts = () => run.lesson.texts.en;
  const type = async (line: string) => {
    await run.prepared.shell.run(line, () => {}, new AbortController().signal);
    await run.observe();
  };
  const hint = async () => {
    await type('echo');
    await run.prepareHint();
    run.hint();
    return run.state.hints.at(-1);
  };
  run.next();
  await type('clear');
  expect([trail().commands, run.linksFound(), texts().ticket?.news, run.resultLine('en')]).toEqual([
    0,
    [],
    undefined,
    undefined,
  ]);
  await type(selector.look);
  expect(run.linksFound()).toEqual([3, 4, 5]);
  expect([await hint(), await hint()]).toEqual(['now 0', 'door object']);

  await type(`${door.cure}; sleep 2`);
  expect([trail().gone, trail().backAtUs, texts().ticket?.news]).toEqual([
    ['door'],
    undefined,
    '1 of 2 causes is gone.',
  ]);
  expect([await hint(), await hint()]).toEqual(['now 2', 'selector object']);

  await type(`${selector.cure}; sleep 2`);
  const { backAtUs } = trail();
  for (let looks = 0; looks < 5 && !run.isSolved(); looks++) await type('sleep 4');
  expect(trail()).toMatchObject({ gone: ['door', 'selector'], end: { atUs: backAtUs, help: 4 } });
  expect(trail().end?.course?.fixes.map(({ id, en }) => `${id}: ${en}`)).toEqual([
    expect.stringMatching(/^door: .*typo → .*gate$/),
    expect.stringMatching(/^selector: .*wrong → .*app$/),
  ]);
  expect(texts().ticket?.news).toBeUndefined();
  expect(texts().steps['post-mortem']).toContain('The door was wrong.');

  const line = run.resultLine('en');
  expect(line).toMatch(/incident --seed 7 --level 2 # 0:\d\d, \d+ commands, 4 hints$/);
  await type('sleep 2');
  expect(new IncidentRun(incident, enter(world.fork()), undefined, run.keep()).resultLine('en')).toBe(line);
});
