# What kube-apiserver 1.36 says of CronJobs: ValidateCronJobCreate and ValidateCronJobUpdate in
# pkg/apis/batch/validation, and the words of robfig/cron v3's standard parser.
base:
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: x, namespace: default}
  spec:
    schedule: "* * * * *"
    jobTemplate:
      spec:
        template:
          spec: {restartPolicy: Never, containers: [{name: c, image: nginx}]}
create:
- change: {/spec/schedule: "@every 3000000h"}
  errors:
  - "spec.schedule: Invalid value: \"@every 3000000h\": failed to parse duration @every 3000000h: time: invalid duration \"3000000h\""
- change: {}
- change: {/spec/schedule: ''}
  errors:
  - "spec.schedule: Required value"
- change: {/spec/schedule: nope}
  errors:
  - "spec.schedule: Invalid value: \"nope\": expected exactly 5 fields, found 1: [nope]"
- change: {/spec/schedule: '* * * *'}
  errors:
  - "spec.schedule: Invalid value: \"* * * *\": expected exactly 5 fields, found 4: [* * * *]"
- change: {/spec/schedule: 61 * * * *}
  errors:
  - "spec.schedule: Invalid value: \"61 * * * *\": end of range (61) above maximum (59): 61"
- change: {/spec/schedule: '* 24 * * *'}
  errors:
  - "spec.schedule: Invalid value: \"* 24 * * *\": end of range (24) above maximum (23): 24"
- change: {/spec/schedule: '* * 0 * *'}
  errors:
  - "spec.schedule: Invalid value: \"* * 0 * *\": beginning of range (0) below minimum (1): 0"
- change: {/spec/schedule: '* * * 13 *'}
  errors:
  - "spec.schedule: Invalid value: \"* * * 13 *\": end of range (13) above maximum (12): 13"
- change: {/spec/schedule: '* * * * 7'}
  errors:
  - "spec.schedule: Invalid value: \"* * * * 7\": end of range (7) above maximum (6): 7"
- change: {/spec/schedule: '*/0 * * * *'}
  errors:
  - "spec.schedule: Invalid value: \"*/0 * * * *\": step of range should be a positive number: */0"
- change: {/spec/schedule: 5-1 * * * *}
  errors:
  - "spec.schedule: Invalid value: \"5-1 * * * *\": beginning of range (5) beyond end of range (1): 5-1"
- change: {/spec/schedule: 1-2-3 * * * *}
  errors:
  - "spec.schedule: Invalid value: \"1-2-3 * * * *\": too many hyphens: 1-2-3"
- change: {/spec/schedule: 1/2/3 * * * *}
  errors:
  - "spec.schedule: Invalid value: \"1/2/3 * * * *\": too many slashes: 1/2/3"
- change: {/spec/schedule: -1 * * * *}
  errors:
  - "spec.schedule: Invalid value: \"-1 * * * *\": failed to parse int from : strconv.Atoi: parsing \"\": invalid syntax"
- change: {/spec/schedule: a * * * *}
  errors:
  - "spec.schedule: Invalid value: \"a * * * *\": failed to parse int from a: strconv.Atoi: parsing \"a\": invalid syntax"
- change: {/spec/schedule: '* * * jan-mar sun'}
- change: {/spec/schedule: '@daily'}
- change: {/spec/schedule: '@never'}
  errors:
  - "spec.schedule: Invalid value: \"@never\": unrecognized descriptor: @never"
- change: {/spec/schedule: '@every 1h30m'}
- change: {/spec/schedule: '@every 1x'}
  errors:
  - "spec.schedule: Invalid value: \"@every 1x\": failed to parse duration @every 1x: time: unknown unit \"x\" in duration \"1x\""
- change: {/spec/schedule: '@every'}
  errors:
  - "spec.schedule: Invalid value: \"@every\": unrecognized descriptor: @every"
