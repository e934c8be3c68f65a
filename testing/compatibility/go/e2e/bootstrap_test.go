//go:build !kubernetes1.37

package e2e

// Later releases have these specs in the package auth.
import _ "k8s.io/kubernetes/test/e2e/lifecycle/bootstrap"
