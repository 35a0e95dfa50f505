package main

import (
	"context"
	"errors"
	"log"
	"maps"
	"slices"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	listers "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

type scheduler struct {
	client kubernetes.Interface
	pods   listers.PodLister
	nodes  listers.NodeLister
	// What we did to the pods that the cache still shows without a node. A name can come back, and a uid cannot.
	done map[types.UID]decision
}

type decision struct {
	node     string // where we bound the pod
	reported bool   // it has its FailedScheduling Event
}

func newScheduler(client kubernetes.Interface, factory informers.SharedInformerFactory, queue podQueue) (*scheduler, error) {
	pods, nodes := factory.Core().V1().Pods(), factory.Core().V1().Nodes()
	s := &scheduler{client, pods.Lister(), nodes.Lister(), map[types.UID]decision{}}
	// Any change of a pod or a node may make room. The object is not used: after a lost watch, it can be a tombstone.
	wake := func(any) {
		all, _ := s.pods.Pods("default").List(labels.Everything())
		for _, pod := range all {
			if pod.Spec.NodeName == "" {
				queue.Add(cache.MetaObjectToName(pod))
			}
		}
	}
	handler := cache.ResourceEventHandlerFuncs{AddFunc: wake, UpdateFunc: func(_, now any) { wake(now) }, DeleteFunc: wake}
	_, podsErr := pods.Informer().AddEventHandler(handler)
	_, nodesErr := nodes.Informer().AddEventHandler(handler)
	return s, errors.Join(podsErr, nodesErr)
}

func (s *scheduler) schedule(ctx context.Context, name cache.ObjectName) error {
	pod, err := s.pods.Pods(name.Namespace).Get(name.Name)
	if apierrors.IsNotFound(err) {
		return nil
	} else if err != nil {
		return err
	}
	if pod.Spec.NodeName != "" || s.done[pod.UID].node != "" || pod.DeletionTimestamp != nil {
		return nil
	}
	node := s.bestNode(pod)
	if node == "" {
		return s.report(ctx, pod)
	}
	// With the uid, the API server refuses to bind another pod of the same name.
	binding := &v1.Binding{
		ObjectMeta: metav1.ObjectMeta{Name: pod.Name, UID: pod.UID},
		Target:     v1.ObjectReference{Kind: "Node", Name: node},
	}
	if err := s.client.CoreV1().Pods(pod.Namespace).Bind(ctx, binding, metav1.CreateOptions{}); err != nil {
		return err
	}
	s.done[pod.UID] = decision{node: node}
	log.Println(pod.Name, "->", node)
	return nil
}

// bestNode returns the possible node with the most free CPU, or "".
func (s *scheduler) bestNode(pod *v1.Pod) string {
	taken := s.takenCPU()
	nodes, _ := s.nodes.List(labels.SelectorFromSet(pod.Spec.NodeSelector))
	best, most := "", int64(-1)
	for _, node := range nodes {
		left := node.Status.Allocatable.Cpu().MilliValue() - taken[node.Name] - requestedCPU(pod)
		if takesPods(node) && left > most {
			best, most = node.Name, left
		}
	}
	return best
}

// takenCPU adds up the requests by node. It also forgets the pods that are gone, or whose node the cache shows.
func (s *scheduler) takenCPU() map[string]int64 {
	pods, _ := s.pods.List(labels.Everything())
	taken, unbound := map[string]int64{}, map[types.UID]bool{}
	for _, pod := range pods {
		node := pod.Spec.NodeName
		if node == "" {
			node, unbound[pod.UID] = s.done[pod.UID].node, true
		}
		if pod.Status.Phase != v1.PodSucceeded && pod.Status.Phase != v1.PodFailed {
			taken[node] += requestedCPU(pod)
		}
	}
	maps.DeleteFunc(s.done, func(uid types.UID, _ decision) bool { return !unbound[uid] })
	return taken
}

func requestedCPU(pod *v1.Pod) (milli int64) {
	for _, container := range pod.Spec.Containers {
		milli += container.Resources.Requests.Cpu().MilliValue()
	}
	return milli
}

func takesPods(node *v1.Node) bool {
	ready := slices.ContainsFunc(node.Status.Conditions, func(c v1.NodeCondition) bool {
		return c.Type == v1.NodeReady && c.Status == v1.ConditionTrue
	})
	tainted := slices.ContainsFunc(node.Spec.Taints, func(t v1.Taint) bool { return t.Effect != v1.TaintEffectPreferNoSchedule })
	return ready && !tainted && !node.Spec.Unschedulable
}

// report creates the Event itself, because client-go's EventRecorder drops one that the API server has refused.
func (s *scheduler) report(ctx context.Context, pod *v1.Pod) error {
	if s.done[pod.UID].reported {
		return nil
	}
	_, err := s.client.CoreV1().Events(pod.Namespace).Create(ctx, &v1.Event{
		ObjectMeta:     metav1.ObjectMeta{Name: string(pod.UID)},
		InvolvedObject: v1.ObjectReference{APIVersion: "v1", Kind: "Pod", Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID},
		Type:           v1.EventTypeWarning,
		Reason:         "FailedScheduling",
		Message:        "no node fits",
		Source:         v1.EventSource{Component: "my-scheduler"},
	}, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	s.done[pod.UID] = decision{reported: true}
	return nil
}
