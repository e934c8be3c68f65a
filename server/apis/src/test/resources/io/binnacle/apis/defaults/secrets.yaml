source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: v1, kind: Secret, metadata: {name: x, namespace: default}}
created:
- {sent: {}, comes: {/type: Opaque, /data: null}, source: SetDefaults_Secret}
- {sent: {/type: ""}, comes: {/type: Opaque}, source: SetDefaults_Secret}
- {sent: {/type: a/b}, comes: {/type: a/b}, source: SetDefaults_Secret}
- {sent: {/stringData: {a: b}}, comes: {/stringData: null, /data: {a: Yg==}}, source: conversion.go Convert_v1_Secret_To_core_Secret}
- {sent: {/stringData: {a: b}, /data: {a: Yw==, d: Yw==}}, comes: {/data: {a: Yg==, d: Yw==}}, source: conversion.go Convert_v1_Secret_To_core_Secret}
- {sent: {/immutable: false}, comes: {/immutable: false}, source: the Go type}
- {sent: {}, comes: {/immutable: null}, source: the Go type}
updated:
- {from: {/type: a/b}, sent: {/type: ""}, comes: {/type: Opaque}, source: SetDefaults_Secret}
