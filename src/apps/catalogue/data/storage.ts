/** Volumes, CSI drivers, object stores and backups. */
import type { ImageData, Images } from '../image-data.ts';
import { frontPage } from '../pages.ts';

/** Sidecars of storage drivers: size and memory in megabytes. */
const SIDECARS: Readonly<Record<string, readonly [megabytes: number, memoryMegabytes: number]>> = {
  'csi-attacher': [26, 22],
  'csi-node-driver-registrar': [11, 10],
  'csi-provisioner': [28, 25],
  'csi-resizer': [26, 22],
  'csi-snapshotter': [26, 22],
  livenessprobe: [12, 10],
  'snapshot-controller': [26, 22],
};

/** The sidecars as Kubernetes' own registry, or another one, publishes them. */
function sidecars(registry: string): Images {
  const images = Object.entries(SIDECARS).map(([name, [megabytes, memoryMegabytes]]) => [
    `${registry}/${name}`,
    { tags: '*', megabytes, memoryMegabytes, base: 'distroless', entrypoint: [`/${name}`], programs: { [name]: name } },
  ]);
  return Object.fromEntries(images) as Images;
}

const nfsPlugin: ImageData = {
  tags: '*',
  megabytes: 80,
  memoryMegabytes: 20,
  base: 'debian',
  entrypoint: ['/nfsplugin'],
  programs: { nfsplugin: 'nfsplugin' },
};

