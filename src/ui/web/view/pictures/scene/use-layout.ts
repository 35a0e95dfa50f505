/** A scene is never scaled down. It takes the first of its forms that fits its box. */
import { type RefObject, useLayoutEffect, useState } from 'react';

/**
 * `scene.css` lays them out. `full` runs from left to right and lists the pods, and `narrow` shows them as signs.
 * `down` has one card for each tier, and `line` has only the names and the signs.
 */
const forms = ['full', 'narrow', 'down', 'line'] as const;

export interface SceneLayout {
  readonly form: (typeof forms)[number];
  readonly width: number;
}

/** Sets `data-form` on the box. @param content  the box is fitted again when this changes */
export function useLayout(box: RefObject<HTMLElement | null>, content: unknown): SceneLayout {
  const [layout, setLayout] = useState<SceneLayout>({ form: 'full', width: 0 });
  useLayoutEffect(() => {
    const element = box.current;
    if (!element || !content) return;
    const refit = () => {
      const form = forms.find((each) => fitsAs(element, each)) ?? 'line';
      const width = element.clientWidth;
      setLayout((before) => (before.form === form && before.width === width ? before : { form, width }));
    };
    refit();
    // Fitting may change the height of the box, which an observer must not do while it reports.
    const observer = new ResizeObserver(() => requestAnimationFrame(refit));
    // The scene's box does not grow by itself when its neighbours leave more room, so the neighbours are observed too.
    for (const watched of [element, ...document.querySelectorAll('main, .step, .shell')]) observer.observe(watched);
    return () => observer.disconnect();
  }, [box, content]);
  return layout;
}

function fitsAs(element: HTMLElement, form: SceneLayout['form']): boolean {
  element.setAttribute('data-form', form);
  return element.scrollWidth <= element.clientWidth + 1 && element.scrollHeight <= element.clientHeight + 1;
}
