import os
import time

from kubernetes import client, config

# Each trial sets KUBECONFIG. Without it this line fails, and does not fall back to your real cluster.
config.load_kube_config(os.environ["KUBECONFIG"])
core = client.CoreV1Api()


def schedule():
    for pod in core.list_namespaced_pod("default", field_selector="spec.nodeName=").items:
        print(pod.metadata.name, "has no node")
        # The client cannot decode the answer to a Binding, and raises although it has worked. This avoids that:
        #   core.create_namespaced_binding("default", body, _preload_content=False)
        # A body can be a plain dict. kubernetes.utils.parse_quantity reads amounts such as "500m".


while True:
    try:
        schedule()
    except client.ApiException as error:
        print(error.status, error.body)
    time.sleep(1)