export const storage = (): Images => ({
  // Named by the manifests of the development branch.
  'gcr.io/k8s-staging-sig-storage/nfsplugin': nfsPlugin,
  ...sidecars('docker.io/longhornio'),
  ...sidecars('registry.k8s.io/sig-storage'),
  'docker.io/chrislusf/seaweedfs': {
    tags: '*',
    megabytes: 35,
    memoryMegabytes: 40,
    base: 'alpine',
    entrypoint: ['/entrypoint.sh'],
    standIn: { http: [8888, 9333, 8080], tcp: [18888, 19333] },
  },
  'docker.io/gluster/gluster-centos': {
    tags: '*',
    megabytes: 130,
    memoryMegabytes: 40,
    base: 'redhat',
    cmd: ['/usr/local/bin/gluster-setup.sh'],
  },
  'docker.io/itsthenetwork/nfs-server-alpine': {
    tags: 'latest 9 10 11 12',
    megabytes: 20,
    memoryMegabytes: 6,
    base: 'alpine',
    entrypoint: ['/usr/bin/nfsd.sh'],
    programs: { 'nfsd.sh': 'nfs-server' },
  },
  'docker.io/longhornio/longhorn-engine': {
    tags: '*',
    megabytes: 160,
    memoryMegabytes: 40,
    base: 'redhat',
    cmd: ['longhorn'],
  },
  'docker.io/longhornio/longhorn-instance-manager': {
    tags: '*',
    megabytes: 250,
    memoryMegabytes: 40,
    base: 'redhat',
    cmd: ['longhorn-instance-manager'],
    standIn: { tcp: [8500] },
  },
  'docker.io/longhornio/longhorn-manager': {
    tags: '*',
    megabytes: 110,
    memoryMegabytes: 110,
    base: 'redhat',
    cmd: ['longhorn-manager'],
    programs: { 'longhorn-manager': 'longhorn-manager', curl: 'busybox' },
  },
  'docker.io/longhornio/longhorn-share-manager': {
    tags: '*',
    megabytes: 90,
    memoryMegabytes: 10,
    base: 'redhat',
    cmd: ['longhorn-share-manager'],
  },
  'docker.io/longhornio/longhorn-ui': {
    tags: '*',
    megabytes: 75,
    memoryMegabytes: 6,
    base: 'redhat',
    cmd: ['longhorn-ui'],
    standIn: { http: [8000] },
  },
  'docker.io/minio/mc': {
    tags: 'latest RELEASE.*',
    megabytes: 30,
    memoryMegabytes: 10,
    base: 'redhat',
    entrypoint: ['mc'],
    standIn: { tools: 'mc' },
  },
  'docker.io/minio/minio': {
    tags: 'latest RELEASE.*',
    megabytes: 60,
    memoryMegabytes: 90,
    base: 'redhat',
    entrypoint: ['/usr/bin/docker-entrypoint.sh'],
    cmd: ['minio'],
    env: ['MINIO_ROOT_USER_FILE=access_key', 'MINIO_ROOT_PASSWORD_FILE=secret_key'],
    standIn: {
      refuses: [
        {
          command: '^minio$',
          status: 0,
          message:
            'NAME:\n  minio - High Performance Object Storage\n\nUSAGE:\n  minio [FLAGS] COMMAND [ARGS...]\n\nCOMMANDS:\n  server  start object storage server',
        },
        {
          variable: ['MINIO_ROOT_PASSWORD', '^.{1,7}$'],
          status: 1,
          message:
            'FATAL Unable to validate credentials inherited from the shell environment: Invalid credentials\n      > Please provide correct credentials\n      HINT:\n        Access key length should be at least 3, and secret key length at least 8 characters',
        },
      ],
      pages: {
        ':9001/': frontPage('MinIO Console'),
        '/minio/health/': '',
        '/': {
          status: 403,
          type: 'application/xml',
          text: '<?xml version="1.0" encoding="UTF-8"?>\n<Error><Code>AccessDenied</Code><Message>Access Denied.</Message><Resource>/</Resource></Error>',
        },
      },
      http: [9000, 9001],
      startSeconds: 2,
      tools: 'mc',
    },
  },
  'docker.io/openebs/provisioner-localpv': {
    tags: '*',
    megabytes: 25,
    memoryMegabytes: 25,
    base: 'alpine',
    entrypoint: ['/usr/local/bin/provisioner-localpv'],
  },
  'docker.io/rancher/local-path-provisioner': {
    tags: '*',
    megabytes: 18,
    memoryMegabytes: 20,
    base: 'alpine',
    cmd: ['local-path-provisioner'],
    programs: { 'local-path-provisioner': 'local-path-provisioner' },
  },
  'docker.io/rook/ceph': {
    tags: '*',
    megabytes: 420,
    memoryMegabytes: 90,
    base: 'redhat',
    entrypoint: ['/usr/local/bin/rook'],
    user: '2016',
    standIn: { http: [8080], startSeconds: 2, tools: 'ceph' },
  },
  'docker.io/velero/velero': {
    tags: '*',
    megabytes: 90,
    memoryMegabytes: 50,
    base: 'distroless',
    entrypoint: ['/velero'],
    user: 'cnb:cnb',
    standIn: { http: [8085] },
  },
  'quay.io/ceph/ceph': {
    tags: '*',
    megabytes: 440,
    memoryMegabytes: 350,
    base: 'redhat',
    cmd: ['/bin/bash'],
    standIn: { tools: 'ceph rbd rados' },
  },
  'quay.io/minio/minio': {
    tags: 'latest RELEASE.*',
    megabytes: 60,
    memoryMegabytes: 90,
    base: 'redhat',
    entrypoint: ['/usr/bin/docker-entrypoint.sh'],
    cmd: ['minio'],
    env: ['MINIO_ROOT_USER_FILE=access_key', 'MINIO_ROOT_PASSWORD_FILE=secret_key'],
    standIn: {
      pages: {
        ':9001/': frontPage('MinIO Console'),
        '/minio/health/': '',
        '/': {
          status: 403,
          type: 'application/xml',
          text: '<?xml version="1.0" encoding="UTF-8"?>\n<Error><Code>AccessDenied</Code><Message>Access Denied.</Message><Resource>/</Resource></Error>',
        },
      },
      http: [9000, 9001],
      startSeconds: 2,
      tools: 'mc',
    },
  },
  'quay.io/minio/operator': {
    tags: '*',
    megabytes: 60,
    memoryMegabytes: 40,
    base: 'redhat',
    entrypoint: ['/minio-operator'],
    user: '1000',
  },
  'registry.k8s.io/csi-secrets-store/driver': {
    tags: '*',
    megabytes: 40,
    memoryMegabytes: 25,
    base: 'debian',
    entrypoint: ['/secrets-store-csi'],
    standIn: { http: [8095] },
  },
  'registry.k8s.io/provider-aws/aws-ebs-csi-driver': {
    tags: '*',
    megabytes: 30,
    memoryMegabytes: 25,
    base: 'redhat',
    entrypoint: ['/bin/aws-ebs-csi-driver'],
    standIn: { http: [9808] },
  },
  'registry.k8s.io/sig-storage/hostpathplugin': {
    tags: '*',
    megabytes: 30,
    memoryMegabytes: 15,
    base: 'alpine',
    entrypoint: ['/hostpathplugin'],
    programs: { hostpathplugin: 'hostpathplugin', socat: 'stand-in' },
    standIn: { tcp: [10_000] },
  },
  'registry.k8s.io/sig-storage/local-volume-provisioner': {
    tags: '*',
    megabytes: 40,
    memoryMegabytes: 20,
    base: 'debian',
    entrypoint: ['/local-provisioner'],
    standIn: { http: [8080] },
  },
  'registry.k8s.io/sig-storage/nfs-provisioner': {
    tags: '*',
    megabytes: 115,
    memoryMegabytes: 30,
    base: 'redhat',
    entrypoint: ['/nfs-provisioner'],
    standIn: { tcp: [2049] },
  },
  'registry.k8s.io/sig-storage/nfs-subdir-external-provisioner': {
    tags: '*',
    megabytes: 18,
    memoryMegabytes: 20,
    base: 'distroless',
    entrypoint: ['/nfs-subdir-external-provisioner'],
    programs: { 'nfs-subdir-external-provisioner': 'nfs-subdir-external-provisioner' },
  },
  'registry.k8s.io/sig-storage/nfsplugin': nfsPlugin,
  'registry.k8s.io/sig-storage/smbplugin': {
    tags: '*',
    megabytes: 85,
    memoryMegabytes: 20,
    base: 'debian',
    entrypoint: ['/smbplugin'],
    standIn: { http: [29643] },
  },
});
