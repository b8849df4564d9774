# `critical`: something doesn't work now. `warning`: it soon won't, or only a part is affected.
#
# With the Prometheus Operator, `namespace` and `service` identify a cluster, and `pod` a node.
# `instance` changes with the pod's address. A fixed list of targets only has `instance`.
groups:
  - name: nacre
    rules:
      # --- nodes ---

      # Prometheus keeps the last scrape of a replaced pod for a while. The offset outlasts that.
      - alert: NacreNodeDown
        expr: up{job="nacre"} == 0 unless up{job="nacre",pod!=""} offset 15s == 1
        for: 20s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not respond"
          description: >-
            Start the node again. Its log says why it stopped. Its clients use other nodes in the
            meantime. If the node runs, check whether Prometheus can reach its port.

      # A pod without an address is no target, so only the other nodes can report it.
      - alert: NacrePodMissing
        expr: >-
          label_replace(
          max by (namespace, service, member)
          (nacre_member_state{state="DOWN",pod!="",member=~"[^.]+-[0-9]+[.].*"}) == 1
          unless on (member) nacre_member_state{state="UP"} == 1,
          "pod", "$1", "member", "([^.]+-[0-9]+)[.].*")
          unless on (namespace, pod) up{job="nacre"}
        for: 40s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.member }} is down, and its pod has no address"
          description: >-
            kubectl describe pod shows why the pod doesn't start. Its clients use other nodes in the
            meantime.

      - alert: NacreNoTargets
        expr: absent(up{job="nacre"})
        for: 40s
        labels:
          severity: critical
        annotations:
          summary: "Prometheus finds no node of nacre"
          description: >-
            In Kubernetes, check whether the pods run, and whether Prometheus selects their
            ServiceMonitor. Otherwise, check that the job has the name nacre.

      - alert: NacreNodeNotReady
        expr: nacre_ready == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: >-
            GET /nacos/v1/console/health/readiness on this node returns the reason. nacre status
            has the remedy.

      - alert: NacreMemoryAlmostFull
        expr: nacre_memory_limit_used_ratio > 0.85
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit"
          description: >-
            At the limit, the node refuses new instances and subscriptions. Give the machine or the
            container more memory, and restart the node. GET /nacre/admin/limits shows what uses it.

      - alert: NacreLimitReached
        expr: sum by (namespace, service, pod, instance, limit) (increase(nacre_refused_total[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses requests: limit of {{ $labels.limit }}"
          description: >-
            GET /nacre/admin/limits shows the limit, its option and the largest user. Raise the
            limit if this use is normal. Otherwise, repair the client. For queues, the log names it.

      - alert: NacreActorOverloaded
        expr: nacre_actor_delay_seconds > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Messages wait {{ $value | humanizeDuration }} for {{ $labels.actor }} on {{ $labels.instance }}"
          description: >-
            Check whether the machine has enough CPU time and a fast disk. If it has, restart the
            node, and report the problem with the answer to GET /nacre/admin/actors.

      - alert: NacreActorsFail
        expr: increase(nacre_actor_restarts_total[10m]) > 3
        labels:
          severity: warning
        annotations:
          summary: "Parts of {{ $labels.instance }} fail repeatedly"
          description: >-
            The node restarts them, and no data is lost. Report the log lines that start with
            actor-failed.

      # --- applications ---

      # Both alerts combine the nodes, because HTTP clients change their node with each request.
      # With an empty list, Java 1.x polls so rarely that its subscription ends in between.
      - alert: NacreServiceUnavailable
        expr: max without (instance, pod) (max_over_time(nacre_services_unavailable[1m])) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Services with subscribers have no healthy instance (at least {{ $value }})"
          description: >-
            The console's overview and GET /nacre/admin/services/unavailable?node=all list the
            services, and nacre why SERVICE shows what happened. Start their providers. If a service
            is retired, deregister its instances, and send DELETE /nacos/v1/ns/service with its
            serviceName, groupName and namespaceId to a node that lists it. That also deletes its
            settings and overrides.

      - alert: NacreRegistrationsRefused
        expr: sum without (instance, pod) (rate(nacre_registrations_refused_total[1m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Applications can't register, because they have no valid login or permission"
          description: >-
            nacre users callers lists the clients. Give these applications a user with write
            permission.

      - alert: NacreReadsRefused
        expr: sum without (instance, pod) (rate(nacre_reads_refused_total[1m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Applications can't read services or configurations, because they have no valid login or permission"
          description: >-
            nacre users callers lists the clients. Give these applications a user with read
            permission.

      # --- cluster ---

      - alert: NacreNodeNeedsNoLogin
        expr: max without (api) (nacre_login_required == 0 and on (raft_group, api) nacre_login_required == 1)
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} allows access without a login, unlike other nodes of its cluster"
          description: >-
            Anyone who reaches this node can read and change the data of the cluster. Use the same
            options for authentication on all nodes. nacre status names the one that differs.

      - alert: NacreNoLeader
        expr: nacre_raft_has_leader == 0
        for: 20s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} knows no Raft leader"
          description: >-
            Persistent instances, configurations and settings can't be changed. Registrations of
            ephemeral instances still work. More than half of the nodes must run and reach each other
            on their port + 1001. nacre status on this node says what to do.

      - alert: NacreTooFewVoters
        expr: floor(nacre_store_voters / 2) < floor(nacre_store_voters_expected / 2)
        for: 20s
        labels:
          severity: warning
        annotations:
          summary: "Writes are on fewer disks than the member list of {{ $labels.instance }} promises"
          description: >-
            The loss of one disk could lose acknowledged changes. Start the missing nodes. If one
            will never return, nacre status says how to remove it.

      - alert: NacreContentsMissing
        expr: nacre_config_contents_missing > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} lacks the contents of {{ $value }} configurations"
          description: >-
            Keep the other nodes running, and start those that are down. If no node has a content,
            nacre status names the configuration: publish it again.

      - alert: NacreLoginProviderDown
        expr: nacre_login_provider_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} can't use its provider for logins ({{ $labels.type }})"
          description: >-
            Only local users can log in, and applications lose access when their tokens expire. Run
            nacre status on the node: it shows the reason.

      - alert: NacreNodeIgnoresMembers
        expr: nacre_members_ignored == 1
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} runs alone, although members are configured"
          description: >-
            Other nodes don't know what clients register or change on this node. Run nacre status on
            it: it says what to set.

      - alert: NacreClusterSecretDiffers
        expr: nacre_member_refuses{reason="secret"} == 1
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} and {{ $labels.member }} have different cluster secrets"
          description: >-
            Set nacos.core.auth.server.identity.key and .value (NACOS_AUTH_IDENTITY_KEY and
            NACOS_AUTH_IDENTITY_VALUE) to the same values on all nodes, and restart the node that
            differs. It is the one that all others refuse.

      - alert: NacreNodeRemoved
        expr: nacre_member_refuses{reason="removed"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not in the member list of {{ $labels.member }}"
          description: >-
            Add the node to the member lists again. If nacre store remove has succeeded for it, stop
            it instead.

      - alert: NacreNodeDrained
        expr: max by (namespace, service, member) (nacre_member_drained) == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.member }} has been out of service for an hour"
          description: >-
            An operator has drained it. If the maintenance is over, run nacre drain --undo on this
            node, or restart it.

      - alert: NacreMemberUnreachable
        expr: >-
          nacre_member_state{state="DOWN"} == 1
          and on (member) nacre_member_state{state="UP"} == 1
          unless on (instance, member) nacre_member_refuses == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} can't reach {{ $labels.member }}, which runs"
          description: >-
            Check the network and the firewalls between the two nodes. They use the main port + 1001
            in both directions.

      - alert: NacreReplicationSlow
        expr: nacre_replication_lag_seconds > 10
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.member }} has not confirmed changes of {{ $labels.instance }} for {{ $value | humanizeDuration }}"
          description: >-
            Clients of this member may get old lists. GET /nacre/admin/cluster shows the link. Check
            the network and the load of both machines.

      # --- joined sites ---

      - alert: NacreSiteStale
        expr: nacre_site_age_seconds > 60
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has had no news from the site {{ $labels.site }} for {{ $value | humanizeDuration }}"
          description: >-
            Callers get the instances of that site only where there are no others. Run nacre sites
            to see the reason.

      - alert: NacreSiteFlaps
        expr: nacre_site_stale == 1 and nacre_site_age_seconds <= 60
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "The link from {{ $labels.instance }} to the site {{ $labels.site }} keeps failing"
          description: >-
            Callers get the instances of that site only where there are no others. Check the
            network between the sites.

      - alert: NacreMirrorStale
        expr: nacre_site_mirror_age_seconds > 60
        labels:
          severity: warning
        annotations:
          summary: "Configurations from the site {{ $labels.site }} are {{ $value | humanizeDuration }} old on {{ $labels.instance }}"
          description: >-
            Clients still get the last copies. Run nacre sites to see the groups and the reason.

      # --- disk and certificates ---

      - alert: NacreDiskFull
        expr: nacre_store_fails == 1 or nacre_disk_free_bytes < 10e6
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} can't write to its disk"
          description: >-
            Free some space on the disk of the data folder, or replace a defective disk. The node
            continues by itself. Until then, it can't confirm changes of persistent instances,
            configurations and settings. Ephemeral instances are not affected.

      - alert: NacreDiskAlmostFull
        expr: nacre_disk_free_bytes < 1e9 and nacre_disk_free_bytes / nacre_disk_size_bytes < 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has only {{ $value | humanize1024 }}B of disk space left"
          description: >-
            Free some space on the disk of the data folder, or enlarge it.

      - alert: NacreCertificateExpires
        expr: nacre_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.port }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: >-
            Replace the certificate file. The node reads it within seconds, without a restart.
            nacre status says if its authority expires first.

      - alert: NacreCertificateInvalid
        expr: nacre_certificate_invalid == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Other nodes would reject the certificate of {{ $labels.instance }}"
          description: >-
            Repair it before you restart any node. nacre status says what it lacks.

      - alert: NacreClockDiffers
        expr: abs(nacre_clock_offset_seconds) > 2
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the others by {{ $value | humanizeDuration }}"
          description: >-
            Synchronise the clocks of all nodes, for example with NTP.
