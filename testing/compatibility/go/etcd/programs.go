//go:build programs

// Package etcd keeps what etcd's own cases need among the requirements of this module.
package etcd

import (
	_ "github.com/google/go-cmp/cmp"
	_ "github.com/prometheus/client_golang/prometheus/promhttp"
	_ "go.etcd.io/etcd/tests/v3/framework/integration"
	_ "go.etcd.io/etcd/tests/v3/integration/clientv3"
)
