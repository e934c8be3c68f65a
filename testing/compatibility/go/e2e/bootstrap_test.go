//go:build !otherrelease

package e2e

// Later releases do not have these specs.
import _ "k8s.io/kubernetes/test/e2e/lifecycle/bootstrap"
