/** What an author has hidden or commented out is in no part of the lesson, not even in its notes. In the texts, ´ is a backtick and ¶ ends a line. */
import { expect, test } from 'vitest';
import { withPrivateNotes } from '../../../../src/lessons/format/demo/files-with-notes.ts';
import { readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { fileOfText } from '../../../../src/platform/shared-folder.ts';

const plain = (text: string) => text.replaceAll('´', '`').replaceAll('¶', '\n');
const sh = (...lines: string[]) => ['´´´sh', ...lines, '´´´'].join('¶');

function read(text: string, file = 'talk.md') {
  const lesson = readDemo(file, plain(text), [])!;
  return {
    all: JSON.stringify(lesson),
    prose: Object.values(lesson.texts.en.steps).join('\n'),
    offstage: lesson.steps.filter(({ offstage }) => offstage).length,
    named: lesson.demo?.warnings.map(({ isNote, line }) => `${line} ${isNote ? 'note' : 'warning'}`),
  };
}

function isPrivate(text: string): boolean {
  const content = { files: new Map([['other.md', fileOfText(plain(text))]]), large: [], unreadable: [] };
  const folder = withPrivateNotes({ read: () => content }, undefined).read();
  return 'files' in folder && folder.files.get('other.md')?.isPrivate === true;
}

const SLIDE = `SECRET ![](SECRET.png)¶<!-- SECRET -->¶${sh('echo SECRET "</div></section>"', ':::')}¶- [x] SECRET¶- [ ] b`;

test.each([
  `## SECRET {visibility="hidden"}¶${SLIDE}¶### SECRET¶SECRET¶::: notes¶SECRET¶:::¶## B`,
  `## SECRET {#a .smaller data-visibility=hidden}¶${SLIDE}¶¶---`,
  `SECRET {visibility='hidden'}¶---¶${SLIDE}¶¶B¶---`,
  `::: {.content-hidden}¶::: column¶SECRET¶:::¶## SECRET¶${SLIDE}¶:::`,
  ':::: {.content-hidden when-format="revealjs"}¶SECRET¶::::',
  '::: {.content-visible when-profile="speaker"}¶SECRET¶:::',
  '::: hidden¶SECRET¶:::',
  'A [SECRET [b](SECRET)]{.content-hidden} word',
  '´´´{.sh .content-hidden}¶echo SECRET¶´´´',
  `<section data-visibility="hidden">¶<section><h2>SECRET</h2></section>¶¶${SLIDE}¶¶---¶SECRET¶</section>`,
  `<div hidden>¶<div>SECRET</div>¶¶${SLIDE}¶</div>`,
  '<DIV class="a"¶  HIDDEN="until-found">SECRET</DIV>',
  'A <span style="color: red; DISPLAY : none">SECRET</span> word',
  "- <b style='visibility:hidden'>SECRET</b>",
  '<div class="mt-4 hidden">SECRET</div>',
  '<Box v-if="false">SECRET</Box>',
  '<ul><li hidden>SECRET<li>b</ul>',
  '<img hidden src="SECRET.png" alt="SECRET">',
  '<template id="a">¶SECRET¶</template>',
  '<?php¶$a = "SECRET";¶¶SECRET ?>',
  '<![CDATA[ SECRET ]]>',
  `[^x]: SECRET¶SECRET¶¶    SECRET[^y]¶¶    ´´´sh¶    echo SECRET¶    ´´´¶¶[^y]: SECRET`,
  'A <span hidden>[^x] [a]</span>¶¶[^x]: SECRET¶¶[a]: https://example.org/SECRET "SECRET"',
  '¶---¶hide: true¶---¶SECRET[^x]¶¶---¶[^x]: SECRET',
])('%j is left out and named, and makes its file private', (hidden) => {
  const text = `## A¶¶${hidden}¶¶SHOWN¶${sh('ls')}`;
  const { all, named, prose } = read(text);
  expect(all).not.toContain('SECRET');
  expect(prose).toMatch(/SHOWN\s+```sh\n\$ ls/);
  expect(new Set(named?.map((each) => each.split(' ')[1]))).toEqual(new Set(['note']));
  expect(isPrivate(text)).toBe(true);
});

test.each([
  '## SHOWN {visibility="uncounted"}',
  '## The hidden SHOWN',
  '::: {.content-hidden when-format="pdf"}¶SHOWN¶:::',
  '::: {.content-visible when-format="html"}¶SHOWN¶:::',
  ':::tip hidden costs¶SHOWN¶:::',
  '<div class="overflow-hidden" title="is hidden" aria-hidden="true" style="opacity: 0.5">SHOWN</div>',
  '<template v-slot:right>SHOWN</template>',
  'A <template>, a <value hidden> and ´<div hidden>´ are SHOWN',
  '´´´html¶<div hidden>SHOWN</div>¶´´´',
  'A word[^x].¶¶[^x]: More[^y].¶¶[^y]: SHOWN',
])('%j is shown', (text) => {
  expect(read(`## A¶${text}`)).toMatchObject({ prose: expect.stringContaining('SHOWN'), named: [] });
  expect(isPrivate(text)).toBe(false);
});

test.each(['<div hidden>', '::: {.content-hidden}', '<?php'])('%j without an end hides the rest', (opening) => {
  const { all, named } = read(`## A¶${opening}¶SECRET¶## SECRET`);
  expect([all.includes('SECRET'), named]).toEqual([false, ['2 note', '2 warning']]);
});

test('offstage in a hidden slide ends with it, and below one it counts', () => {
  const slide = `## A¶## B {visibility="hidden"}¶<!-- offstage -->¶${sh('id')}`;
  expect(read(`${slide}¶## C¶${sh('ls')}`).offstage).toBe(0);
  expect(read(`## A¶<b hidden>a</b> <!-- offstage -->¶${sh('ls')}`).offstage).toBe(1);
});

test.each([
  '# kubectl create secret generic db --from-literal=pw=SECRET',
  '#kubectl delete ns SECRET',
  '## $ helm repo add SECRET https://example.org',
  '# kubectl create secret generic db \\¶#   --from-literal=pw=SECRET \\¶#   SECRET',
  '# cat <<E | kubectl apply -f -¶# data: this is the SECRET¶¶#   more: SECRET¶# E',
  '# for name in a b; do¶#   SECRET¶# done',
  '# export TOKEN=SECRET',
  '# TOKEN="the SECRET of a day"',
  '# echo "the password is SECRET"',
  '# curl -u ana:SECRET https://example.org',
  '# sudo docker login SECRET',
  '# sudo -u postgres psql -c "select SECRET"',
  '# kubectl get no -l SECRET',
  '# kubectl logs SECRET a',
  '# [ -f a ] && kubectl delete ns SECRET',
  '# (cd a && make SECRET)',
  '# $KUBECTL delete ns SECRET',
  '# mysql -pSECRET',
  '# ./deploy.sh SECRET',
  '# own-tool login --token SECRET',
  '# watch kubectl get pods SECRET',
  '# ssh SECRET',
  '# pe "kubectl get SECRET"',
  'id \\¶  # --from-literal=pw=SECRET',
  'id # kubectl get secret SECRET',
  'for a in $(id); do¶  # kubectl get secret SECRET¶  id¶done',
  ": '¶kubectl get secret SECRET¶'",
  ': <<END¶kubectl get secret $SECRET¶END',
])('the commented-out command %j is left out', (lines) => {
  const script = `# SHOWN¶${lines}¶ls`;
  for (const { all, prose } of [read(sh(script)), read(script, 'demo.sh')]) {
    expect(all).not.toContain('SECRET');
    expect(prose).toMatch(/SHOWN[\s\S]*\$ ls/);
  }
  expect(read(sh(script)).named).toEqual(['3 note']);
  expect(read(`## A¶${sh(lines)}`).all).not.toContain('SECRET');
  expect(read(`. demo-magic.sh¶${lines}¶pe ls`, 'demo.sh').all).not.toContain('SECRET');
  expect(isPrivate(sh(script))).toBe(true);
});

test('in a session, # is a prompt only where root may have logged in', () => {
  const session = (first: string) => read(`´´´console¶$ ${first}¶# kubectl get WORD¶´´´`).prose;
  expect(session('ls')).not.toContain('WORD');
  expect(session('sudo -i')).toContain('$ kubectl get WORD');
});

test.each([
  'Create a deployment with three replicas',
  'create deployment',
  'kubectl is the client',
  "kubectl doesn't wait",
  'watch the pods',
  'wait for pods to start',
  'install nginx',
  'curl the service',
  'use --force to delete it at once',
  '-w keeps the list open',
  'scale to replicas=3',
  'now run ´kubectl get pods -w´',
  'see https://example.org/docs',
  'for each node in the cluster',
  'helm',
  '$NAME is the name of the pod',
  'kubectl apply creates the pods',
  'sleep until it is ready',
  'kubectl muestra los pods',
])('the comment %j is text', (comment) => {
  expect(read(sh(`# ${comment}`, 'ls'))).toMatchObject({ prose: expect.stringContaining(plain(comment)), named: [] });
});

test('a here-document keeps its comments, and a command that runs unseen has none', () => {
  expect(read(sh('cat <<E', '# kubectl get pods', 'E')).prose).toContain('# kubectl get pods');
  const commands = ['id "a #b" # SECRET', 'cat <<E >a # SECRET¶# data¶E', 'if id; then # SECRET¶  # SECRET¶  id¶fi'];
  const { all, prose } = read(`<!-- offstage -->¶${sh(...commands)}¶${sh('/// id # SECRET', 'ls # why')}`);
  expect(all).not.toContain('SECRET');
  expect(prose).toMatch(/"a #b"[\s\S]*# data[\s\S]*ls # why/);
});

test.each(['<div hidden>', '<p hidden>', '<b hidden>a</b>', '[a]{.hidden}', '<?php ?>', '[^a]: ', '> - '])(
  'a large file of %j is read in a moment',
  (part) => {
    const line = part.repeat(Math.floor(5_000 / part.length));
    expect(read(`## A¶${`${line}¶`.repeat(40)}`).prose).toContain('A');
  },
);
