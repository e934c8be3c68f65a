# The grammar lets no pod with a shared claim end. That settles only if no other pod uses the claim.
quiet: 600ms
steps:
  - {"do":"create","kind":"Node","with":{"metadata":{"name":"$NS-a"},"status":{"allocatable":{"cpu":"4","memory":"8Gi","pods":"20"},"conditions":[{"status":"True","type":"Ready"}]}}}
  - {"do":"create","kind":"DeviceClass","with":{"metadata":{"name":"$NS-gpu"},"spec":{}}}
  - {"do":"create","kind":"ResourceSlice","with":{"metadata":{"name":"$NS-local"},"spec":{"driver":"$NS.example.com","nodeName":"$NS-a","pool":{"name":"local","generation":1,"resourceSliceCount":1},"devices":[{"name":"d0"}]}}}
  - {"do":"create","kind":"ResourceClaim","with":{"metadata":{"name":"shared"},"spec":{"devices":{"requests":[{"name":"gpu","exactly":{"deviceClassName":"$NS-gpu"}}]}}}}
  - {"do":"create","kind":"Pod","with":{"metadata":{"name":"one"},"spec":{"containers":[{"name":"main","image":"app"}],"resourceClaims":[{"name":"common","resourceClaimName":"shared"}]}}}
  - {"do":"kubelet"}
  - {"do":"exit","name":"one","with":{"code":0}}
