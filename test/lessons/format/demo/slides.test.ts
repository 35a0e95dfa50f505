/** The settings and tags of tools for slides never reach the room. In the texts, ´ is a backtick and ¶ ends a line. */
import { expect, test } from 'vitest';
import { readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { commandsIn } from '../../../../src/lessons/texts/commands-in.ts';
import type { SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';

const sh = (...lines: string[]) => ['´´´bash', ...lines, '´´´'].join('¶');

function read(text: string) {
  const complaints: SchemaError[] = [];
  const lesson = readDemo('talk.md', text.replaceAll('´', '`').replaceAll('¶', '\n'), complaints);
  if (!lesson?.demo) throw new Error(complaints[0]?.message);
  const { notes, steps, title } = lesson.texts.en;
  const short = (markdown: string) =>
    markdown
      .replace(/^### /, '')
      .replace(/ "A terminal[^"]*"/g, '')
      .replace(/\n{2,}/g, '¶¶')
      .replaceAll('\n', '¶')
      .replaceAll('`', '´');
  return {
    title,
    cluster: lesson.world.cluster,
    steps: Object.values(steps).map(short),
    commands: lesson.steps.flatMap(({ id, offstage }) =>
      commandsIn(steps[id] ?? '').map((command) => (offstage ? `unseen ${command}` : command)),
    ),
    notes: Object.values(notes),
    images: lesson.demo.images?.map(({ address, line }) => `${line} ${address}`),
    named: lesson.demo.warnings.map(({ isNote, line }) => `${line} ${isNote ? 'note' : 'warning'}`),
  };
}

test.each([
  '¶¶---¶title: T¶cluster: ha¶---',
  '---¶title: T¶cluster: ha¶...',
  '+++¶title = "T"¶weight = 3¶cluster = \'ha\'¶¶[params]¶title = "no"¶+++',
  '---¶marp: true¶footer: Day 1: pods¶title: T¶cluster: ha¶---',
])('the front matter %j is honoured', (matter) => {
  expect(read(`${matter}¶## A¶${sh('ls')}¶¶---¶## B`)).toMatchObject({
    title: 'T',
    cluster: 'ha',
    steps: ['A¶¶´´´sh¶$ ls¶´´´', 'B'],
    named: [],
  });
});

test.each<[string, string, string[]?]>([
  // Slidev
  ['<v-clicks depth="2">¶¶- a¶  - b¶¶</v-clicks>', '- a¶  - b', ['2 note']],
  ['<v-click>a</v-click>¶<v-click>b</v-click>', 'a¶b', ['2 note']],
  ['a¶¶::right::¶¶b', 'a¶¶b'],
  ['<div¶  class="a > b"¶  :x="{ y: 1 }"¶>¶    <div>a</div>¶¶    b <b>c</b>¶</div>', 'a¶¶b c'],
  ['<div>¶    - a¶      - b¶</div>', '- a¶  - b'],
  ['a¶<style scoped>¶h1 { color: red }¶¶</style>¶<script setup>¶let a = 1 < 2¶</script>', 'a'],
  ['a <carbon:edit /><mdi-heart/>¶<Tweet id="1" />', 'a', ['3 note']],
  ['a¶<<< @/snippets/pod.yaml', 'a', ['3 warning']],
  ['a¶<iframe src="https://example.org"></iframe>¶<svg><text>b</text></svg>', 'a', ['3 note', '4 note']],
  ['´´´yaml {1|2}¶---¶a: b¶´´´', '´´´yaml¶---¶a: b¶´´´'],
  ['´´´´md magic-move¶´´´yaml {1}¶a: b¶´´´¶ignored¶´´´´', '´´´yaml¶a: b¶´´´'],
  ['[a]{.red} b', 'a b'],
  ['a <b v-for="x in all">{{ x }}</b>', 'a', ['2 note']],
  // HTML
  ['<ul>¶<li>¶  a¶</li><li>b <code>&lt;c&gt;</code></li></ul>', '- a¶¶- b ´<c>´'],
  ['<table><tr><td>a</td>¶<td><b>b</b></td></tr></table>', '- a · b'],
  ['| a<br>b | <div>c</div> |¶|---|---|', '| a b | c |¶|---|---|'],
  ['<pre>¶a <b>b</b>¶  &lt;div&gt;¶</pre>', '´´´text¶a b¶  <div>¶´´´'],
  ['<aside class="tip">Careful</aside>', 'Careful'],
  [
    '&copy; &rarr; &#x2014; &NotEqualTilde;&nbsp;&#27;&ast;a&ast; &lt;b&gt; &nope; ´&copy;´',
    '© → — ≂̸ &#42;a&#42; &lt;b&gt; &nope; ´&copy;´',
  ],
  ['<code>&rarr;&#3;</code>', '´→´'],
  // Marp, presenterm and reveal.js
  ['<!-- _class: lead -->¶<!--¶paginate: true¶style: |¶  h1 {}¶-->¶a', 'a'],
  ['<!-- column_layout: [1, 1] -->¶<!-- column: 0 -->¶a¶<!-- reset_layout -->', 'a'],
  ['a¶¶<!-- pause -->¶¶b¶<!-- pause -->', 'a¶¶b', ['4 note']],
  ['a¶<!-- include: more.md -->', 'a', ['3 warning']],
  ['- a <!-- .element: class="fragment" -->', '- a'],
  ['´´´python +exec¶/// import os¶print(1)¶´´´', '´´´python¶print(1)¶´´´', ['2 warning']],
  // Hugo
  ['{{% notice tip %}}¶a¶{{% /notice %}}¶{{< note >}}b{{< /note >}}', 'a¶¶b'],
  ['A {{< glossary_tooltip text="Pod" term_id="pod" >}} runs.', 'A Pod runs.'],
  ['a¶{{< youtube x >}}¶{{% code_sample file="pod.yaml" %}}', 'a', ['3 note', '4 warning']],
  ['{{< highlight yaml "linenos=table" >}}¶a: <b>c</b>¶{{< /highlight >}}', '´´´yaml¶a: <b>c</b>¶´´´'],
  // Pandoc and remark
  [':::: {.columns}¶::: column¶a¶:::¶::::¶¶. . .¶¶::: note¶b¶:::', 'a¶¶b', ['8 note']],
  ['.left-column[¶a¶]¶.footnote[b]', 'a¶¶b'],
])('%j is shown as %j', (written, shown, named = []) => {
  expect(read(`## A¶${written}`)).toMatchObject({ steps: [`A¶¶${shown}`], notes: [], named });
});

test.each([
  'Run it on <pod-name>, <NAME>, <your node> or <host>:<port>, until <none> or <pending> is gone.',
  'Give a <label>, an <image> and the <code> of the <table>; 1 < 2 > 0.',
  'See <https://example.org/> or <ana@example.org>.',
  'Write ´<div class="a">´, ´</div>´, ´{{< note >}}´ and ´![a](b.png)´, or \\<b>.',
  '´´´html¶<style>a {}</style>¶<img src="a.png">¶::right::¶--¶/// a¶´´´',
  'Write ´![](data:image/png;base64,AAAA)´ or ´{{ .Values.image }}´.',
  'Text¶¶    <div>code</div>',
  '1. Text¶¶        <div>code</div>',
  'Use {.items[0]} and {{ .Values.image }}, or ::1.',
])('%j stays as it is', (text) => {
  expect(read(`## A¶${text}`)).toMatchObject({ steps: [`A¶¶${text}`], images: undefined, named: [] });
});

test.each<[string, string[], string[]?]>([
  ['a¶---¶layout: center¶class: text-center¶---¶## B', ['A¶¶a', 'B']],
  ['¶---¶# why¶layout: two-cols¶drawings:¶  persist: false¶---¶b', ['A¶¶b']],
  ['a¶¶---¶glow: left¶---¶b', ['A¶¶a', 'A¶¶b'], ['5 note']],
  ['¶---¶src: ./more.md¶---¶¶---¶cluster: ha¶---¶## B', ['A', 'B'], ['4 warning', '8 warning']],
  [
    `¶---¶hide: true¶---¶## X¶<!-- x -->¶${sh('ls')}¶---¶disabled: true¶---¶x¶¶---¶## B`,
    ['A', 'B'],
    ['4 note', '12 note'],
  ],
  ['a¶<!-- end_slide -->¶<!-- skip_slide -->¶X¶===¶<!-- end_slide -->¶b', ['A¶¶a', 'A¶¶b'], ['4 note']],
  ['a¶¶vvv¶¶b¶¶- - -¶class: center, middle¶¶c', ['A¶¶a', 'A¶¶b', 'A¶¶c']],
  ['¶---¶# B¶¶title: a word¶¶---¶Question: why?¶¶---', ['A', 'B¶¶title: a word', 'B¶¶Question: why?']],
  ['<h2 class="big">¶  B¶</h2>¶## C {#c .unnumbered}¶## <!-- fit --> D', ['A', 'B', 'C', 'D']],
])('%j has the steps %j', (written, steps, named = []) => {
  expect(read(`## A¶${written}`)).toMatchObject({ steps, notes: [], named });
});

test("Pandoc's title block is the title", () => {
  expect(read('% T¶% Ana¶% May 4¶¶## A')).toMatchObject({ title: 'T', steps: ['A'] });
});

test("presenterm's notes are notes, and so is a comment that only begins like a setting", () => {
  const comments = ['speaker_note: one', '¶speaker_note: |¶  two¶  three¶', 'class: ask them¶and wait'];
  const { notes } = read(`## A¶${comments.map((text) => `<!-- ${text} -->`).join('¶')}`);
  expect(notes).toEqual(['one\n\ntwo\nthree\n\nclass: ask them\nand wait']);
});

test.each<[string, string[], string[]?]>([
  [
    '´´´bash +exec¶/// kubectl create ns x¶/// # why¶kubectl get ns¶´´´',
    ['unseen kubectl create ns x', 'kubectl get ns'],
  ],
  [sh('/// cat <<E >a', '/// b', '/// E', 'cat a'), ['unseen cat <<E >a\nb\nE', 'cat a']],
  [sh('cat <<E', '/// a comment of Rust', 'E'), ['cat <<E\n/// a comment of Rust\nE']],
  [sh('for i in 1; do', '/// sleep 1', 'done'), ['for i in 1; do\nsleep 1\ndone'], ['4 warning']],
  ['´´´{1|2}¶kubectl get ns¶´´´¶<div>¶  ´´´sh {all}¶  ls¶  ´´´¶</div>', ['kubectl get ns', 'ls']],
])('%j plays %j', (block, commands, named = []) => {
  expect(read(`## A¶${block}`)).toMatchObject({ commands, named });
});

test.each<[string, string, string[]]>([
  ['![The left node](<my dir/a.png> "Title"){width=50%}', '![The left node](image:0)', ['2 my dir/a.png']],
  ['![w:200 Logo](a.png) ![bg right:40%](a.png)', '![Logo](image:0) ![](image:0)', ['2 a.png']],
  ['<p><img¶  width=200 src="a(1).png" alt="A"></p>', '![A](image:0)', ['2 a(1).png']],
  ['{{< figure src="/a.svg" caption="A" >}}', '![A](image:0)', ['2 /a.svg']],
  ['1. a¶¶    [![B][b]](b.html)¶¶[b]: b.png', '1. a¶¶    ![B](image:0)', ['4 b.png']],
  ['a [![Build](https://example.org/b.svg)](https://example.org)', 'a', ['2 https://example.org/b.svg']],
])('%j is the image %j', (written, shown, images) => {
  expect(read(`## A¶${written}`)).toMatchObject({ steps: [`A¶¶${shown}`], images, named: [] });
});

test('an image above a heading, in it or in the settings belongs to its slide, and one in a note to none', () => {
  const slides = [
    '![bg](a.png)¶## A',
    '## <img src="b.png"> B¶Note: ![](secret.png)',
    'layout: image-right¶image: c.png¶---¶## C',
  ];
  expect(read(slides.join('¶¶---¶'))).toMatchObject({
    steps: ['A¶¶![](image:0)', 'B¶¶![](image:1)', 'C¶¶![](image:2)'],
    images: ['1 a.png', '5 b.png', '10 c.png'],
  });
});

test('an embedded image may be larger than the text may, and data in a command stays there', () => {
  const data = `data:image/png;base64,${'A'.repeat(400_000)}`;
  const command = `echo '<img src="data:image/png;base64,AAAA">'`;
  const { commands, images, steps } = read(`## A¶![][image1]¶## B¶${sh(command)}¶[image1]: <${data}>`);
  const script = readDemo('demo.sh', command, [])?.texts.en.steps ?? {};
  expect(Object.values(script).join()).toContain('base64,AAAA');
  expect([steps[0], commands, images]).toEqual(['A¶¶![](image:0)', [command], [`2 ${data}`]]);
});

test.each(['<a b="', '<div ', '<style ', '<tr><code>', '![a](', '![', '{{< a ', '[a]{.', '<li> ', ') {.a '])(
  'a large file of %j is read in a moment',
  (part) => {
    const line = part.repeat(Math.floor(5_000 / part.length));
    expect(read(`## A¶${`${line}¶`.repeat(20)}## B`).steps.at(-1)).toBe('B');
  },
);
