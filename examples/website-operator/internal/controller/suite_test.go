package controller

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	examplev1 "example.com/website-operator/api/v1"
)

// cluster reads and writes past the manager's cache.
var cluster client.Client

// TestMain starts a control plane with the operator for all tests of this package.
func TestMain(m *testing.M) {
	log.SetLogger(zap.New(zap.UseDevMode(true)))
	environment := &envtest.Environment{
		CRDDirectoryPaths:     []string{filepath.Join("..", "..", "config", "crd")},
		ErrorIfCRDPathMissing: true,
	}
	status, err := runTests(m, environment)
	if err := environment.Stop(); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		status = 1
	}
	os.Exit(status)
}

func runTests(m *testing.M, environment *envtest.Environment) (int, error) {
	if err := examplev1.AddToScheme(scheme.Scheme); err != nil {
		return 0, err
	}
	config, err := environment.Start()
	if err != nil {
		return 0, err
	}
	if cluster, err = client.New(config, client.Options{}); err != nil {
		return 0, err
	}
	manager, err := ctrl.NewManager(config, ctrl.Options{Metrics: server.Options{BindAddress: "0"}})
	if err != nil {
		return 0, err
	}
	reconciler := &WebsiteReconciler{Client: manager.GetClient()}
	if err := reconciler.SetupWithManager(manager); err != nil {
		return 0, err
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- manager.Start(ctx) }()
	status := m.Run()
	stop()
	return status, <-ended
}
