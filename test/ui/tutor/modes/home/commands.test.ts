import { expect, test } from 'vitest';
import { rowsInSight } from '../../../../../src/ui/tutor/modes/home/lists/list.ts';
import { emptyOverview } from '../../../../../src/ui/tutor/modes/practice/empty-overview.ts';
import { fakeLessons } from '../../../ink/fake-cluster.ts';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, stubTutor, text } from '../../stub-tutor.ts';

const base = (spy: Spy): Parts => ({
  model: { screen: 'welcome', allLessons: fakeLessons, overview: () => emptyOverview, found: () => [] },
  workspaces: spies(spy, 'leave beginWithWebsite'),
  options: { lessons: { nextIncident: () => 'incident-1' } },
  website: { opened: { flipNext: spy('flip', Promise.resolve()) } },
});

const shows = (arrangement: string) => [
  expect.objectContaining({ type: 'list.arranged', arrangement }),
  { type: 'screen.opened', screen: 'list' },
];
const again = (command: string) => ({ state: { askedBefore: command } });
const inList = (arrangement: string) => ({ state: { arrangement } });

test.each<Row>([
  ['breakWebsite', {}, ['flip']],
  ['breakWebsite', { model: { isLoading: true } }, []],
  ['breakWebsite', { website: undefined }, []],
  ['breakWebsite', { website: { opened: undefined, open: async () => {} } }, [`load ${text.website.preparing}`]],
  ['incident', {}, ['begin incident-1']],
  ['recommended', {}, ['begin etcd-quorum']],
  ['recommended', { model: { allLessons: [] } }, shows('course')],
  ['project', {}, shows('projects')],
  ['certificate', inList('CKS'), [`say ${text.learning.noLessonsFor('KCNA')}`]],
  ['certificate', inList('course'), shows('CKA')],
  ['certificate', inList('KCNA'), shows('course')],
  ['recommended', { model: { screen: 'skills' } }, shows('course')],
  ['lessons esc', {}, [`ask ${text.prompt.escAgain}`]],
  ['lessons esc', again('lessons'), ['leave']],
  ['lessons lessons', {}, ['leave', ...shows('course')]],
  ['lessons lessons', { model: { screen: 'list' } }, ['leave']],
])('%s acts on the first screen (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});

test.each([
  ['lesson', ['begin etcd-quorum']],
  ['list', shows('course')],
  ['sandbox', ['beginWithWebsite']],
])('on the first screen, Enter follows the first row that leads to a %s', async (kind, calls) => {
  const { tutor } = stubTutor(base);
  const homeRow = rowsInSight(tutor.model()).findIndex(({ row }) => row.kind === 'choice' && row.leadsTo.kind === kind);
  expect(await callsOf('choose', base, { state: { homeRow } })).toEqual(calls);
});
