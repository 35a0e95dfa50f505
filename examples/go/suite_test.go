package shop

import (
	"context"
	"errors"
	"log"
	"os"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

// cluster reads from the API server, not from the operator's cache.
var cluster client.Client

func TestMain(m *testing.M) {
	ctrl.SetLogger(klog.Background())
	AddToScheme(scheme.Scheme)
	environment := &envtest.Environment{
		CRDDirectoryPaths:     []string{"config/crd.yaml"},
		WebhookInstallOptions: envtest.WebhookInstallOptions{Paths: []string{"config/webhooks.yaml"}},
	}
	if _, err := environment.Start(); err != nil {
		log.Fatal(err)
	}
	if err := errors.Join(runWithOperator(m, environment), environment.Stop()); err != nil {
		log.Fatal(err)
	}
}

func runWithOperator(m *testing.M, environment *envtest.Environment) error {
	local := environment.WebhookInstallOptions
	server := webhook.NewServer(webhook.Options{
		Host:    local.LocalServingHost,
		Port:    local.LocalServingPort,
		CertDir: local.LocalServingCertDir,
	})
	options := ctrl.Options{WebhookServer: server, Metrics: metrics.Options{BindAddress: "0"}}
	manager, err := ctrl.NewManager(environment.Config, options)
	if err != nil {
		return err
	}
	if cluster, err = client.New(environment.Config, client.Options{}); err != nil {
		return err
	}
	if err := Setup(manager); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- manager.Start(ctx) }()
	if err = waitUntil(func() bool { return server.StartedChecker()(nil) == nil }); err == nil {
		m.Run()
	}
	stop()
	return errors.Join(err, <-stopped)
}

// createShop creates a Shop in a new namespace.
func createShop(t *testing.T) *Shop {
	t.Helper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "test-"}}
	must(t, cluster.Create(t.Context(), namespace))
	shop := &Shop{ObjectMeta: metav1.ObjectMeta{Namespace: namespace.Name, Name: "books"}}
	must(t, cluster.Create(t.Context(), shop))
	return shop
}

// needsWholeCluster skips a test on envtest's own API server, which has no controllers and no nodes.
func needsWholeCluster(t *testing.T) {
	if os.Getenv("USE_EXISTING_CLUSTER") != "true" {
		t.Skip("needs controllers and nodes")
	}
}

func waitUntil(condition func() bool) error {
	check := func(context.Context) (bool, error) { return condition(), nil }
	return wait.PollUntilContextTimeout(context.Background(), 50*time.Millisecond, time.Minute, true, check)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
