# KubeVirt and its Containerized Data Importer.
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: GlobalHealthRuleSet
metadata:
  name: kubevirt
  labels: { convoy.kumodo.io/rules: default }
spec:
  rules:
    # Healthy: the data exists, or waits for its first consumer.
    # Source: checked against kubevirt/containerized-data-importer at c07cdb6 (2026-08-20):
    #  staging/src/kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1/types.go,
    #  pkg/controller/datavolume/conditions.go, pkg/controller/util.go.
    - target: { group: cdi.kubevirt.io, kind: DataVolume }
      degraded: >-
        has(status.phase) && status.phase == 'Failed' || has(status.conditions)
        && status.conditions.exists(c, c.type == 'Running' && c.status == 'False' && has(c.reason)
        && c.reason in ['Error', 'ImagePullFailed'])
      progressing: >-
        !has(status.phase)
        || !(status.phase in ['Succeeded', 'WaitForFirstConsumer', 'PendingPopulation', 'Failed'])
      healthy: >-
        has(status.phase) && status.phase in ['Succeeded', 'WaitForFirstConsumer', 'PendingPopulation']
      message: >-
        (has(status.phase) ? 'phase ' + status.phase : 'no phase') + (has(status.conditions)
        && status.conditions.exists(c, c.type == 'Running' && c.status == 'False' && has(c.reason)
        && c.reason in ['Error', 'ImagePullFailed']) ? ': ' + status.conditions.filter(c, c.type == 'Running'
        && c.status == 'False' && has(c.reason)
        && c.reason in ['Error', 'ImagePullFailed']).map(c, has(c.message) && c.message != '' ? c.message
        : has(c.reason) && c.reason != '' ? c.reason : c.type + ' is ' + string(c.status))[0] : '')

    # Healthy: it runs and is ready, also during a migration, or is stopped or paused on purpose (a message says
    #  so).
    # Source: checked against kubevirt/kubevirt at d923fdb (2026-08-22):
    #  staging/src/kubevirt.io/api/core/v1/types.go, pkg/virt-controller/watch/vm/vm.go.
    - target: { group: kubevirt.io, kind: VirtualMachine }
      degraded: >-
        has(status.printableStatus)
        && status.printableStatus in ['CrashLoopBackOff', 'ErrorUnschedulable', 'ErrImagePull', 'ImagePullBackOff', 'ErrorPvcNotFound', 'DataVolumeError']
        || has(status.conditions) && status.conditions.exists(c, c.type == 'Failure' && c.status == 'True'
        || has(c.reason) && c.reason == 'PausedIOError')
      progressing: >-
        !has(status.printableStatus)
        || !(status.printableStatus in ['Running', 'Migrating', 'Stopped', 'Paused'])
        || status.printableStatus in ['Running', 'Migrating'] && !(has(status.ready) && status.ready)
        || status.printableStatus == 'Stopped' && (has(spec.runStrategy) && spec.runStrategy == 'Always'
        || has(spec.running) && spec.running)
      healthy: 'true'
      message: >-
        has(status.conditions) && status.conditions.exists(c, c.type == 'Failure' && c.status == 'True'
        || has(c.reason) && c.reason == 'PausedIOError') ? status.conditions.filter(c, c.type == 'Failure'
        && c.status == 'True' || has(c.reason) && c.reason == 'PausedIOError').map(c, has(c.message)
        && c.message != '' ? c.message : has(c.reason) && c.reason != '' ? c.reason : c.type + ' is '
        + string(c.status))[0] : has(status.printableStatus) ? status.printableStatus + (has(status.conditions)
        && status.conditions.exists(c, c.status != 'True' && has(c.message) && c.message != '') ? ': '
        + status.conditions.filter(c, c.status != 'True' && has(c.message) && c.message != '')[0].message : '')
        : 'no status'
