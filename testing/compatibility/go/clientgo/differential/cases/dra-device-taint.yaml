# Random scenarios rarely taint a device that a running pod uses.
quiet: 600ms
steps:
  - {"do":"create","kind":"Node","with":{"metadata":{"name":"$NS-a"},"status":{"allocatable":{"cpu":"4","memory":"8Gi","pods":"20"},"conditions":[{"status":"True","type":"Ready"}]}}}
  - {"do":"create","kind":"DeviceClass","with":{"metadata":{"name":"$NS-gpu"},"spec":{}}}
  - {"do":"create","kind":"ResourceSlice","with":{"metadata":{"name":"$NS-local"},"spec":{"driver":"$NS.example.com","nodeName":"$NS-a","pool":{"name":"local","generation":1,"resourceSliceCount":1},"devices":[{"name":"d0"}]}}}
  - {"do":"create","kind":"ResourceClaim","with":{"metadata":{"name":"shared"},"spec":{"devices":{"requests":[{"name":"gpu","exactly":{"deviceClassName":"$NS-gpu"}}]}}}}
  - {"do":"create","kind":"Pod","with":{"metadata":{"name":"one"},"spec":{"containers":[{"name":"main","image":"app"}],"resourceClaims":[{"name":"common","resourceClaimName":"shared"}]}}}
  - {"do":"kubelet"}
  - {"do":"patch","kind":"ResourceSlice","name":"$NS-local","with":{"spec":{"devices":[{"name":"d0","taints":[{"effect":"NoExecute","key":"hot"}]}]}}}
