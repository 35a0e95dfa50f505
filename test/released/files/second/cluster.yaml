# Fields that the second release added; the others are in addons.yaml and dual-stack.yaml.
name: east
workers: 1
kubernetesVersion: v1.35.4
network: bridge
machines: ready
secondCluster: west
addons: { cloudController: true, cloudDisks: true }
cloud:
  groups: [{ name: general, minimum: 0, maximum: 2, capacity: { cpu: "2", memory: 4Gi } }]
  dnsZone: shop.example
images:
  registry.example/shop:1.2:
    listens: [8080]
    readyAfter: 2s
    unhealthyAfter: 10m
    stopsAfter: 3s
    http: { /orders: "[]", /admin/: 403, /tea: { status: 418, body: short } }
    logs: [starting]
    needs: [DATABASE_URL]
    writes: { /tmp/ready: ok }
    cpu: 250m
    memory: 64Mi
    size: 10M
    user: 1000
    shell: true
    commands: { migrate: { exits: { code: 3, after: 1s } } }
  registry.example/*: { shell: false }
