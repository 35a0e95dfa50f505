replicas: 1
text: Coming soon
