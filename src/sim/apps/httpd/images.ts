/** The images that contain the programs of this folder. */

import type { Images } from '../catalogue/image-data.ts';
import { APACHE_FILES } from './files.ts';

export const httpdImages = (): Images => ({
  'docker.io/library/httpd': {
    tags: 'latest 2.2..4',
    variants: '',
    versions: '2.4.68 2.2.34',
    megabytes: 59,
    memoryMegabytes: 10,
    base: 'debian',
    cmd: ['httpd-foreground'],
    workingDir: '/usr/local/apache2',
    env: ['HTTPD_PREFIX=/usr/local/apache2', 'HTTPD_VERSION={version}'],
    programs: { httpd: 'httpd', 'httpd-foreground': 'httpd' },
    standIn: { tools: 'ab apachectl htpasswd' },
    files: APACHE_FILES,
  },
  'registry.k8s.io/e2e-test-images/httpd': {
    tags: '2.4.38-1..4 2.4.39-1..4',
    megabytes: 40,
    memoryMegabytes: 8,
    base: 'alpine',
    cmd: ['httpd-foreground'],
    programs: { httpd: 'httpd', 'httpd-foreground': 'httpd' },
    files: APACHE_FILES,
  },
  'registry.k8s.io/hpa-example': {
    tags: 'latest',
    megabytes: 180,
    memoryMegabytes: 11,
    base: 'debian',
    cmd: ['apache2-foreground'],
    programs: { 'apache2-foreground': 'php-apache', curl: 'busybox' },
  },
});
