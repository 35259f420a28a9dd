# Finds out what is installed and what runs, and changes nothing.
- name: Check the inventory
  ansible.builtin.assert:
    quiet: true
    that: item.holds
    fail_msg: "{{ item.otherwise }}"
  run_once: true
  loop:
    - holds: "{{ eb_members | length is odd and eb_members | intersect(eb_standbys) == [] }}"
      otherwise: The group members needs an odd number of hosts, none of which is in the group standbys.
    - holds: "{{ (groups.everbook + eb_sites) | difference(ansible_play_hosts_all) == [] }}"
      otherwise: Every host must be in the group everbook and take part, so do not use --limit.
    - holds: "{{ ansible_play_hosts_all | reject('match', '[A-Za-z0-9][A-Za-z0-9._-]*$') | list == [] }}"
      otherwise: A host's name may have only letters, digits, '.', '_' and '-'.
    - holds: "{{ ids | map('int') | unique | length == ansible_play_hosts_all | length }}"
      otherwise: Each host needs its own everbook_id.
    - holds: "{{ everbook_tarball is defined }}"
      otherwise: Set everbook_tarball to the path of Everbook's tarball.
    - holds: "{{ groups.history | default([]) | length < 2 }}"
      otherwise: The group history may have only one host, because a second writer stops the first.
    - holds: "{{ groups.backup | default([]) | difference(eb_sites) == [] }}"
      otherwise: A host in the group backup must be a member or a standby.
  loop_control:
    label: "{{ index }}"
    index_var: index
  vars:
    ids: "{{ ansible_play_hosts_all | map('extract', hostvars) | selectattr('everbook_id', 'defined')
      | map(attribute='everbook_id') | list }}"

- name: Identify the release
  ansible.builtin.command:
    argv: "{{ ['cksum', '--', everbook_tarball] + everbook_plugins }}"
    chdir: "{{ inventory_dir }}"
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  changed_when: false
  register: eb_sums

- name: Inspect the host
  ansible.builtin.shell: |
    holds() { if "$@" >/dev/null 2>&1; then echo true; else echo false; fi; }
    missing() { command -v "$1" >/dev/null || printf '%s, ' "$1"; }
    echo "release: {{ release }}"
    echo "installed: $(holds test -e {{ release }}/.complete)"
    echo "configured: $(holds test -e {{ eb_config }})"
    echo "running: $(holds systemctl is-active {{ eb_unit }})"
    echo "hasOperatorKey: $(holds test -e /etc/everbook/operator.key)"
    echo "enabled: [$(ls /etc/systemd/system/multi-user.target.wants | sed -n 's/^\(everbook-.*\)\.service$/\1,/p' | xargs)]"
    echo "missing: [$([ -n "$JAVA_HOME" ] || missing java; missing wg-quick; missing nft; missing ip
        [ -e /sys/module/wireguard ] || modprobe -nq wireguard 2>/dev/null || missing wireguard-go)]"
  vars:
    release: /opt/everbook-releases/{{ (eb_sums.stdout_lines | map('regex_search', '^[0-9]+ [0-9]+') | join | hash)[:12] }}
  check_mode: false
  changed_when: false
  register: eb_found

- name: Describe the host
  ansible.builtin.set_fact:
    eb_host: "{{ eb_found.stdout | from_yaml | combine(declared) }}"
    eb_release: "{{ (eb_found.stdout | from_yaml).release }}"
  vars:
    declared:
      name: "{{ inventory_hostname }}"
      address: "{{ everbook_address }}"
      endpoint: "{{ everbook_endpoint }}"
      entry: "{{ inventory_hostname }}={{ everbook_id }}@{{ everbook_address | regex_replace('^(.*:.*)$', '[\\1]') }}:{{
        everbook_port }}"

- name: Query the sites
  ansible.builtin.command: /opt/everbook/bin/everbook status --config /etc/everbook/{{ eb_running[0] }}.properties --json
  delegate_to: "{{ eb_running | first | default(inventory_hostname) }}"
  when: eb_running | length > 0
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: eb_queried.rc > 1
  register: eb_queried

- name: Keep their status
  ansible.builtin.set_fact:
    eb_status: "{{ eb_queried.stdout_lines | default(['{}']) | last | from_json }}"

- name: Check that the operator's key belongs to this exchange
  ansible.builtin.assert:
    quiet: true
    that: eb_configured | length > 0 or eb_key_file is not exists
    fail_msg: No host has a site, so a new exchange would be created, but {{ eb_key_file }} belongs to another. Move it away.
  run_once: true
