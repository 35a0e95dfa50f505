declare const K8SD_VERSION: string;

/** Of the package; the build fills it in. */
export const VERSION = typeof K8SD_VERSION === 'string' ? K8SD_VERSION : '0.0.0';
