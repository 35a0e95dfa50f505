/**
 * The script that runs before the page is first painted. It marks the root element with what the style sheet cannot read:
 * the link's theme, whether the learner has progress, and whether the page is embedded. It is ES5, like `browser-check.ts`.
 */
import { themes } from '../../../ui/web/site/link.ts';

/** Up to this height in CSS pixels, an embedded lesson shows only its picture. */
const lowPixels = 480;

export const firstPaint = `(function () {
  var root = document.documentElement;
  function markTheme() {
    var theme = /[?#&]theme=(${themes.join('|')})(&|$)/.exec(location.hash + '&' + location.search);
    if (theme) root.setAttribute('data-theme', theme[1]);
  }
  function markEmbed() {
    // A phone's keyboard may lower the frame, which must not take the prompt away.
    if (document.activeElement && document.activeElement.tagName === 'TEXTAREA') return;
    root.setAttribute('data-embed', innerHeight <= ${lowPixels} ? 'low' : 'tall');
  }
  try {
    if (localStorage.getItem('k8s-descompuesto.learner') === 'returning') root.setAttribute('data-returning', '');
  } catch (forbidden) {}
  markTheme();
  addEventListener('popstate', markTheme);
  if (!/[?&]embed(=|&|$)/.test(location.search)) return;
  markEmbed();
  addEventListener('resize', markEmbed);
})();
`;
