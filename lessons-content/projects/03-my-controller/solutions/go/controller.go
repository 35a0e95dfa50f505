package main

import (
	"cmp"
	"context"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	appslisters "k8s.io/client-go/listers/apps/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

var setKind = appsv1.SchemeGroupVersion.WithKind("ReplicaSet")

type controller struct {
	client kubernetes.Interface
	sets   appslisters.ReplicaSetLister
	pods   corelisters.PodLister
}

func newController(client kubernetes.Interface, factory informers.SharedInformerFactory, queue setQueue) (*controller, error) {
	enqueue := func(object any) {
		// A deletion that the watch has missed comes as a tombstone, which holds the last known object.
		if tombstone, ok := object.(cache.DeletedFinalStateUnknown); ok {
			object = tombstone.Obj
		}
		switch object := object.(type) {
		case *appsv1.ReplicaSet:
			queue.Add(cache.MetaObjectToName(object))
		case *v1.Pod:
			if owner := metav1.GetControllerOf(object); owner != nil && owner.Kind == setKind.Kind {
				queue.Add(cache.NewObjectName(object.Namespace, owner.Name))
			}
		}
	}
	handler := cache.ResourceEventHandlerFuncs{
		AddFunc:    enqueue,
		UpdateFunc: func(before, now any) { enqueue(before); enqueue(now) },
		DeleteFunc: enqueue,
	}
	sets, pods := factory.Apps().V1().ReplicaSets(), factory.Core().V1().Pods()
	_, setsErr := sets.Informer().AddEventHandler(handler)
	_, podsErr := pods.Informer().AddEventHandler(handler)
	return &controller{client, sets.Lister(), pods.Lister()}, errors.Join(setsErr, podsErr)
}

func (c *controller) reconcile(ctx context.Context, name cache.ObjectName) error {
	set, err := c.sets.ReplicaSets(name.Namespace).Get(name.Name)
	if apierrors.IsNotFound(err) {
		return nil
	} else if err != nil {
		return err
	}
	selector, err := metav1.LabelSelectorAsSelector(set.Spec.Selector)
	if err != nil {
		return err
	}
	pods, _ := c.pods.Pods(set.Namespace).List(selector)
	pods = slices.DeleteFunc(pods, func(pod *v1.Pod) bool { return !counts(pod, set) })
	if len(pods) != int(*set.Spec.Replicas) && set.DeletionTimestamp == nil {
		err = c.scale(ctx, name)
	}
	// The status must be true even while the pods are refused.
	return errors.Join(err, c.report(ctx, set, pods))
}

// scale asks the API server, because the caches may not show our last writes yet, and we would repeat them.
// The real controller saves these reads: it waits until its cache shows what it expects.
func (c *controller) scale(ctx context.Context, name cache.ObjectName) error {
	set, err := c.client.AppsV1().ReplicaSets(name.Namespace).Get(ctx, name.Name, metav1.GetOptions{})
	if err != nil || set.DeletionTimestamp != nil {
		return err
	}
	api := c.client.CoreV1().Pods(set.Namespace)
	list, err := api.List(ctx, metav1.ListOptions{LabelSelector: metav1.FormatLabelSelector(set.Spec.Selector)})
	if err != nil {
		return err
	}
	pods := slices.DeleteFunc(list.Items, func(pod v1.Pod) bool { return !counts(&pod, set) })
	want := int(*set.Spec.Replicas)
	for range want - len(pods) {
		// The owner is in the same write, so a crash cannot leave an orphan.
		pod := &v1.Pod{ObjectMeta: set.Spec.Template.ObjectMeta, Spec: set.Spec.Template.Spec}
		pod.GenerateName = set.Name + "-"
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, setKind)}
		if _, err := api.Create(ctx, pod, metav1.CreateOptions{}); err != nil {
			return err
		}
	}
	// The ready pods come first. The names decide a tie, so two copies of this program delete the same pods.
	slices.SortFunc(pods, func(a, b v1.Pod) int { return cmp.Or(cmp.Compare(ready(&b), ready(&a)), cmp.Compare(a.Name, b.Name)) })
	for _, pod := range pods[min(want, len(pods)):] {
		if err := api.Delete(ctx, pod.Name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	return nil
}

func (c *controller) report(ctx context.Context, set *appsv1.ReplicaSet, pods []*v1.Pod) error {
	status := appsv1.ReplicaSetStatus{Replicas: int32(len(pods)), ObservedGeneration: set.Generation}
	for _, pod := range pods {
		status.ReadyReplicas += ready(pod)
	}
	status.AvailableReplicas = status.ReadyReplicas
	if equality.Semantic.DeepEqual(status, set.Status) {
		return nil
	}
	set = set.DeepCopy()
	set.Status = status
	_, err := c.client.AppsV1().ReplicaSets(set.Namespace).UpdateStatus(ctx, set, metav1.UpdateOptions{})
	return err
}

func counts(pod *v1.Pod, set *appsv1.ReplicaSet) bool {
	ended := pod.Status.Phase == v1.PodSucceeded || pod.Status.Phase == v1.PodFailed
	return metav1.IsControlledBy(pod, set) && pod.DeletionTimestamp == nil && !ended
}

// ready returns 1 for a ready pod, and 0 for any other.
func ready(pod *v1.Pod) int32 {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == v1.PodReady && condition.Status == v1.ConditionTrue {
			return 1
		}
	}
	return 0
}
