# The placement test: who answers a question may skip the lessons of its track up to its level. The words are in en.md and es.md.
questions:
  - { id: zero, track: tour, level: 1, options: [nodes, wanted, image], answer: wanted }
  - { id: unready, track: basics, level: 1, options: [restart, traffic, replace, move], answer: traffic }
  - { id: pending, track: scheduler, level: 1, options: [requests, wait, limits, restart], answer: requests }
  - { id: refused, track: proxy, level: 1, options: [dns, proxy, selector], answer: selector }
  - { id: forbidden, track: apiserver, level: 1, options: [binding, login, policy], answer: binding }
  - { id: name, track: addons, level: 1, options: [proxy, ingress, coredns], answer: coredns }
  - { id: silence, track: kubelet, level: 2, options: [deployment, kubelet, manager], answer: kubelet }
  - { id: accepted, track: controllers, level: 2, options: [manager, scheduler, kubelets], answer: manager }
  - { id: majority, track: etcd, level: 2, options: [everything, reads, nothing], answer: nothing }
