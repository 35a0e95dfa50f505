/**
 * The script that tells a browser at once that it is too old. Such a browser cannot even parse the page's modules, so this is ES5, which the
 * bundler cannot write. It says it in both languages, because the visitor's choice is known only to those modules.
 */
import { pageWords } from '../../../ui/web/words/page-words.ts';

const sentences = Object.entries(pageWords).map(([language, { tooOld }]) => ({ language, text: tooOld }));

export const browserCheck = `(function () {
  // A browser with module workers reads their type. The invalid one keeps it from starting a worker.
  var hasModuleWorkers = false;
  try {
    new Worker('', { get type() { hasModuleWorkers = true; return ''; } });
  } catch (error) {}
  try {
    // Of what the page needs, Firefox got :has() last, Chrome subgrid, and Safari the lookbehind.
    var hasStyles = CSS.supports('selector(:has(a))') && CSS.supports('grid-template-columns', 'subgrid');
    if (hasStyles && hasModuleWorkers && window.DecompressionStream && [].toSorted && new RegExp('(?<=a)b').test('ab')) return;
  } catch (error) {}
  var notice = document.createElement('main');
  notice.className = 'page';
  notice.setAttribute('role', 'alert');
  ${JSON.stringify(sentences)}.forEach(function (sentence) {
    var paragraph = notice.appendChild(document.createElement('p'));
    paragraph.lang = sentence.language;
    paragraph.textContent = sentence.text;
  });
  document.getElementById('page').style.display = 'none';
  document.body.insertBefore(notice, document.body.firstChild);
})();
`;
