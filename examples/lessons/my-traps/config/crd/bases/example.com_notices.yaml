apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: notices.example.com
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Notice, plural: notices }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                text: { type: string }
            status:
              type: object
              properties:
                published: { type: boolean }
