apiVersion: v1
kind: Namespace
metadata: { name: quiz }
---
apiVersion: v1
kind: Secret
metadata: { name: final, namespace: quiz }
stringData: { answer: "the platypus" }
