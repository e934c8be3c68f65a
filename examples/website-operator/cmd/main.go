// Command main runs the operator for the cluster that KUBECONFIG names, or that it runs in.
package main

import (
	"fmt"
	"os"

	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	examplev1 "example.com/website-operator/api/v1"
	"example.com/website-operator/internal/controller"
)

func main() {
	ctrl.SetLogger(zap.New())
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	config, err := ctrl.GetConfig()
	if err != nil {
		return err
	}
	manager, err := ctrl.NewManager(config, ctrl.Options{Scheme: clientgoscheme.Scheme})
	if err != nil {
		return err
	}
	if err := examplev1.AddToScheme(manager.GetScheme()); err != nil {
		return err
	}
	reconciler := &controller.WebsiteReconciler{Client: manager.GetClient()}
	if err := reconciler.SetupWithManager(manager); err != nil {
		return err
	}
	return manager.Start(ctrl.SetupSignalHandler())
}
