# Derived values. survey.yml sets the facts eb_host, eb_release and eb_status.
eb_members: "{{ groups.members | default([]) }}"
eb_standbys: "{{ groups.standbys | default([]) }}"
eb_sites: "{{ eb_members + eb_standbys }}"
eb_is_site: "{{ inventory_hostname in eb_sites }}"
eb_skipped: "{{ groups.everbook | reject('in', groups.eb_reached | default([])) | list }}"
eb_skipped_sites: "{{ eb_sites | select('in', eb_skipped) | list }}"
eb_reached_sites: "{{ eb_sites | reject('in', eb_skipped) | list }}"
eb_operator: "{{ eb_reached_sites | first }}"
eb_restore_marker: /etc/everbook/restoring
eb_config: /etc/everbook/{{ inventory_hostname }}.properties
eb_unit: everbook-site@{{ inventory_hostname }}
eb_key_file: "{{ [inventory_dir, everbook_operator_key] | path_join }}"
eb_as_operator: >-
  --config {{ eb_config }} --credentials-file /etc/everbook/operator.key --as-session {{ everbook_operator_session }}
  --reason {{ everbook_reason | quote }} --json
eb_apply: /opt/everbook/bin/everbook venue apply {{ eb_as_operator }}

# The sites as the inventory describes them. eb_entry describes the host 'it' for cluster.members.
eb_entry: "{{ it.name }}={{ it.id }}@{{ '[%s]' % it.address if ':' in it.address else it.address }}:{{ it.port }}"
eb_wanted_members: "{{ eb_members | map('extract', hostvars, 'eb_host') | list }}"
eb_wanted_standbys: "{{ eb_standbys | map('extract', hostvars, 'eb_host') | list }}"
eb_wanted: "{{ eb_wanted_members + eb_wanted_standbys }}"
eb_inspected: "{{ eb_reached_sites | map('extract', hostvars, 'eb_host') | list }}"
eb_with_data: "{{ eb_inspected | selectattr('hasData') | map(attribute='name') | list }}"
eb_configured: "{{ eb_inspected | selectattr('configured') | map(attribute='name') | list }}"
eb_running: "{{ eb_inspected | selectattr('running') | map(attribute='name') | list }}"

# The sites as the exchange lists them. Without a leader, the inventory is taken to be right.
eb_has_leader: "{{ eb_status.leader | default(none) is not none }}"
eb_listed_members: "{{ eb_status.members if eb_has_leader else eb_wanted_members | map(attribute='entry') | list }}"
eb_listed_standbys: "{{ eb_status.standbys if eb_has_leader else eb_wanted_standbys | map(attribute='entry') | list }}"
eb_voters: "{{ eb_listed_members | map('regex_replace', '=.*') | list }}"
eb_superseded: "{{ (hostvars[eb_operator].eb_settled.stdout_lines | default(['{}']) | last | from_json).sites | default([])
  | selectattr('answered') | selectattr('role', 'eq', 'SUPERSEDED') | map(attribute='name') | list }}"

# What 'everbook replace' must do to make the exchange match the inventory.
eb_new_members: "{{ eb_wanted_members | map(attribute='entry') | reject('in', eb_listed_members) | list }}"
eb_new_standbys: "{{ eb_wanted_standbys | map(attribute='entry') | reject('in', eb_listed_standbys) | list }}"
eb_unlisted: "{{ eb_wanted | map(attribute='entry') | reject('in', eb_listed_members + eb_listed_standbys) | list }}"
eb_unlisted_names: "{{ eb_unlisted | map('regex_replace', '=.*') | list }}"
eb_other_sites: >-
  The exchange has the members {{ eb_listed_members }} and the standbys {{ eb_listed_standbys }}, unlike the inventory. To change
  them, run everbook.exchange.replace while all new members are up.
eb_leaving: "{{ eb_status.sites | default([]) | rejectattr('name', 'in', eb_sites) | list if eb_has_leader else [] }}"

# The services that log on to the sites with a key of their own.
eb_clients:
  gateway: {group: gateways, rights: [trader, gateway, journal]}
  history: {group: history, rights: [trader, journal]}

eb_packages:
  java: openjdk-17-jre-headless | default-jre-headless (>= 2:1.17)
  wg-quick: wireguard-tools
  wireguard-go: wireguard-go
  nft: nftables
  ip: iproute2
