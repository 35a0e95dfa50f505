/** What the statechart decides for a command, in each situation. */

import { describe, expect, test } from 'vitest';
import { decide } from '../../../../../src/ui/tutor/app/statechart/decide.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { say } from '../../../../../src/ui/tutor/core/outcomes.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import type { CommandId } from '../../../../../src/ui/words/command-id.ts';
import { asked, effect, type Given, said, situationOf } from '../../given-command.ts';
import { inSeries } from '../../modes/lesson/in-mode.ts';

const en = textFor('en');

const passedOn = (name: string) => ({ type: 'effect', effect: name, how: 'it', argument: 'etcd' });

function table(rows: readonly (readonly [CommandId, string, Given, object | object[]])[]): void {
  test.each(rows)('`%s` %s', (command, _, given, expected) => {
    expect(decide(command, 'etcd', situationOf(given))).toEqual([expected].flat());
  });
}

const inExam = { screen: 'exam', state: { exam: { phase: 'working' } } } as const;

// biome-ignore format: one line for each case
describe('in a lesson,', () => table([
  ['xray', 'is left to the tutor', {}, passedOn('xray')],
  ['xray', 'asks first if it counts as help', { lesson: inSeries({ areViewsHelp: true }) }, asked('xray', en.practice.viewIsHelp)],
  ['xray', 'is noted as help', { isConfirmed: true, lesson: inSeries({ areViewsHelp: true }) }, [effect('noteView'), passedOn('xray')]],
  ['goal', 'is never help', { lesson: inSeries({ areViewsHelp: true }) }, effect('printGoals')],
  ['next', 'is left to a view that has taken it over', { state: { viewCommands: ['next'] } }, passedOn('next')],
]));

// biome-ignore format: one line for each case
describe('outside a lesson,', () => table([
  ['next', "goes to the exam's next task", inExam, effect('examNext')],
  ['back', "goes to the exam's previous task", inExam, effect('examPrevious')],
  ['xray', 'is no help', { screen: 'sandbox', lesson: inSeries({ areViewsHelp: true }) }, passedOn('xray')],
]));

// biome-ignore format: one line for each case
describe('the decisions of a lesson apply', () => table([
  ['hint', 'in a lesson', {}, effect('showHint')],
  ['hint', 'on a page of text', { screen: 'textPage' }, said(en.lesson.noHintNeeded)],
]));

const unzoomed = { type: 'zoom.changed', isZoomed: false };
const [mapOpened, closed] = [{ type: 'overlay.opened', overlay: 'map' }, { type: 'overlay.closed' }];
const linked = { xray: { opened: ['cp-1/etcd'] } };
// biome-ignore format: one line for each case
describe('among the views,', () => table([
  ['map', 'opens', {}, [unzoomed, mapOpened]],
  ['map', 'closes again', { overlay: 'map' }, [unzoomed, closed]],
  ['map', 'replaces the X-ray', { state: { overlays: ['xray'] } }, [{ type: 'overlays.closed' }, unzoomed, mapOpened]],
  ['timeline', 'opens', {}, { type: 'overlay.opened', overlay: 'timeline' }],
  ['compare', 'toggles', {}, { type: 'comparison.toggled' }],
  ['help', 'opens', {}, { type: 'window.opened', window: 'help' }],
  ['help', 'closes again', { window: 'help' }, { type: 'window.closed' }],
  ['fullHelp', 'expands the short help', { window: 'help' }, { type: 'help.expanded' }],
  ['fullHelp', 'needs the short help', {}, []],
  ['close', 'closes a window first', { window: 'help', overlay: 'xray' }, { type: 'window.closed' }],
  ['close', 'leaves a link of the X-ray', { overlay: 'xray', state: linked }, { type: 'link.left' }],
  ['close', 'closes the X-ray', { overlay: 'xray' }, closed],
  ['close', 'closes another overlay', { overlay: 'timeline', state: linked }, closed],
  ['menuBack', 'goes up', { state: { menu: { path: ['a', 'b', 'c'] } } }, { type: 'menu.navigated', path: ['a', 'b'] }],
  ['menuBack', 'closes the menu at its top', { state: { menu: { path: [] } } }, closed],
  ['language', 'changes to Spanish', {}, { type: 'language.chosen', language: 'es' }],
  ['language', 'changes to English', { state: { language: 'es' } }, { type: 'language.chosen', language: 'en' }],
  ['large', 'toggles', {}, { type: 'printSize.chosen', isLarge: true }],
  ['zoom', 'toggles', {}, { type: 'zoom.changed', isZoomed: true }],
  ['mouse', 'switches off', { state: { hasMouse: true } }, [{ type: 'mouse.switched', hasMouse: false }, said(en.prompt.mouseOff)]],
  ['mouse', 'switches on', { state: { hasMouse: false } }, [{ type: 'mouse.switched', hasMouse: true }, said(en.prompt.mouseOn)]],
]));

test('a message becomes a note at the prompt, and is escaped outside of backticks', () => {
  const atPrompt = { ...situationOf({}), policy: POLICIES.lesson };
  expect(say(atPrompt, 'a*b `c*d` e_f')).toEqual(effect('tell', 'a\\*b `c*d` e\\_f'));
  expect(say({ ...atPrompt, window: 'help' }, 'a*b')).toEqual(said('a*b'));
});
