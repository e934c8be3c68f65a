apiVersion: v2
name: binnacle
description: A highly available Kubernetes control plane, hosted in another cluster.
type: application
version: 0.7.0-SNAPSHOT
appVersion: 0.7.0-SNAPSHOT
kubeVersion: ">= 1.30.0-0"
