/** The applications and the catalogue of images, loaded when a cluster first runs something other than nginx. */
import type { Program } from '../kernel/kernel.ts';
import type { App } from './app.ts';
import { APPS } from './apps.ts';
import { OTHER_IMAGES } from './catalogue/other-images.ts';
import { programsOf } from './programs.ts';

export { outlookOf } from '../sh/interpreter/outlook.ts';
export { terminalReader } from './busybox/busybox.machine.ts';
export { publishedImage } from './catalogue/publishers.ts';

export const allApps = (): readonly App[] => APPS;
export const appPrograms = (): Program[] => programsOf(APPS);
export const otherImages = () => OTHER_IMAGES;
