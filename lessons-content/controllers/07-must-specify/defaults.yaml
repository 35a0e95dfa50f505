apiVersion: v1
kind: LimitRange
metadata: { name: usual, namespace: choir }
spec:
  limits:
    - type: Container
      default: { memory: 2Gi }
