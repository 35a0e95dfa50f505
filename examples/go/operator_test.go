package shop

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestANewShopGetsADeploymentWithTheDefaultImage(t *testing.T) {
	key := client.ObjectKeyFromObject(createShop(t))
	var deployment appsv1.Deployment
	must(t, waitUntil(func() bool { return cluster.Get(t.Context(), key, &deployment) == nil }))
	if image := deployment.Spec.Template.Spec.Containers[0].Image; image != defaultImage {
		t.Errorf("the image is %q", image)
	}
}

func TestAnImageWithoutATagIsRefused(t *testing.T) {
	shop := &Shop{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "untagged"}}
	shop.Spec.Image = "nginx"
	if err := cluster.Create(t.Context(), shop); err == nil || !strings.Contains(err.Error(), "needs a tag") {
		t.Errorf("the error is %v", err)
	}
}

// Otherwise each reconcile would cause the next one.
func TestAnApplyThatChangesNothingWritesNothing(t *testing.T) {
	shop := createShop(t)
	var deployment appsv1.Deployment
	appliedAt := func() time.Time {
		must(t, cluster.Apply(t.Context(), deploymentOf(shop), fieldOwner))
		must(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(shop), &deployment))
		// The entries of applies come first. The resourceVersion would also change with the Deployment's status.
		return deployment.ManagedFields[0].Time.Time
	}
	first := appliedAt()
	// The times in managedFields are whole seconds.
	time.Sleep(1100 * time.Millisecond)
	if second := appliedAt(); !second.Equal(first) {
		t.Errorf("the apply of %v was stored again at %v", first, second)
	}
}

func TestAShopBecomesReadyAndItsPodIsDeletedWithIt(t *testing.T) {
	needsWholeCluster(t)
	shop := createShop(t)
	hasPods := func(count int) bool {
		var pods corev1.PodList
		must(t, cluster.List(t.Context(), &pods, client.InNamespace(shop.Namespace)))
		return len(pods.Items) == count
	}
	must(t, waitUntil(func() bool {
		must(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(shop), shop))
		return shop.Status.Ready && hasPods(1)
	}))

	must(t, cluster.Delete(t.Context(), shop))
	must(t, waitUntil(func() bool { return hasPods(0) }))
}

func TestADeletedNamespaceGoesAway(t *testing.T) {
	needsWholeCluster(t)
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: createShop(t).Namespace}}
	must(t, cluster.Delete(t.Context(), namespace))
	must(t, waitUntil(func() bool {
		return apierrors.IsNotFound(cluster.Get(t.Context(), client.ObjectKeyFromObject(namespace), namespace))
	}))
}
