- name: Check the inventory
  ansible.builtin.import_tasks: require.yml
  vars:
    conditions:
      - holds: "{{ eb_members | length is odd and eb_members | intersect(eb_standbys) == [] }}"
        otherwise: The group members needs an odd number of hosts, none of which is in the group standbys.
      - holds: "{{ eb_sites | difference(groups.everbook) == [] }}"
        otherwise: Every member and standby must be in the group everbook.
      - holds: "{{ groups.everbook | reject('match', '[A-Za-z0-9][A-Za-z0-9._-]*$') | list == [] }}"
        otherwise: A host's name may have only letters, digits, '.', '_' and '-'.
      - holds: "{{ ids | map('int') | unique | length == groups.everbook | length }}"
        otherwise: Each host needs its own everbook_id.
      - holds: "{{ everbook_tarball is defined }}"
        otherwise: Set everbook_tarball to the path of Everbook's tarball.
      - holds: "{{ groups.history | default([]) | length < 2 }}"
        otherwise: The group history may have only one host, because a second writer stops the first.
      - holds: "{{ groups.backup | default([]) | difference(eb_sites) == [] }}"
        otherwise: A host in the group backup must be a member or a standby.
    ids: "{{ groups.everbook | map('extract', hostvars) | selectattr('everbook_id', 'defined')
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

- name: Describe the host as the inventory does
  ansible.builtin.set_fact:
    eb_declared:
      address: "{{ everbook_address }}"
      endpoint: "{{ everbook_endpoint }}"
      port: "{{ everbook_port }}"
      gatewayMetrics: "{{ everbook_gateway_metrics }}"
      historyMetrics: "{{ everbook_history_metrics }}"

- name: Inspect the host
  ansible.builtin.shell: "{{ lookup('ansible.builtin.template', 'inspect.sh.j2') }}" # noqa: command-instead-of-shell
  vars:
    release: /opt/everbook-releases/{{ (eb_sums.stdout_lines | map('regex_search', '^[0-9]+ [0-9]+') | join | hash)[:12] }}
  check_mode: false
  changed_when: false
  timeout: 120
  ignore_unreachable: true
  ignore_errors: true
  register: eb_found

- name: Take part if the host has responded
  ansible.builtin.group_by:
    key: eb_reached
  when: eb_found.rc | default(1) == 0
  changed_when: false

- name: Check that a site's host has responded
  ansible.builtin.assert:
    quiet: true
    that: eb_reached_sites | length > 0
    fail_msg: >-
      No member or standby has responded{{ ' within --limit' if ansible_limit is defined else '' }}. If all of them are lost, list new
      hosts in the inventory and run everbook.exchange.restore.
  run_once: true
