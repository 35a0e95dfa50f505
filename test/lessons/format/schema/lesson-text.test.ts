/** The sections of a lesson's `en.md`. */
import { expect, test } from 'vitest';
import { plainStep } from '../../../../src/lessons/format/lesson/lesson.ts';
import { withIncludedText } from '../../../../src/lessons/format/schema/included-text.ts';
import { readLessonText } from '../../../../src/lessons/format/schema/lesson-text.ts';
import { blockTokensOf, inlineTokensOf, tooDeepLine } from '../../../../src/lessons/format/schema/markdown-tokens.ts';
import { accountsIn } from '../../../../src/shell/laptop/text/accounts/words.ts';
import { formatFieldError, type SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';

const HEAD = '# Title\n## one\nText.\n';
const asking = { steps: [{ ...plainStep('one'), ask: { options: ['a', 'b'], answer: 'a' } }] };

function read(markdown: string, data: object = {}) {
  const complaints: SchemaError[] = [];
  const text = readLessonText(
    'en.md',
    markdown,
    { goals: {}, hints: [], steps: [plainStep('one')], ...data },
    complaints,
  );
  return { text, complaints: complaints.map((each) => `${each.line} ${formatFieldError(each)}`) };
}

test('a text without optional sections has none, and its subject is its first concepts', () => {
  expect(read(HEAD, { concepts: ['a', 'b', 'c', 'd'] })).toEqual({
    text: {
      title: 'Title',
      summary: '',
      subject: 'a, b, c',
      success: '',
      steps: { one: 'Text.' },
      options: {},
      hints: {},
      goals: {},
      weak: {},
      notes: {},
    },
    complaints: [],
  });
});

test('each section goes to its place', () => {
  const sections = [
    'subject',
    'success',
    'opening',
    'hint h',
    'goal g',
    'premise p',
    'weak w',
    'notes one',
    'before one',
    'slide one',
    'bash one',
    'part one',
  ];
  const step = '## one\nWell?\n- **a**: A\n- **b**: B\n- **c**: no option\n## replies one\n- **b**: No.\n';
  const markdown = `# Title\nSummary.\n${step}${sections.map((heading) => `## ${heading}\n${heading.replace(' ', '\n')}\n`).join('')}`;
  const one = 'Well?\n- **c**: no option';
  expect(read(markdown, { ...asking, presenter: { checkpoints: ['one'] } })).toEqual({
    complaints: [],
    text: {
      ...{ title: 'Title', summary: 'Summary.', subject: 'subject', success: 'success', opening: 'opening' },
      ...{ hints: { h: 'hint\nh' }, goals: { g: 'goal\ng' }, premises: { p: 'premise\np' }, weak: { w: 'weak\nw' } },
      ...{
        notes: { one: 'notes\none' },
        before: { one: 'before\none' },
        slides: { one: 'slide\none' },
        parts: { one: 'part one' },
      },
      ...{ steps: { one: `${one}\n\nbash\none` }, withoutBash: { one } },
      ...{ options: { 'one/a': 'A', 'one/b': 'B' }, replies: { 'one/b': 'No.' } },
    },
  });
});

test.each(['success', 'hint', 'replies'])('a step may be called %s', (id) => {
  expect(read(`# Title\n## ${id}\nText.`, { steps: [plainStep(id)] })).toMatchObject({
    text: { steps: { [id]: 'Text.' }, success: '' },
    complaints: [],
  });
});

test.each([
  ['a  \nb \n  \nc', 'a  \nb\n\nc'],
  ['````  \n## a  \n```\n````  \nb', '````\n## a\n```\n````\nb'],
  ['a <!-- note -->', 'a'],
  ['<!-- note -->', '<!-- -->'],
])('the text %j becomes %j', (written, text) => {
  expect(read(`# Title\n## one\n${written}`).text.steps).toEqual({ one: text });
});

test.each<[string, object, string]>([
  ['## one\nText.', {}, '1 title: must begin with a line # Title'],
  ['# Title\n## one', {}, '1 one: has no text'],
  [`${HEAD}## one\nAgain.`, {}, '4 one: stands here twice'],
  [`${HEAD}## hint a\n## hint a`, {}, '5 hint a: stands here twice'],
  [`${HEAD}## two`, {}, '4 two: is no step; steps: one'],
  [`${HEAD}## slide two`, {}, '4 slide two: is no step'],
  [`${HEAD}## slide one\n\`\`\`sh\n$ ls\n\`\`\``, {}, '4 slide one: has commands'],
  [`${HEAD}## part two`, {}, '4 part two: begins no part'],
  [`${HEAD}## replies one`, {}, '4 replies one: must name a step with a question'],
  [`${HEAD}- **a**: A\n- **b**: B\n## replies one\n- **a**: No.`, asking, '6 replies one: needs lines like'],
  [`${HEAD}- **a**: A`, asking, "1 one: names no option 'b'"],
  [HEAD, { hints: [{ say: 'a' }] }, '1 a: has no words; add a heading ## hint a'],
  [HEAD, { project: { stages: [{ hints: [{ say: 'a' }] }] } }, '1 a: has no words; add a heading ## hint a'],
  [HEAD, { weak: [{ say: 'a' }] }, '1 a: has no words; add a heading ## weak a'],
  [HEAD, { goals: { a: {} } }, '1 a: has no words; add a heading ## goal a'],
  [HEAD, { premises: { a: {} } }, '1 a: has no words; add a heading ## premise a'],
  [`${HEAD}\n${'>'.repeat(60)} a\n\nb`, {}, '5 nests quotes, lists or emphasis more than 50 levels deep'],
])('a mistake gets one complaint (%#)', (markdown, data, start) => {
  expect(read(markdown, data).complaints.map((complaint) => complaint.slice(0, start.length))).toEqual([start]);
});

test('Markdown that is nested too deeply stays plain', () => {
  const quotes = (depth: number) => `${'>'.repeat(depth)} a`;
  expect([49, 50].map((depth) => blockTokensOf(quotes(depth))[0]?.type)).toEqual(['blockquote', 'code']);
  expect(inlineTokensOf('*a*')[0]?.type).toBe('em');
  expect([0, 1, 2, 7].map((above) => tooDeepLine(`${'\n'.repeat(above)}${quotes(50)}\n\na`))).toEqual([1, 2, 3, 8]);
});

test('a text includes what explain says about a component', () => {
  const complaints: string[] = [];
  const wrong = '{{explain kubelt does}}\n{{explain kubelet all}}';
  const text = withIncludedText(`{{explain kubelet does}}\n${wrong}`, 'es', (message) => complaints.push(message));
  expect([text, complaints.length]).toEqual([`${accountsIn.es.kubelet.does}\n${wrong}`, 2]);
});

test.each([
  ['Why.\n\n=> Do it\nnow.\n\nHow.', 'Why.\n\nDo it\nnow.\n\nHow.', 'Do it\nnow.'],
  ['=> Pay $&.', 'Pay $&.', 'Pay $&.'],
  ['a => b\n\n```\n=> output\n```', 'a => b\n\n```\n=> output\n```', undefined],
])('`=> ` names the task only at the beginning of a paragraph: %j', (written, shown, task) => {
  const { text, complaints } = read(`# Title\n## one\n${written}`);
  expect([text.steps.one, text.tasks?.one, complaints]).toEqual([shown, task, []]);
});

test('a step has one task', () => {
  expect(read('# Title\n## one\n=> This.\n\n=> That.').complaints).toEqual([expect.stringContaining('has two tasks')]);
});
