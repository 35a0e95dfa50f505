import { expect, test } from 'vitest';
import { fragmentOf, headlineOf, quoteOf } from '../../../../src/ui/pictures/facts/traffic/page.ts';

test.each([
  ['Menu 2.0: espresso, tea, cake\n', 'Menu 2.0…'],
  ['table 4: 2 teas\n', 'table 4: 2 teas'],
  ['<!DOCTYPE html>\n<html><style>p { color: red }</style><title>Welcome to nginx!</title>', 'Welcome to nginx!'],
  ['a line without any clause that goes on and on', 'a line without any clause that…'],
  ['{\n  "orders": 2\n}', 'orders: 2'],
  ['{\n  "hostname": "cafe-6c9f7d8b5d-cvssh",\n  "version": "6.14.1"\n}', 'hostname: cafe-6c9f7d8b5d-cvssh…'],
  ['[{"table":4,"teas":2}]', 'table: 4…'],
  ['\x1b[2Jhello', '␛[2Jhello'],
  ['left\u202eright', 'left right'],
  ['', ''],
])('the headline of %j is %j', (page, headline) => {
  expect(headlineOf(page)).toBe(headline);
});

test('the text that a goal looks for is quoted as a part of the page', () => {
  expect(['teas', ''].map(fragmentOf)).toEqual(['…teas…', '']);
});

test('the answer of an image without pages is quoted by the end of the name of its pod', () => {
  const pod = 'menu-d8c474f7c-zpppm';
  expect(quoteOf(`docker.io/cafe/menu:1.0 on ${pod}\n`, pod)).toBe('…zpppm');
  expect(quoteOf('tea, cake\n', pod)).toBe('tea, cake');
});
