import type { Images } from '../../apps/catalogue/image-data.ts';

export const alertmanagerImages = (): Images => ({
  'docker.io/prom/alertmanager': {
    tags: '*',
    megabytes: 32,
    memoryMegabytes: 20,
    base: 'busybox',
    entrypoint: ['/bin/alertmanager'],
    cmd: ['--config.file=/etc/alertmanager/alertmanager.yml', '--storage.path=/alertmanager'],
    user: 'nobody',
    workingDir: '/alertmanager',
    standIn: { tools: 'amtool' },
    programs: { alertmanager: 'alertmanager' },
  },
});
