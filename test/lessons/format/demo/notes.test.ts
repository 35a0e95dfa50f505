/** Whatever an author writes for the speaker alone becomes a note, and is in no other part of the lesson. */
import { describe, expect, test } from 'vitest';
import { textOfDemo } from '../../../../src/lessons/format/demo/demo-text.ts';
import { withPrivateNotes } from '../../../../src/lessons/format/demo/files-with-notes.ts';
import { readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { withoutOwnNotes } from '../../../../src/lessons/format/lesson/speaker-notes.ts';
import { readLessonText } from '../../../../src/lessons/format/schema/lesson-text.ts';
import { textCommandsAt } from '../../../../src/lessons/run/script/demonstration.ts';
import { fileOfText } from '../../../../src/platform/shared-folder.ts';
import { textOf } from '../../../../src/sim/lib/bytes.ts';

/** In these texts, ´ is a backtick. */
function read(text: string, file = 'talk.md') {
  const lesson = readDemo(file, text.replaceAll('´', '`'), [])!;
  const commands = (isOffstage: boolean) =>
    lesson.steps.flatMap((step, at) =>
      (step.offstage ?? false) === isOffstage ? textCommandsAt(lesson, at, 'en') : [],
    );
  return {
    lesson,
    public: JSON.stringify(withoutOwnNotes(lesson)) + textOfDemo(lesson),
    prose: Object.values(lesson.texts.en.steps).join('\n'),
    notes: Object.values(lesson.texts.en.notes).join('\n'),
    shown: commands(false),
    hidden: commands(true),
    warnings: lesson.demo?.warnings.map(({ line, message }) => `${line}: ${message.en}`),
  };
}

const sh = (...lines: string[]) => ['´´´sh', ...lines, '´´´'].join('\n');
const secretsIn = (text: string) => text.match(/SECRET/g)?.length ?? 0;

const COMMENTS = [
  '<!-- SECRET -->',
  '<!--SECRET--><!-- SECRET -->',
  '<!-- SECRET\n\n## SECRET\n---\nSECRET -->',
  '<!--- SECRET --->',
  '<!-- SECRET --!>',
  '<!— SECRET —>',
  '<!-- SECRET ´code´ SECRET -->',
  '<aside class="notes">SECRET</aside>',
  "<ASIDE data-markdown\n  class='small notes'>\nSECRET\n\n<aside>SECRET</aside> SECRET\n</aside>",
  '<div class="notes"><div>SECRET</div>SECRET</div>',
  '{/* SECRET\nSECRET */}',
  '{% comment %}SECRET{% endcomment %}',
  '{{% note %}}SECRET{{% /note %}}',
  '<Notes>SECRET</Notes>',
  '%% SECRET %%',
  '[](SECRET (SECRET))',
];
/** `@` is the comment. */
const PLACES = [
  '@\n# Title\nSHOWN',
  '# Title @\nSummary @\n## SHOWN @',
  '## SHOWN <!-- slowly --> @',
  'SHOWN @\n=====\nText',
  '## A\nText @ and @ SHOWN',
  '## A\n- one @\n- @\n  - SHOWN @',
  '## A\n> one @\n> @\n> SHOWN',
  '## A\n| a @ | b |\n|---|---|\n| @ | SHOWN |',
  '## A\n- [ ] one @\n  more @\n@\n- [x] SHOWN @',
  '## A\n- [x] one @\n- [x] SHOWN @',
  '## A\n[SHOWN @](https://example.org) ![a @](a.png)',
  '## A\n´code´ @ ´echo SHOWN´{{exec}} @',
  '## A\n<details><summary>SHOWN @</summary>\n\n    @\n</details>',
  `## A\n${sh('ls')}\n@\n${sh('echo SHOWN')}\n@`,
  `## A\n´´´yaml\nkind: Pod\n\n## SHOWN\n@\n${sh('ls')}`,
  '## A\n´´´text\nSHOWN\n@',
];

test.each(PLACES)('no comment is left in %j', (place) => {
  for (const comment of COMMENTS) {
    const text = place.replaceAll('@', comment);
    for (const saved of [text, text.replaceAll('\n', ' \t\r\n'), text.replaceAll('\n', '\r')]) {
      const demo = read(saved);
      expect(demo.public, saved).not.toContain('SECRET');
      expect(demo.public, saved).toContain('SHOWN');
      expect(secretsIn(demo.notes), saved).toBe(secretsIn(text));
    }
  }
});

test.each([
  '[//]: # (SECRET)',
  '[//]:#(SECRET)',
  '[//]: # "SECRET "quoted" SECRET"',
  "[//]: # 'SECRET isn't SECRET'",
  '[//]: <> (SECRET (SECRET) SECRET)',
  '[//]: # (1) SECRET 2) SECRET :( SECRET)',
  '[//]: # (SECRET (SECRET)\nSECRET\n\nSECRET)',
  '[//]: #\n  (SECRET)',
  '[//]: # SECRET SECRET',
  '[//]: SECRET SECRET',
  '[comment]: <> (SECRET)',
  '[Comment]: x (SECRET)',
  '[]: # (SECRET)',
  '[SECRET and\nSECRET]: #',
  '[todo]: https://example.org "SECRET"',
  '> [//]: # (SECRET)',
  '- [//]: # (SECRET)',
  'Text\n   [_note_]: # (SECRET)',
  '::: notes\nSECRET\n\n::: inner\nSECRET\n:::\nSECRET\n:::',
  ':::: {.notes}\nSECRET\n::::',
  '<section data-notes="SECRET">',
  '%%\nSECRET\n\nSECRET\n%%',
  sh('# <!-- SECRET -->', '# [//]: # (SECRET)', 'id'),
  `${sh('id')} <!-- SECRET -->`,
  '´´´sh <!-- SECRET -->\nid\n´´´',
  'It´s <!-- SECRET ´code´ -->',
])('%j is hidden, and what follows it is not', (comment) => {
  const demo = read(`## A\n${comment}\nSHOWN (really)\n${sh('ls')}`);
  expect(demo.public).not.toContain('SECRET');
  expect(demo.prose).toContain('SHOWN (really)');
  expect([demo.shown.at(-1), demo.warnings]).toEqual(['ls', []]);
});

test('a title in the front matter loses its comment', () => {
  expect(read('---\ntitle: Pods <!-- SECRET --> # SECRET\nnotes: SECRET\n---\n## A').public).not.toContain('SECRET');
});

test.each([
  'Write ´<!-- a -->´, ´<!--´ and ´-->´, or ´´[//]: # (´a´)´´.',
  'Write \\<!-- a -->.',
  '´´´html\n<!-- a -->\nNote: b\n´´´',
  '**Note:** it is 100%% sure.\n> Note: really',
  '[INFO]: server started',
  'See [the docs].\n\n[the docs]: https://example.org "Docs"',
  '??? tip "More"',
])('%j is text', (text) => {
  const { notes, prose, warnings } = read(`## A\n${text}`);
  expect([prose, notes, warnings]).toEqual([`### A\n\n${text.replaceAll('´', '`')}`, '', []]);
});

test('a comment splits no table and no vote, but keeps two votes apart, and the lines keep their numbers', () => {
  const vote = '- [ ] a <!-- one\ntwo -->\n- [x] b\n';
  const { lesson, prose } = read(`| a |\n|---|\n| b <!-- c -->|\n| d |\n\n${vote}<!-- e -->\n${vote}${sh('ls')}`);
  expect(prose).toContain('| b |\n| d |');
  expect(Object.values(lesson.texts.en.options)).toEqual(['a', 'b', 'a', 'b']);
  expect(Object.values(lesson.demo?.commandLines ?? {}).flat()).toEqual([14]);
});

test.each(['<!-- SECRET', '<aside class="notes">SECRET', '::: notes', '[//]: # (SECRET'])(
  '%j without an end hides the rest of its step',
  (opening) => {
    const demo = read(`## A\n${opening}\n\n${sh('# SECRET', 'echo SECRET')}\nSECRET\n## B\n${sh('ls')}`);
    expect(demo.public).not.toContain('SECRET');
    expect([demo.shown, demo.warnings]).toEqual([['ls'], [expect.stringMatching(/^2: this comment has no end/)]]);
  },
);

describe('the notes of slides', () => {
  test.each(['Note:', 'Notes:\n', '  NOTE: ', 'Speaker notes:', '???\n', '^ '])('%j lasts to the next rule', (mark) => {
    const slide = (name: string) => `## ${name}\n${sh(name)}\n${mark}SECRET\n\n### SECRET\n- SECRET\n´´´\nSECRET\n´´´`;
    const demo = read(`${slide('ls')}\n---\n${slide('id')}`);
    expect(demo.public).not.toContain('SECRET');
    expect([demo.shown, secretsIn(demo.notes)]).toEqual([['ls', 'id'], 8]);
    expect(demo.warnings).toHaveLength(mark.endsWith('\n') ? 0 : 2);
  });

  test.each<[string, string[]]>([
    [
      'Note: it takes a moment.\n\nFor the room.\n\n![a](a.png)',
      ['2: this line begins a speaker note, which hides all up to line 6'],
    ],
    ['Note: it takes a moment.\n![a](a.png)', ['2: this line begins a speaker note, which hides all up to line 3']],
    ['Note: it takes\na moment.', []],
    ['^ one\n\n^ two', []],
  ])('%j is named if it hides more than its paragraph', (text, named) => {
    expect(read(`## A\n${text}\n\n---\n## B`).warnings?.map((each) => each.split(';')[0])).toEqual(named);
  });

  test('the commands in one are not played', () => {
    const demo = read(`## A\nNote: if asked\n<!-- offstage -->\n${sh('echo SECRET')}\n---\n## B\n${sh('ls')}`);
    expect([demo.shown, demo.hidden]).toEqual([['ls'], []]);
    expect(demo.warnings).toEqual([expect.stringMatching(/^4: this block is in a speaker note/)]);
  });

  test('an underlined heading ends one, and makes no slide', () => {
    const demo = read(`First\n-----\nNote: a\n${sh('id')}\nNote: b\n\nSecond\n------\nNote: c\n${sh('ls')}`);
    expect([demo.shown, demo.lesson.presenter.checkpoints]).toEqual([
      ['id', 'ls'],
      ['first', 'second'],
    ]);
  });

  test('a tutorial keeps its commands, and its author learns how to show the note', () => {
    const demo = read(`## A\nNote: SECRET\n\nSECRET\n<!-- offstage -->\n${sh('id')}\nSHOWN\n${sh('ls')}\n## B\n---`);
    expect(demo.public).not.toContain('SECRET');
    expect(demo).toMatchObject({ hidden: ['id'], shown: ['ls'], prose: expect.stringContaining('SHOWN') });
    expect(demo.warnings).toEqual([expect.stringMatching(/^2: .*\*\*Note:\*\*/)]);
  });
});

describe('directives', () => {
  const setUp = sh('export TOKEN=1');
  test.each([
    ...['Offstage', 'OFFSTAGE!', 'offstage: set-up', 'off-stage', 'off stage', 'ofstage', 'offstage set-up'],
    ...['offstage (the room need not see how we log in)', 'offstage\nAsk first.', 'forgotten\n<!-- offstage'],
  ])('%j hides its block, with a warning', (text) => {
    const { hidden, warnings } = read(`## A\n<!-- ${text} -->\n${setUp}`);
    expect(hidden).toEqual(['export TOKEN=1']);
    expect(warnings).toContainEqual(expect.stringMatching(/^2: .*<!-- offstage -->/));
  });

  test.each(['Slowly', 'slow', 'slowly: yes', 'Picture: stage', 'picture stage', 'pictrue: a b c', 'picture:'])(
    '%j gets a warning',
    (text) => expect(read(`## A\n<!-- ${text} -->`).warnings).toEqual([expect.stringMatching(/^2: .*did you mean/)]),
  );

  test.each(['Slowly read the table aloud', 'Slow down', 'Picture a cluster without etcd', 'onstage', 'Lecture: 2'])(
    '%j is only a note',
    (text) => expect(read(`## A\n<!-- ${text} -->\n${sh('ls')}`)).toMatchObject({ shown: ['ls'], warnings: [] }),
  );

  test.each<[string, string, string[], number[]]>([
    ['behind a heading', `## A <!-- offstage -->\nText\n${setUp}`, ['export TOKEN=1'], []],
    ['above a heading', `<!-- offstage -->\n## A\n${setUp}`, ['export TOKEN=1'], [1]],
    ['above a manifest', '## A\n<!-- offstage -->\n´´´yaml\nkey: SECRET\n´´´', [], [2]],
    ['above two', `## A\n<!-- offstage -->\n´´´yaml\nkey: SECRET\n´´´\n´´´json\n"SECRET"\n´´´`, [], [2]],
    ['above text', '## A\n<!-- offstage -->\nText', [], [2]],
    ['below its block', `## A\n${setUp}\n<!-- offstage -->`, ['ls'], [5]],
    ['in its block', `## A\n${sh('# offstage', 'id', 'id # Offstage', '<!-- slowly -->')}`, [], [3, 5, 6]],
  ])('offstage %s', (_, text, hidden, lines) => {
    const demo = read(`${text}\n## B\n${sh('ls')}`);
    expect(demo.public).not.toContain('SECRET');
    expect([demo.hidden, demo.lesson.demo?.warnings.map(({ line }) => line)]).toEqual([hidden, lines]);
  });
});

test('with demo-magic, every comment is a note, wherever it stands', () => {
  const script = [
    '. demo-magic.sh # SECRET',
    'clear # SECRET',
    'NAME="a #b" # SECRET',
    'show() { # SECRET\n  # SECRET\n  pe "echo $# \'#c\'"\n}',
    'N=$(\n  # SECRET\n  id\n)',
    'id "$NAME"',
    'cat <<E >a # SECRET\n# data\nE',
    ": <<'END'\nSECRET\nEND",
    ": 'SECRET\nSECRET'",
    'p "Text <!-- SECRET -->" # SECRET',
    'pe "ls # shown" # SECRET',
  ].join('\n');
  const demo = read(script, 'demo.sh');
  expect(demo.public).not.toContain('SECRET');
  expect(demo.shown).toEqual(['ls # shown']);
  expect(demo.hidden).toEqual(expect.arrayContaining(["NAME='a #b'", 'cat <<E >a\n# data\nE']));
  expect(secretsIn(demo.notes)).toBe(secretsIn(script));
});

test('the texts of a pack lose their comments', () => {
  const data = { goals: {}, hints: [], steps: [] };
  const markdown = '# Title <!-- SECRET -->\nSummary\n[//]: # (SECRET)\n## success\nDone <!-- SECRET\nSECRET -->';
  expect(readLessonText('en.md', markdown, data, [])).toMatchObject({
    title: 'Title',
    summary: 'Summary',
    success: 'Done',
  });
});

describe("a file in the demo's folder", () => {
  const talk = '# Año\n<!-- a note -->\n```sh\nls\n```\n';
  const isPrivate = (path: string, text: string) => {
    const content = { files: new Map([[path, fileOfText(text)]]), large: [], unreadable: [] };
    const read = withPrivateNotes({ read: () => content }, '## Own\n<!-- a note -->\n').read();
    return 'files' in read && read.files.get(path)?.isPrivate === true;
  };
  const saved = (text: string, encoding: BufferEncoding) => textOf(Buffer.from(text, encoding));

  test.each([
    ['talk.md', talk.replaceAll('\n', '\r\n')],
    ['talk.md', talk.replaceAll('\n', '\r')],
    ['talk.md', saved(`\ufeff${talk}`, 'utf16le')],
    ['talk.md', saved(talk, 'utf16le')],
    ['talk.md', saved(talk, 'latin1')],
    ['copy', talk],
    ['link.txt', '## Own\r\n<!-- a note -->\r\n'],
    ['slides.md.bak', 'Text\n\nNote: a note'],
    ['matter.md', '---\ntitle: A # a note\n---\nText'],
    ['other.sh', '. demo-magic.sh\n# a note\npe ls'],
  ])('%s is private if it has notes', (path, text) => expect(isPrivate(path, text)).toBe(true));

  test.each([
    ['README.md', '# Title\n<!-- slowly -->\n```html\n<!-- code -->\n```'],
    ['index.html', '<!-- a comment -->\n<h1>Hello</h1>'],
    ['app.yaml', '# a comment\nnotes: |\n  <!-- a -->\n  ```sh\n  ls\n  ```'],
    ['run.sh', '#!/bin/sh\n# a comment\nls'],
  ])('%s is not', (path, text) => expect(isPrivate(path, text)).toBe(false));
});
