import { expect, test } from 'vitest';
import type { Journey, Symptom } from '../../../src/lessons/incidents/incident.ts';
import { complaintOver } from '../../../src/lessons/incidents/ticket.ts';
import { journey } from './kiosk.ts';

const [home, list, form] = [journey('/'), journey('/list'), journey('/form', { send: 'flower=rose' })];
const failed = (at: Journey, kind: Symptom['kind']) => ({ kind, journey: at, of: at });

// biome-ignore format: a table
test.each([
  ['a page that always fails', [failed(list, 'gateway'), failed(list, 'timeout')], 'gateway', list],
  ['a page that was served at first', [undefined, failed(list, 'gateway'), failed(list, 'gateway')], 'sometimes', list],
  ['a form that fails once, and a page that fails later', [failed(form, 'write'), failed(list, 'gateway')], 'sometimes', list],
  ['a form that is only slow later', [failed(form, 'write'), failed(form, 'slow')], 'sometimes', form],
  ['a page that is slow, and then fails', [failed(list, 'slow'), failed(list, 'no-answer')], 'slow', list],
  ['a home page that is fine only at first', [failed(list, 'sometimes'), failed(home, 'slow')], 'slow', home],
  ['nothing', [undefined, undefined], undefined, undefined],
])('the ticket for %s', (_, visits, kind, of) => {
  expect(complaintOver(visits, [home, list, form])).toEqual(kind && { kind, of });
});