- change: {/spec/schedule: '0 0 1,15 * ?'}
- change: {/spec/schedule: TZ=UTC * * * * *}
  errors:
  - "spec.schedule: Invalid value: \"TZ=UTC * * * * *\": cannot use TZ or CRON_TZ in schedule, use timeZone field instead"
- change: {/spec/schedule: TZ=No/Where * * * * *}
  errors:
  - "spec.schedule: Invalid value: \"TZ=No/Where * * * * *\": provided bad location No/Where: unknown time zone No/Where"
  - "spec.schedule: Invalid value: \"TZ=No/Where * * * * *\": cannot use TZ or CRON_TZ in schedule, use timeZone field instead"
- change: {/spec/schedule: 99999999999999999999 * * * *}
  errors:
  - "spec.schedule: Invalid value: \"99999999999999999999 * * * *\": failed to parse int from 99999999999999999999: strconv.Atoi: parsing \"99999999999999999999\": value out of range"
- change: {/spec/timeZone: Nowhere/Land}
  errors:
  - "spec.timeZone: Invalid value: \"Nowhere/Land\": unknown time zone Nowhere/Land"
- change: {/spec/timeZone: ''}
  errors:
  - "spec.timeZone: Invalid value: \"\": timeZone must be nil or non-empty string"
- change: {/spec/timeZone: Europe/Berlin}
- change: {/spec/timeZone: local}
  errors:
  - "spec.timeZone: Invalid value: \"local\": timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"
  - "spec.timeZone: Invalid value: \"local\": unknown time zone local"
- change: {/spec/timeZone: ../etc}
  errors:
  - "spec.timeZone: Invalid value: \"../etc\": unknown time zone ../etc"
- change: {/spec/timeZone: UTC}
- change: {/spec/concurrencyPolicy: x}
  errors:
  - "spec.concurrencyPolicy: Unsupported value: \"x\": supported values: \"Allow\", \"Forbid\", \"Replace\""
- change: {/spec/startingDeadlineSeconds: -1}
  errors:
  - "spec.startingDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/successfulJobsHistoryLimit: -1, /spec/failedJobsHistoryLimit: -1}
  errors:
  - "spec.successfulJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0"
  - "spec.failedJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0"
- change: {/metadata/name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
  errors:
  - "metadata.name: Invalid value: \"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\": must be no more than 52 characters"
- change: {/spec/jobTemplate/spec/selector: {matchLabels: {a: b}}}
  errors:
  - "spec.jobTemplate.spec.selector: Invalid value: {\"matchLabels\":{\"a\":\"b\"}}: `selector` will be auto-generated"
- change: {/spec/jobTemplate/spec/manualSelector: true}
  errors:
  - "spec.jobTemplate.spec.manualSelector: Unsupported value: true: supported values: \"nil\", \"false\""
- change: {/spec/jobTemplate/spec/template/spec/restartPolicy: Always}
  errors:
  - "spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: \"OnFailure\", \"Never\""
- change: {/spec/jobTemplate/spec/parallelism: -1}
  errors:
  - "spec.jobTemplate.spec.parallelism: Invalid value: -1: must be greater than or equal to 0"
- kubernetes: "1.37"
  change: {/spec/schedule: "", /spec/startingDeadlineSeconds: -1}
  errors:
  - "spec.startingDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0"
  - "spec.schedule: Required value"
update:
- change: {}
- change: {/spec/schedule: x}
  errors:
  - "spec.schedule: Invalid value: \"x\": expected exactly 5 fields, found 1: [x]"
- from: {/spec/schedule: TZ=UTC * * * * *}
  change: {/spec/suspend: true}
- from: {/spec/schedule: TZ=UTC * * * * *}
  change: {/spec/timeZone: UTC}
  errors:
  - "spec.schedule: Invalid value: \"TZ=UTC * * * * *\": cannot use both timeZone field and TZ or CRON_TZ in schedule"
