# Do not name this file operator.py: it would hide a module that Python itself needs.
import os
import time

from kubernetes import client, config

# Each trial sets KUBECONFIG. Without it this line fails, and does not fall back to your real cluster.
config.load_kube_config(os.environ["KUBECONFIG"])
core, apps, custom = client.CoreV1Api(), client.AppsV1Api(), client.CustomObjectsApi()
WEBSITES = ("example.com", "v1", "default", "websites")


def reconcile():
    for website in custom.list_namespaced_custom_object(*WEBSITES)["items"]:
        print(website["metadata"]["name"], "should say", website["spec"]["text"])
        # A Website is a dict with the API's names. Built-in objects have Python's, such as ready_replicas.
        # A dict as a patch is a merge patch for a Website, and a strategic merge patch for a built-in object.


while True:
    try:
        reconcile()
    except client.ApiException as error:
        print(error.status, error.body)
    time.sleep(1)
