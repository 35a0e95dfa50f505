apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cafe
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: cafe
status:
  currentHealthy: 0
  desiredHealthy: 0
  disruptionsAllowed: 0
  expectedPods: 0
