/**
 * The web app manifest and the icons, with which browsers install the page. They keep the storage of an installed page.
 * @source https://www.w3.org/TR/appmanifest/
 */

import { logo } from '../../../ui/web/site/logo.ts';
import { pageWords } from '../../../ui/web/words/page-words.ts';
import { pngOf } from './png.ts';

/** iOS takes the first; the manifest lists the others. */
const iconPixels = [180, 192, 512];
/** Android may cut an icon to a circle of 80 % of its width. */
const logoShare = 0.62;
const logoUnits = 32;

const iconName = (pixels: number) => `icon-${pixels}.png`;

export const svgIcon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><path d="${logo.map((half) => `M${half.join(' ')}z`).join('')}" fill="#326ce5"/></svg>`;

/** Its addresses are relative to the version's folder, so it works at any path. It has no `id`, which would be relative to the host. */
export const appManifest = JSON.stringify({
  name: 'k8s-descompuesto',
  short_name: 'k8s tutor',
  description: pageWords.en.description,
  start_url: '../',
  scope: '../',
  display: 'standalone',
  background_color: '#0f1420',
  icons: iconPixels.slice(1).flatMap((pixels) =>
    ['any', 'maskable'].map((purpose) => ({
      src: iconName(pixels),
      sizes: `${pixels}x${pixels}`,
      type: 'image/png',
      purpose,
    })),
  ),
});

/** By file name. Each is drawn only when it is needed. */
export const pngIcons = iconPixels.map((pixels) => [iconName(pixels), () => drawIcon(pixels)] as const);

function drawIcon(pixels: number): Uint8Array {
  const place = (units: number) => pixels * (0.5 + logoShare * (units / logoUnits - 0.5));
  const polygons = logo.map((half) => half.map(([x, y]) => [place(x), place(y)] as const));
  return pngOf({ width: pixels, height: pixels }, [50, 108, 229], [{ colour: [255, 255, 255], polygons }]);
}
