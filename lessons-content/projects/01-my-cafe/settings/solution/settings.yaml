apiVersion: v1
data:
  PODINFO_UI_MESSAGE: Hola
kind: ConfigMap
metadata:
  name: cafe
