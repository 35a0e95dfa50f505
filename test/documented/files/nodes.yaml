apiVersion: v1
kind: Node
metadata: { name: one }
status: { capacity: { cpu: "2", memory: 4Gi, pods: "10" }, allocatable: { cpu: "2", memory: 4Gi, pods: "10" } }
---
apiVersion: v1
kind: Node
metadata: { name: two }
status: { capacity: { cpu: "4", memory: 4Gi, pods: "10" }, allocatable: { cpu: "4", memory: 4Gi, pods: "10" } }
