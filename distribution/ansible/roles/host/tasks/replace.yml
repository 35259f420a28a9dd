- name: Check that the sites can be changed
  ansible.builtin.import_tasks: require.yml
  vars:
    conditions:
      - holds: "{{ eb_has_leader }}"
        otherwise: The exchange has no leader. If most members are lost, run everbook.exchange.promote first.
      - holds: "{{ eb_leaving | selectattr('answered') | rejectattr('name', 'in', groups.retired | default([])) | list == [] }}"
        otherwise: A site that is not in the inventory still runs. Put its host into the group retired.
      - holds: "{{ groups.retired | default([]) | intersect(groups.everbook) == [] }}"
        otherwise: A host in the group retired must not be in the group everbook.
      - holds: "{{ eb_unlisted_names | intersect(sites | map(attribute='name')) == [] }}"
        otherwise: A site's id or address has changed. Add a host with a new name instead.
      - holds: "{{ eb_unlisted | map('regex_search', '(?<==)[0-9]+') | map('int') | intersect(sites | map(attribute='member')) == [] }}"
        otherwise: A new site has the everbook_id of a site that the exchange still lists. Give it a new id.
    sites: "{{ eb_status.sites | default([]) }}"

- name: Let deploy accept what cannot be changed now
  ansible.builtin.set_fact:
    eb_replaced: true

- name: End the preview
  ansible.builtin.meta: end_play
  when: ansible_check_mode

- name: Prepare the hosts
  ansible.builtin.import_tasks: prepare.yml

- name: Start the sites
  ansible.builtin.import_tasks: start.yml

# New sites come first, so that the exchange is never without a standby. A change of the members needs all new members.
- name: Change the sites
  ansible.builtin.command: >-
    /opt/everbook/bin/everbook {{ item }} --config /etc/everbook/{{ eb_running[0] }}.properties --reason {{ everbook_reason | quote }}
  loop: "{{ [add if joining else '', migrate if complete and demotes else '', swap if complete and (entering or eb_leaving) else '']
    | select | list }}"
  vars:
    complete: "{{ eb_members | intersect(eb_skipped) == [] }}"
    demotes: "{{ eb_voters | intersect(eb_standbys) != [] }}"
    entering: "{{ [] if demotes else eb_new_members }}"
    joining: "{{ eb_unlisted | reject('in', entering if complete else [])
      | reject('in', eb_skipped_sites | map('extract', hostvars, ['eb_host', 'entry']) | list) | list }}"
    add: replace --wait {{ everbook_wait }} --standby --with {{ joining | join(',') | quote }}
    migrate: promote --planned --site {{ eb_members[0] }} --members {{ eb_members | join(',') }}
    swap: >-
      replace --wait {{ everbook_wait }} {{ '--with ' ~ entering | join(',') | quote if entering else '' }}
      {{ '--site ' ~ eb_leaving | map(attribute='name') | join(',') if eb_leaving else '' }}
      {{ '--force' if eb_leaving and everbook_force | bool else '' }}
  delegate_to: "{{ eb_running[0] }}"
  run_once: true
  changed_when: true

- name: Stop the retired hosts and delete their secrets, but keep their data
  ansible.builtin.shell: |
    set -e
    systemctl disable --now {{ eb_host.enabled | join(' ') }} wg-quick@everbook
    rm -rf /etc/everbook /etc/everbook-backup /etc/everbook-gateway /etc/everbook-history /etc/wireguard/everbook.*
  when: inventory_hostname not in groups.everbook and eb_members | intersect(eb_skipped) == []
  changed_when: true
