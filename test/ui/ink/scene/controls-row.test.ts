import { expect, test } from 'vitest';
import { clickAt } from '../../../../src/ui/ink/rows.ts';
import { controlsRow } from '../../../../src/ui/ink/scene/parts/controls.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import type { PictureControl } from '../../../../src/ui/pictures/controls/control.ts';

const theme = createTheme({ hasColour: false, isPlain: true, isAscii: false });
const touch = (verb: string) => ({ label: '', verb, line: '' });
const replicas = (name: string): PictureControl => ({
  kind: 'replicas',
  at: `deployment/default/${name}`,
  name,
  count: 2,
  fewer: touch('remove one'),
  more: touch('add a pod'),
});
const power = (name: string, isOn = true): PictureControl => ({
  kind: 'switch',
  at: name,
  name,
  isOn,
  ...touch(`power ${isOn ? 'off' : 'on'} ${name}`),
});
const deletion = (name: string): PictureControl => ({
  kind: 'delete',
  at: `pod/default/${name}`,
  name,
  ...touch(`delete ${name}`),
});

test('each control is a verb, and a click on it touches it', () => {
  const row = controlsRow([replicas('web'), deletion('a'), deletion('b'), power('node-1')], 78, theme);
  expect(row.text).toBe('[add a pod] [remove one] [delete a] [power off node-1]');
  expect(clickAt(row, row.text.indexOf('remove'))).toEqual({ kind: 'touch', key: 'fewer deployment/default/web' });
});

test('the controls of two workloads say which is meant', () => {
  expect(controlsRow([replicas('web'), replicas('db')], 78, theme).text).toBe(
    'web: [add a pod] [remove one] db: [add a pod] [remove one]',
  );
});

test('a narrow row keeps the switch that is off, and one control of each sort', () => {
  const controls = [power('node-1'), power('node-2'), power('node-3', false), deletion('a')];
  expect(controlsRow(controls, 50, theme).text).toBe('[power off node-1] [power on node-3] [delete a]');
});
