apiVersion: v2
name: binnacle
description: A highly available Kubernetes control plane, hosted in another cluster.
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">= 1.30.0-0"
